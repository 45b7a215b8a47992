---
# Made from meta/argument_specs.yml by `make reference`.

# Dictionaries with the records to write, by name.
intents_stored: []

# The names of records to remove.
intents_removed: []

# After so many days the records end. With 0 they stay.
intents_days: 0
