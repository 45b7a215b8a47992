---
# Made from meta/argument_specs.yml by `make reference`.

# The image, with its registry.
image_name: ""

# What that name means on the other hosts.
image_digest: ""

# What to do. It is pulled, used, packages or pruned, as for the module ceph_image.
image_state: "used"
