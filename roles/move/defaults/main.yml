---
# Made from meta/argument_specs.yml by `make reference`.

# `hold` lets new OSDs start without data. `advance` moves the next placement groups. `pause`, `undo` and `resume`
# control what later runs with `advance` do.
move_action: "advance"

# The share of objects that may be misplaced at a time.
move_share: 0.05

# The time of day during which data may be moved, such as 22:00-06:00.
move_hours: ""

# Destroyed OSDs whose ids are reused by new disks.
move_replaced: []
