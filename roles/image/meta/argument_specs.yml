---
argument_specs:
  main:
    short_description: Take Ceph from an image
    description:
      - Pulls Ceph's image with podman or Docker. The other roles then create new daemons as containers.
    options:
      ceph_secrets:
        description: Its entry C(registry) has the C(username) and C(password) for the pull.
        type: dict
      ceph_packages:
        description: With V(unmanaged), podman or Docker is not installed.
        type: str
      ceph_runtime:
        description: With V(docker), Docker runs the containers.
        type: str
      image_name:
        description: The image, with its registry.
        type: str
        default: ""
      image_digest:
        description: The digest to which that name resolved on the other hosts, so that all hosts run the same image.
        type: str
        default: ""
      image_state:
        description: V(pulled) only pulls the image, V(used) runs new daemons from it, V(packages) switches back to
          packages, and V(pruned) removes former images.
        type: str
        default: used
