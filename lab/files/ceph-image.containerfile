# Ceph as its makers publish it: in their images python3 is 3.9, while Debian's Ceph brings a newer one.
ARG PYTHON_IMAGE
ARG CEPH_IMAGE
FROM ${PYTHON_IMAGE} AS older
FROM ${CEPH_IMAGE}
COPY --from=older /usr/bin/python3.9 /usr/bin/
COPY --from=older /usr/lib/python3.9 /usr/lib/python3.9
COPY --from=older /usr/lib/*-linux-gnu/libssl.so.1.1 /usr/lib/*-linux-gnu/libcrypto.so.1.1 \
  /usr/lib/*-linux-gnu/libffi.so.7 /usr/lib/*-linux-gnu/libmpdec.so.3 /usr/local/lib/
# The binding is compiled for one Python alone, and takes the library that is there.
COPY --from=older /usr/lib/python3/dist-packages/rados.cpython-39*.so /usr/lib/python3/dist-packages/
# Ceph's own programs go on with the Python that they were packaged for. So does the process in which the mgr makes
# certificates and hashes passwords: its libraries are compiled for that Python.
RUN set -eu; ldconfig; own=$(readlink -f /usr/bin/python3); \
  grep -rlI '^#! */usr/bin/python3' /usr/bin /usr/sbin | xargs sed -i "1s|/usr/bin/python3\$|$own|"; \
  sed -i "s|\['python3', |['$own', |" /usr/lib/python3/dist-packages/ceph/cryptotools/remote.py; \
  ln -sf python3.9 /usr/bin/python3; python3 -c 'import ctypes, json, rados, ssl, zipfile'; ceph --version; \
  "$own" -c 'from ceph.cryptotools.remote import ProcessCryptoCaller as C; C().create_private_key()'
