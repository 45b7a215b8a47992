---
# The description from which the role `daemon` writes or removes Prometheus' ServiceMonitors.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_monitors_service: {name: monitors, state: "{{ monitors_state }}", record: "{{ monitors_record }}"}
