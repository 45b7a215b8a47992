---
# Made from meta/argument_specs.yml by `make reference`.

# Settings that the database must have.
config_settings: []

# Settings whose values are secrets. They are never shown.
config_secret_settings: []

# Settings that the database must not have.
config_removed: []

# Settings to stop managing. They keep their values.
config_released: []

# Codes of health checks that must be muted.
config_muted: []

# Codes of health checks that must not be muted.
config_unmuted: []

# The ratios at which OSDs count as full. Others are not changed.
config_full_ratios: {}

# Ratios to stop managing. Their saved original values are deleted.
config_released_ratios: []

# The Ceph release for `ceph osd require-osd-release`. OSDs of older releases can then no longer join. An empty string
# changes nothing.
config_osd_release: ""

# `held` sets the flag noautoscale for an upgrade. `released` unsets it, if this role has set it. An empty string
# changes nothing.
config_autoscaler: ""

# OSDs that get another device class. This moves data if a CRUSH rule uses classes.
config_osd_classes: []

# OSDs that get another weight in the CRUSH map. This moves data.
config_osd_weights: []

# Enabled mgr modules to restart, by disabling and enabling them.
config_restarted_modules: []

# Ceph users, each with the complete caps that it must have. Their keys do not change.
config_users: []

# Users to remove.
config_removed_users: []
