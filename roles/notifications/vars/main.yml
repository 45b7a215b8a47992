---
# The host gets only the secrets that the topics name.
_notifications_names: >-
  {{ notifications_topics | map(attribute='login_from', default={}) | map('dict2items')
     | flatten | map(attribute='value.name') | list }}
_notifications_secrets: >-
  {{ ceph_secrets | default({}) | dict2items | selectattr('key', 'in', _notifications_names) | list | items2dict }}
