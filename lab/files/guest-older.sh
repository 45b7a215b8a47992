#!/bin/sh
# Like guest-image.sh, for an older Debian. Its own kernel is four times slower, so it gets the kernel
# and the modules of the newest guest, which is in /newest.
set -eu
apt-get -q -o Acquire::Check-Valid-Until=false update
apt-get -q install --yes --no-install-recommends e2fsprogs
debugfs -R 'rdump /usr/lib/uml/modules /usr/lib' /newest/root.img
/setup.sh
cp /newest/linux /out/linux
