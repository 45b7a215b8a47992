---
# Made from meta/argument_specs.yml by `make reference`.

# `adopted` takes the hosts over. `released` hands them back, as `orchestrator release` does.
adoption_state: "adopted"

# Entries to write to the mons' config-key store, by name.
adoption_intents: {}

# Options to set in the mons' configuration database before they are removed from ceph.conf. Each has a section, a name
# and a value.
adoption_settings: []

# Options to remove from this host's ceph.conf, by section and name. With `released` they are written back.
adoption_options: {}

# Options to set in the running daemons of this host, by daemon and name. They apply until a daemon restarts.
adoption_running: {}

# With `released`, whether the restored ceph.conf must list the mons' current addresses instead of the original ones.
adoption_mons_changed: true

# Ceph users to delete with `released`.
adoption_removed_users: []
