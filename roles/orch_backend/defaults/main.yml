---
# Whether it is on.
orch_backend_enabled: true
