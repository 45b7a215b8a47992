#!/bin/sh
# Installs the key that may log in, and the host's own key.
set -eu
install -d -m 0700 /root/.ssh
install -m 0600 /lab/authorized_keys /root/.ssh/authorized_keys
install -m 0600 /lab/ssh_host_ed25519_key /etc/ssh/ssh_host_ed25519_key
install -m 0644 /lab/ssh_host_ed25519_key.pub /etc/ssh/ssh_host_ed25519_key.pub
