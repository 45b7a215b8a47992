---
argument_specs:
  # Under the name `main`, Ansible would add a task to each role that depends on this one.
  variables:
    short_description: Tell the other roles how to reach the cluster
    options:
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
