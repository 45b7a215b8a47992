---
_retirement_wiped: {key: "{key}", action: wiped}
