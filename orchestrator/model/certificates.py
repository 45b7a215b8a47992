"""What the facts say about the certificates in Secrets."""

from collections.abc import Iterator, Mapping

from orchestrator.model import unreadable_secrets
from orchestrator.model.derived import derived
from orchestrator.model.facts import Certificate, DaemonType, Facts
from orchestrator.model.plan import Reason, SecretKey
from orchestrator.model.spec import CephClusterSpec

DASHBOARD = "rook-ceph-dashboard-certificate"
"""The dashboard's Secret, unless the manifest names another. Only this one may be missing."""
OF_GATEWAY = "given_files.certificate.name"
"""Where the description of a gateway on a host names its Secret."""
METRIC = "ceph_orchestrator_certificate_expiry_timestamp_seconds"


@derived
def by_secret(facts: Facts) -> Mapping[str, Certificate]:
    """If hosts have their own values of a Secret, the worst one counts."""
    pairs = (pair for host in facts.hosts.values() for pair in host.certificates.items())
    return dict(
        sorted(pairs, key=lambda pair: (not pair[1].problem, pair[1].expires), reverse=True)
    )


def of_dashboard(spec: CephClusterSpec) -> str:
    return spec.dashboard.ssl_certificate_ref or DASHBOARD


def expiries(facts: Facts, dashboard: str = DASHBOARD) -> dict[str, str]:
    """A refused one counts as over. Its date would hide that daemons still have the old one."""
    dated = (
        pair
        for pair in sorted(by_secret(facts).items())
        if pair[1].expires and (pair[0] == dashboard or _is_used(pair[0], facts))
    )
    return {name: "1970-01-01T00:00:00Z" if one.problem else one.expires for name, one in dated}


def _is_used(name: str, facts: Facts) -> bool:
    """In Kubernetes we read only the Secrets that are named. An inventory may have more."""
    served = (one.described.get(OF_GATEWAY) for _, one in facts.daemons(DaemonType.RGW))
    return facts.platform.has_secrets or name in served


def parts(name: str, facts: Facts) -> tuple[SecretKey, SecretKey]:
    """Return where the certificate is, and where its key is."""
    if any("cert" in host.secrets.get(name, ()) for host in facts.hosts.values()):
        return SecretKey(name=name, key="cert"), SecretKey(name=name, key="cert")
    return SecretKey(name=name, key="tls.crt"), SecretKey(name=name, key="tls.key")


def refusals(name: str, user: str, facts: Facts) -> Iterator[Reason]:
    if unreadable := unreadable_secrets.refusal(name, user, facts):
        yield unreadable
    elif problem := by_secret(facts).get(name, Certificate()).problem:
        place = facts.platform.place_of_secrets(facts.namespace)
        text = f"{user} stays as it is: the Secret {name} in {place} {problem}; replace it"
        yield Reason(code="CertificateRefused", message=text)
