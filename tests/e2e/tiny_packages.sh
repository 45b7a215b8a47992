#!/bin/sh
# Functions for test_packages.py. They run on a throw-away host.
set -eu

start_services() {
  for unit in ceph-mon@ other; do
    printf '[Service]\nExecStart=sleep infinity\n' > "/etc/systemd/system/$unit.service"
  done
  systemctl enable --now ceph-mon@a other
}

# Arguments: name, version, and one more line for the control file.
make_deb() {
  root=$(mktemp -d)
  chmod 755 "$root"
  mkdir "$root/DEBIAN"
  printf '%s\n' "Package: $1" "Version: $2-1" "$3" "Source: ceph" "Architecture: all" \
    "Maintainer: nobody" "Description: tiny" | tee "$root/DEBIAN/control" >> Packages
  cat > "$root/DEBIAN/postinst" << 'END'
#!/bin/sh
if rm /run/kill-dpkg 2> /dev/null; then kill -KILL $PPID; exit; fi
deb-systemd-invoke restart ceph-mon@a.service
systemctl restart ceph-mon@a.service
systemctl restart other.service
END
  chmod 755 "$root/DEBIAN/postinst"
  file=$1_$2.deb
  dpkg-deb --build "$root" "$file"
  printf '%s\n' "Filename: ./$file" "Size: $(wc -c < "$file")" "SHA256: $(digest "$file")" "" >> Packages
}

digest() {
  sha256sum "$1" | cut -d ' ' -f 1
}

make_debs() {
  mkdir /srv/debs
  cd /srv/debs
  for version in 16.2.1 18.2.1 18.2.2 18.2.3; do
    make_deb ceph-common $version "Section: admin"
    make_deb ceph-mon $version "Depends: ceph-common (= $version-1)"
  done
  for name in ceph-common ceph-mon ceph-mgr ceph-osd ceph-volume; do
    make_deb $name 19.2.3 "Depends: libssl99"
  done
  make_deb ceph-mon 20.2.1 "Conflicts: iproute2"
}

from_debian() {
  apt-get -o Dir::Etc::SourceList=/root/sources.list -o Acquire::Languages=none update
  apt-get -o Dir::Etc::SourceList=/root/sources.list install --yes "$@"
}

serve_signed_debs() {
  cd /srv/debs
  systemd-run python3 -m http.server --bind 127.0.0.1 --directory /srv/debs 8000
  for name in right wrong; do
    gpg --batch --passphrase '' --quick-generate-key $name ed25519
    gpg --armor --export $name > /srv/$name.asc
  done
  printf '%s\n' "Date: $(date -Ru)" "SHA256:" " $(digest Packages) $(wc -c < Packages) Packages" |
    gpg --local-user right --clearsign > InRelease
  timeout 60 sh -c 'until ss -ltn | grep -q :8000; do sleep 1; done'
}

make_rpms() {
  for version in 18.2.1 18.2.2 18.2.3 19.2.3; do
    cat > /tmp/ceph.spec << END
Name: ceph
Epoch: 2
Version: $version
Release: 1
Summary: tiny
License: none
BuildArch: noarch
%description
%package common
Summary: tiny
Provides: /bin/sh
%description common
%files common
%package mon
Summary: tiny
Requires: ceph-common = 2:$version-1 $([ $version != 19.2.3 ] || echo libssl99)
%description mon
%files mon
%post mon
systemctl restart ceph-mon@a.service && echo $version > /run/script-ran
END
    rpmbuild -bb --define '_rpmdir /srv/rpms' /tmp/ceph.spec
  done
  createrepo_c /srv/rpms
}
