---
# A request to remove or replace an OSD is stored in the mons' config-key store. This is the template for the command
# that marks a request as wiped. The filter `filled` copies it for each OSD, and replaces `{key}` by its request's key.
_retirement_wiped_template: {key: "{key}", action: wiped}
