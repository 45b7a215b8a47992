---
# Whether the host runs an exporter.
exporter_state: present

# A text that is stored with it. Later runs compare it to notice changes.
exporter_record: ""

# Its resource limits.
exporter_resources: {}
