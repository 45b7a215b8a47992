---
# The description from which the role `daemon` writes or removes the CronJob that deletes old crash reports.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_pruner_service: {name: pruner, state: "{{ pruner_state }}", record: "{{ pruner_record }}"}
