---
# Made from meta/argument_specs.yml by `make reference`.

# One of hold, advance, pause, undo and resume.
move_action: "advance"

# The share of objects that may be misplaced at a time.
move_share: 0.05

# When data may be sent, such as 22:00-06:00.
move_hours: ""

# The destroyed OSDs whose ids new disks get.
move_replaced: []
