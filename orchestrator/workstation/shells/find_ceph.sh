# Runs the script in $1 where this host has a `ceph` with an admin's key.
script=$1
PATH=/usr/local/libexec/ceph-orchestrator:$PATH:/usr/local/sbin:/usr/sbin:/snap/bin
as_root=
[ "$(id -u)" = 0 ] || ! sudo -n true 2> /dev/null || as_root="sudo -n env PATH=$PATH"
has() { command -v "$1" > /dev/null; }
try() { $as_root "$@" < /dev/null && exit; }

for program in ceph microceph.ceph; do
  has $program && try sh -c "$script" sh $program
done
# Without a daemon on this host, cephadm would pull an image.
if $as_root sh -c 'ls /var/lib/ceph/*/*/unit.run' > /dev/null 2>&1; then
  cephadm=$(command -v cephadm || $as_root sh -c 'ls -t /var/lib/ceph/*/cephadm.*' | head -n 1)
  try python3 "$cephadm" shell -- sh -c "$script" sh ceph
fi
for engine in podman docker; do
  has $engine || continue
  for name in $($as_root $engine ps --format '{{.Names}}' | grep -E '^ceph[-_]?(mon|mgr|client)'); do
    try $engine exec "$name" sh -c "$script" sh ceph
  done
done
[ "$(id -u)" = 0 ] || [ -n "$as_root" ] ||
  echo "$(id -un) may not use sudo without a password; remedy: give it with --ask-become-pass" >&2
exit 1
