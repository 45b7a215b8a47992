#!/bin/sh
# Says at once if this machine cannot run a lab, before anything is installed or downloaded.
refuse() {
  cat >&2 <<END
This command starts hosts in containers, and $1.
These work here: make test-fast, make lint, make docs, and the orchestrator with your own hosts (README.md).
END
  exit 2
}
[ "$(uname -s)" = Linux ] || refuse "that needs Linux. Use a virtual machine with Debian"
[ "$(id -u)" = 0 ] || refuse "that needs root. Run it again with sudo"
command -v apt-get > /dev/null || refuse "it installs their tools with apt, which this machine lacks"
elsewhere="Use a virtual machine, or a container with --privileged"
unshare --mount --net --pid --fork mount -t tmpfs none /mnt 2> /dev/null ||
  refuse "this machine forbids namespaces or mounts. $elsewhere"
[ -w /proc/sys/fs/aio-max-nr ] || refuse "this machine's /proc/sys cannot be written. $elsewhere"
losetup --find > /dev/null 2>&1 || refuse "this machine has no loop devices for their disks. $elsewhere"
