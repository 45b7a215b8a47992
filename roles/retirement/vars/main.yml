---
# A template for the command that marks the stored request `{key}` as wiped.
_retirement_wiped_template: {key: "{key}", action: wiped}
