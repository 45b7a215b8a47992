"""Edits the gateways of the store `objects` as an admin would, and asks them as a client would."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.e2e.site import CommandResult, Site

HOSTS = ("ceph-1", "ceph-2")
PEM = "/etc/ceph/gateway.pem"
_ASK = """python3 - <<END
import ssl, urllib.request
opener = urllib.request.build_opener(
    urllib.request.ProxyHandler({{}}),
    urllib.request.HTTPSHandler(context=ssl._create_unverified_context()),
)
try:
    print(opener.open("{url}", timeout=10).read())
except OSError as error:
    print(error)
END"""


@dataclass(frozen=True)
class TwoGateways:
    """The store of `manifest`, with one gateway on each of `HOSTS`."""

    site: Site
    manifest: Path
    port: int

    @property
    def with_tls(self) -> dict[str, Any]:
        """The fields of `gateway` that add HTTPS on port 9443, with the certificate at `PEM`."""
        frontends = f"beast port={self.port} ssl_port=9443 ssl_certificate={PEM}"
        return {"rgwCommandFlags": {"rgw_frontends": frontends}}

    def call(self, verb: str, *words: str, name: str = "objects", **gateway: Any) -> CommandResult:
        """Call the orchestrator with another name of the store, or other fields of `gateway`."""
        documents = list(filter(None, yaml.safe_load_all(self.manifest.read_text())))
        store = next(document for document in documents if document["kind"] == "CephObjectStore")
        store["metadata"]["name"] = name
        store["spec"]["gateway"] |= {"instances": 2, **gateway}
        edited = self.manifest.with_name("gateways.yaml")
        edited.write_text(yaml.safe_dump_all([documents[0], store]))
        return self.site.orchestrator(verb, *words, manifest=edited)

    def serving(self, *, tls: bool = False) -> list[str]:
        """Return the hosts on which an anonymous client gets its list of buckets."""
        ask = _ASK.format(url="https://localhost:9443" if tls else f"http://localhost:{self.port}")
        return [host for host in HOSTS if "ListAllMyBucketsResult" in self.site.ssh(host, ask)]

    def processes(self) -> list[str]:
        return [self.site.ssh(host, "pidof radosgw; true") for host in HOSTS]

    def on_both(self, command: str) -> None:
        for host in HOSTS:
            self.site.ssh(host, command)
