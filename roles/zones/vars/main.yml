---
# A realm or zone may name in `keys_from` a Secret with the keys of the realm. The lookup reads only these Secrets from
# the variable `ceph_secrets`.
_zones_secret_names: "{{ (zones_realms + zones_wanted) | map(attribute='keys_from', default='') | list }}"
_zones_secrets: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in=_zones_secret_names) }}"
