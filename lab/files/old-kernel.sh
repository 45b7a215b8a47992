#!/bin/sh
# Runs the commands of $1 under the kernel of this container's Debian, with the container's files and address.
set -eu
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends kmod user-mode-linux > /dev/null
version=$(ls /usr/lib/uml/modules)
mkdir -p /lib/modules /guest
ln -s "/usr/lib/uml/modules/$version" /lib/modules/
depmod "$version"
ln -s /usr/bin/linux.uml /guest/linux
cat > /guest/init <<INIT
#!/bin/sh
export PATH=$PATH
mount -t proc none /proc
mount -t sysfs none /sys
ip link set vec0 up
ip address add $(ip -4 -o address show dev eth0 | awk '{print $4}') dev vec0
(set -e; $1) > /guest/said 2>&1
echo \$? > /guest/code
sync
INIT
chmod +x /guest/init
# The kernel ends with a panic when its first process ends.
setsid --wait "$(dirname "$0")/guest.sh" root=/dev/root rootfstype=hostfs init=/guest/init >&2 || true
cat /guest/said
exit "$(cat /guest/code)"
