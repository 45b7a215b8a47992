---
# Made from meta/argument_specs.yml by `make reference`.

# The entries to write. Each item of the list maps names of entries to their contents.
intents_stored: []

# The names of entries to remove.
intents_removed: []

# The number of days after which the entries expire. With 0 they never expire.
intents_days: 0
