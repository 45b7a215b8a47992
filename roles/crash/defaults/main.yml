---
# Whether the host collects crash reports.
crash_state: present

# With crash_state absent: whether a collector that ran before this role stays on.
crash_as_found: false

# A text that is stored with it. Later runs compare it to notice changes.
crash_record: ""

# Its resource limits.
crash_resources: {}
