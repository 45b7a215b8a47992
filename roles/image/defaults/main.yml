---
# Made from meta/argument_specs.yml by `make reference`.

# The image, with its registry.
image_name: ""

# The digest to which that name resolved on the other hosts, so that all hosts run the same image.
image_digest: ""

# `pulled` only pulls the image, `used` runs new daemons from it, `packages` switches back to packages, and `pruned`
# removes former images.
image_state: "used"
