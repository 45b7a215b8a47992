---
# Made from meta/argument_specs.yml by `make reference`.

# Settings that the database must have.
config_settings: []

# Settings whose values are secrets. They are never shown.
config_secret_settings: []

# Settings that the database must not have.
config_removed: []

# Settings that stay as they are, but are no longer recorded as ours.
config_released: []

# Codes of health checks that must be muted.
config_muted: []

# Codes of health checks that must not be muted.
config_unmuted: []

# The ratios at which OSDs count as full. Others stay as they are.
config_full_ratios: {}

# Ratios whose earlier values the mons forget.
config_released_ratios: []

# The release that all OSDs run. OSDs of older releases can then no longer join. An empty text changes nothing.
config_osd_release: ""

# `held` sets the flag noautoscale for an upgrade. `released` unsets it, if this role has set it. An empty text changes
# nothing.
config_autoscaler: ""

# OSDs that get another device class. This moves data if a CRUSH rule uses classes.
config_osd_classes: []

# OSDs that get another weight in the CRUSH map. This moves data.
config_osd_weights: []

# Active mgr modules that are turned off and on again.
config_restarted_modules: []

# Users with all their wanted caps. Their keys stay.
config_users: []

# Users to remove.
config_removed_users: []
