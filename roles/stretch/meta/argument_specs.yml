---
argument_specs:
  main:
    short_description: Turn on the stretch mode of a Ceph cluster
    description:
      - Turns on Ceph's stretch mode. B(Every pool) then gets the same CRUSH rule and four copies, two in each site. The
        OSDs must be in exactly two buckets of the type that the mons' locations name. The role never turns stretch mode
        off.
    options:
      ceph_fsid:
        description: The cluster's fsid. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is the first host of the play.
        type: str
      stretch_locations:
        description: The bucket of each mon by the mon's name, such as C(zone=a).
        type: dict
        required: true
      stretch_tiebreaker:
        description: The name of the mon in the third site.
        type: str
        required: true
      stretch_rule:
        description: The name of the CRUSH rule for all pools. It is created if it is missing.
        type: str
        default: default_stretch_cluster_rule
      stretch_root:
        description: The root of a new rule.
        type: str
        default: default
      stretch_sub_failure_domain:
        description: A new rule puts the two copies of a site into different buckets of this type.
        type: str
        default: host
