---
argument_specs:
  # This entry point is not called `main`, because Ansible would then add a validation task to each dependent role.
  variables:
    short_description: Define the variables with which the other roles reach the cluster
    options:
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
