# An inventory for `orchestrator run -i inventory/example.yml`. Copy it and put your hosts in.
#
# Use the name that `hostname` prints on each host. Groups named mons, mgrs or osds are
# optional: if a group exists, its daemons go only to its members.
all:
  vars:
    ansible_user: root
    ansible_python_interpreter: /usr/bin/python3
    # Ceph's packages come from the hosts' repositories, and from this one if you name it (docs/packages.md).
    # ceph_package_repository: upstream
  hosts:
    store-1:
      ansible_host: 192.0.2.11
    store-2:
      ansible_host: 192.0.2.12
    store-3:
      ansible_host: 192.0.2.13
  children:
    mons:
      hosts:
        store-1:
        store-2:
        store-3:
