"""Checks the TLS certificates in the Secrets of object stores and the dashboard.

In this module, `user` names the service that uses a certificate, for messages.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import lru_cache

from orchestrator.model import confirmations, unreadable_secrets
from orchestrator.model.derived import derived
from orchestrator.model.facts import Certificate, DaemonType, Facts
from orchestrator.model.names import pod_gateway_id
from orchestrator.model.plan import Reason, SecretKey
from orchestrator.model.spec import CephClusterSpec
from orchestrator.shared.certificates import identity

DASHBOARD = "rook-ceph-dashboard-certificate"
"""The default name of the dashboard's certificate Secret. Only this Secret is optional."""
OF_GATEWAY = "given_files.certificate.name"
"""The key in a gateway's stored settings (`Daemon.hashed_settings`) that names its Secret."""
_SELF_SIGNED_NAMES = ("ceph-dashboard",)
_MAX_LISTED_NAMES = 8
METRIC = "ceph_orchestrator_certificate_expiry_timestamp_seconds"


@derived
def by_secret(facts: Facts) -> Mapping[str, Certificate]:
    """Return the certificate of each Secret. If the hosts disagree, use the worst certificate."""
    pairs = [pair for host in facts.hosts.values() for pair in host.certificates.items()]
    # The last pair of a name wins, so invalid certificates and early expiries are sorted last.
    pairs.sort(key=lambda pair: (not pair[1].problem, pair[1].expires), reverse=True)
    return dict(pairs)


def dashboard_secret_name(spec: CephClusterSpec) -> str:
    return spec.dashboard.ssl_certificate_ref or DASHBOARD


def expiries(facts: Facts, dashboard: str = DASHBOARD) -> dict[str, str]:
    """Return when the certificates that are served expire, by the name of their Secret.

    The Secrets themselves do not count, because a renewal may be waiting, or have failed. If
    servers have different certificates of one Secret, the earliest time is returned.
    """
    served = [*_expiries_on_hosts(facts), *_expiries_in_pods(facts)]
    state = facts.cluster.dashboard if facts.cluster else None
    of_mgrs = map(read, (state.served, *state.served_by_standbys) if state else ())
    served += [(dashboard, each.expires) for each in of_mgrs if each.names != _SELF_SIGNED_NAMES]
    earliest: dict[str, str] = {}
    for secret, expires in sorted(served):
        if secret and expires:
            earliest.setdefault(secret, expires)
    return earliest


def _expiries_on_hosts(facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield the Secret and the expiry time for each gateway and proxy on a host."""
    secret_by_server: dict[str, str] = {}
    for _, gateway in facts.daemons(DaemonType.RGW):
        if secret := gateway.hashed_settings.get(OF_GATEWAY):
            store = gateway.id.rpartition(".")[0]
            secret_by_server |= {str(gateway.name): secret, f"haproxy.rgw.{store}": secret}
    served = [pair for host in facts.hosts.values() for pair in host.served_certificates.items()]
    # A proxy does not name its Secret. It may lag behind an edit, as a gateway with its PEM does.
    secret_by_pem = {
        pem: secret_by_server.get(server, "") for server, pem in served if server.startswith("rgw.")
    }
    for server, pem in served:
        of_gateway = "" if server.startswith("rgw.") else secret_by_pem.get(pem)
        yield of_gateway or secret_by_server.get(server, ""), read(pem).expires


def _expiries_in_pods(facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield the Secret and the expiry time of each certificate that the pods of a store present.

    If they could not be asked, as from a workstation, the note of their last rollout stands in,
    unless the ready ones have no certificate.
    """
    notes = {pod_gateway_id(store): note for store, note in facts.requests.certificates.items()}
    for _, gateway in facts.daemons(DaemonType.RGW):
        has_https = gateway.served_secret and gateway.serving_pods
        if presented := gateway.presented_certificates:
            yield from ((secret, read(pem).expires) for pem, secret in presented.items())
        elif gateway.id in notes and (has_https or not gateway.ready_pods):
            yield notes[gateway.id].secret, notes[gateway.id].expires


def _served_by_dashboard(facts: Facts) -> str:
    return facts.cluster.dashboard.served if facts.cluster and facts.cluster.dashboard else ""


def secret_keys(name: str, facts: Facts) -> tuple[SecretKey, SecretKey]:
    """Return the references to the certificate and to its private key in the Secret `name`.

    A Secret either has both in the one key `cert`, or has them in `tls.crt` and `tls.key`.
    """
    if any("cert" in host.secrets.get(name, ()) for host in facts.hosts.values()):
        return SecretKey(name=name, key="cert"), SecretKey(name=name, key="cert")
    return SecretKey(name=name, key="tls.crt"), SecretKey(name=name, key="tls.key")


def refusals(name: str, user: str, facts: Facts) -> Iterator[Reason]:
    """Yield a blocker if the Secret `name` cannot be read or holds an invalid certificate."""
    if unreadable := unreadable_secrets.refusal(name, user, facts):
        yield unreadable
    elif problem := by_secret(facts).get(name, Certificate()).problem:
        place = facts.platform.place_of_secrets(facts.namespace)
        text = f"{user} stays as it is: the Secret {name} in {place} {problem}; replace it"
        if _is_served_by_pods(name, facts):
            text += ". Until then, a pod that Kubernetes replaces may serve no HTTPS"
        yield Reason(code="CertificateRefused", message=text)


def _is_served_by_pods(name: str, facts: Facts) -> bool:
    return any(gateway.served_secret == name for _, gateway in facts.daemons(DaemonType.RGW))


@lru_cache(maxsize=64)
def read(pem: str) -> Certificate:
    """Parse a PEM certificate. If it is invalid, return a Certificate without names."""
    try:
        fields = identity(pem) if pem else {}
    except Exception:  # noqa: BLE001 - cryptography's errors share no class
        fields = {}
    return Certificate(**{**fields, "names": tuple(fields.get("names", ()))})


def names_of_dashboard(facts: Facts) -> tuple[str, ...]:
    """Return the names in the dashboard's certificate, or () if it is Ceph's self-signed one."""
    names = read(_served_by_dashboard(facts)).names
    return () if names == _SELF_SIGNED_NAMES else names


def names_of_store(store: str, facts: Facts) -> set[str]:
    """Return the names that the gateways and proxies of an object store on hosts serve now."""
    names: set[str] = set()
    for host in facts.hosts.values():
        for server, pem in host.served_certificates.items():
            if server == f"haproxy.rgw.{store}" or server.rpartition(".")[0] == f"rgw.{store}":
                names.update(read(pem).names)
    return names


def _covers(names: Collection[str], name: str) -> bool:
    """Return whether `names` cover `name`. A wildcard matches one label, and never an address."""
    parent = "" if name.startswith("IP:") else name.partition(".")[2]
    return name in names or (bool(parent) and f"*.{parent}" in names)


def lost_names(
    secret: str, user: str, served: Iterable[str], confirmed: Collection[str], facts: Facts
) -> Iterator[Reason]:
    """Yield a blocker if the Secret's certificate lacks a name that is `served` now.

    The admin can allow this by listing the names in an annotation (`confirmed`).
    """
    certificate = by_secret(facts).get(secret)
    if certificate is None or certificate.problem:
        return
    lost = sorted(name for name in served if not _covers(certificate.names, name))
    if any(name.lower() not in confirmed for name in lost):
        text = (
            f"{user} stays as it is: clients of {', '.join(lost)} would refuse the Secret "
            f"{secret}, a {describe(secret, facts)}. Replace it, or confirm the loss with the "
            f'annotation `{confirmations.LOSE_NAMES}: "{",".join(lost)}"`'
        )
        yield Reason(code="CertificateNameLost", message=text)


def lost_names_of_store(
    store: str, secret: str, annotations: Mapping[str, str], facts: Facts
) -> Iterator[Reason]:
    """Yield the blocker of `lost_names` for an object store on hosts, with these annotations."""
    confirmed = confirmations.droppable_certificate_names(annotations)
    served = names_of_store(store, facts)
    return lost_names(secret, f"object store {store}", served, confirmed, facts)


def describe(secret: str, facts: Facts) -> str:
    """Return the names, the subject and the issuer of a Secret's certificate, or ""."""
    certificate = by_secret(facts).get(secret)
    if not (certificate and (certificate.issuer or certificate.names)):
        return ""
    unlisted_count = len(certificate.names) - _MAX_LISTED_NAMES
    names = ", ".join(certificate.names[:_MAX_LISTED_NAMES]) + (
        f" and {unlisted_count} more" if unlisted_count > 0 else ""
    )
    return (
        f"certificate for {names or 'no name'} (subject {certificate.subject or 'empty'}, "
        f"issuer {certificate.issuer}, until {certificate.expires[:10]})"
    )


def describe_if_new(secret: str, served: str, facts: Facts) -> str:
    """Describe the Secret's certificate, or return "" if it matches the PEM in `served`."""
    is_new = secret in by_secret(facts) and by_secret(facts)[secret] != read(served)
    return describe(secret, facts) if is_new else ""
