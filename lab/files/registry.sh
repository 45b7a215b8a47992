#!/bin/sh
# The lab's registry. Port 5000 is open. Port 5001 has the same images, for the user and password in $LOGIN.
set -eu
serve() {
  printf 'version: 0.1\nlog: {level: error, accesslog: {disabled: true}}\nhttp: {addr: ":%s"}\n%s\n%s\n' \
    "$1" 'storage: {filesystem: {rootdirectory: /images}}' "${2:-}" > "/run/$1.yml"
  OTEL_TRACES_EXPORTER=none exec docker-registry serve "/run/$1.yml"
}
perl -e '($user, $word) = split /:/, $ENV{LOGIN}; print "$user:", crypt($word, q($2b$05$) . "." x 22), "\n"' \
  > /run/passwords
serve 5001 'auth: {htpasswd: {realm: lab, path: /run/passwords}}' &
serve 5000
