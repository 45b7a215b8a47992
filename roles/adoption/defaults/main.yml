---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the hosts are recorded or restored.
adoption_state: "adopted"

# Records for the mons' store, by name.
adoption_intents: {}

# Options that the mons must have before they leave ceph.conf, with section, name and value.
adoption_settings: []

# Values by section and name that leave this host's ceph.conf. At a release they return to it.
adoption_options: {}

# Values by daemon and name for the running daemons of this host.
adoption_running: {}

# Whether a release must keep the present addresses of the mons in ceph.conf.
adoption_mons_changed: true

# Users of Ceph that a release removes.
adoption_removed_users: []
