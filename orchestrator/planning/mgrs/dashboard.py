"""Creates the dashboard's certificate and its user `admin`.

Both need a running dashboard. So this step comes last in the plan, where it cannot delay
the OSDs. If the dashboard does not start, the next run tries again. An existing
certificate is replaced only by one from a Secret.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model import certificates, terms, unreadable_secrets
from orchestrator.model.daemons import mgr_report
from orchestrator.model.facts import Cluster
from orchestrator.model.facts import Dashboard as DashboardState
from orchestrator.model.plan import Action, Change, DashboardSetup, Reason, SecretKey
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.config import secrets
from orchestrator.planning.context import Context
from orchestrator.planning.handover import as_found
from orchestrator.planning.mgrs import modules
from orchestrator.planning.upgrades import releases
from orchestrator.shared import redact

NAME = "dashboard"
ADMIN = "admin"
_FIRST_WITH_ALL_KEYS = 21
PASSWORD = SecretKey(name="rook-ceph-dashboard-password", key="password")
"""The Secret for the dashboard password, named as in Rook. A user may create it in advance."""


def plan_setup(context: Context) -> tuple[DashboardSetup | None, tuple[Change, ...]]:
    """Return the setup that the dashboard still needs, and the plan entries that describe it.

    The first value is None if nothing must be set up.
    """
    if not modules.is_wanted(context, NAME):
        return None, ()
    current = _current_state(context.view.cluster)
    if current is None:
        return None, ()
    password_digest = secrets.digest(context, PASSWORD)
    keeps_existing_users = (
        bool(current.users) and not password_digest and as_found.is_adopted(context.view)
    )
    is_password_unreadable = unreadable_secrets.find(PASSWORD.name, context.view)
    user_changes = (
        ()
        if keeps_existing_users or is_password_unreadable
        else _admin_user_changes(context, current, password_digest)
    )
    changes = (*_certificate_changes(context, current), *user_changes)
    # Without a readable password, the setup would create `admin` with a random password.
    if not changes or (ADMIN not in current.users and is_password_unreadable):
        return None, ()
    setup = DashboardSetup(
        certificate=_needs_certificate(context), password=PASSWORD if password_digest else None
    )
    if _secret_certificate_digest(context):
        chain, key = _certificate_parts(context)
        setup = replace(setup, chain=chain, private_key=key)
    return setup, changes


def _current_state(cluster: Cluster | None) -> DashboardState | None:
    """Return the certificate and the users that the dashboard has now.

    Return None if Ceph did not answer. The result has no certificate and no users while the
    dashboard is off.
    """
    if cluster and "mgr_modules" in cluster.failed_queries:
        return None
    if cluster and NAME in cluster.mgr_modules.enabled:
        return cluster.dashboard
    return DashboardState()


def _certificate_changes(context: Context, current: DashboardState) -> Iterator[Change]:
    cluster = context.view.cluster
    has_certificate_file = cluster is not None and any(
        option.name == "mgr/dashboard/crt_file" for option in cluster.config
    )
    subject = terms.DASHBOARD_CERTIFICATE
    if secret_digest := _secret_certificate_digest(context):
        if secret_digest != current.certificate_digest:
            secret_name = certificates.dashboard_secret_name(context.spec)
            description = certificates.describe(secret_name, context.view)
            details = f", a {description}" if description else ""
            reason = f"from the Secret {secret_name}{details}; the mgrs restart in turn to load it"
            yield Change(action=Action.SET, subject=subject, reason=reason)
    elif _needs_certificate(context) and not current.certificate and not has_certificate_file:
        if _may_have_run_before(cluster):
            reason = "spec.dashboard.ssl is on: a self-signed one is made, unless there is one"
            yield Change(action=Action.SET, subject=subject, reason=reason)
        else:
            reason = "spec.dashboard.ssl is on and there is none: a self-signed one is made"
            yield Change(action=Action.CREATE, subject=subject, reason=reason)


def _may_have_run_before(cluster: Cluster | None) -> bool:
    """Return whether the dashboard is off. What it has kept from earlier use is not read then."""
    return bool(cluster and cluster.mgr.available and NAME not in cluster.mgr_modules.enabled)


def _needs_certificate(context: Context) -> bool:
    """Return whether the dashboard needs a certificate, self-signed if there is no other.

    If the certificate's Secret exists but cannot be read, do not create a self-signed one instead.
    """
    secret_name = certificates.dashboard_secret_name(context.spec)
    return context.spec.dashboard.ssl and not unreadable_secrets.find(secret_name, context.view)


def _certificate_parts(context: Context) -> tuple[SecretKey, SecretKey]:
    """Return where the certificate chain and the private key are in the dashboard's Secret."""
    return certificates.secret_keys(certificates.dashboard_secret_name(context.spec), context.view)


def _chain_digest(context: Context) -> str:
    """Return the digest of the certificate chain in the Secret, or "" if it is missing."""
    chain, _ = _certificate_parts(context)
    return secrets.digest(context, chain)


def _secret_certificate_digest(context: Context) -> str:
    """Return the digest of the certificate in the Secret, or "" if the dashboard cannot use it."""
    is_usable = context.spec.dashboard.ssl and not any(certificate_blockers(context))
    return _chain_digest(context) if is_usable else ""


def blockers(context: Context) -> Iterator[Reason]:
    yield from certificate_blockers(context)
    yield from _former_certificate_reasons(context)
    unreadable = unreadable_secrets.refusal(PASSWORD.name, "the dashboard's login", context.view)
    if unreadable and context.spec.dashboard.enabled:
        yield unreadable


def _former_certificate_reasons(context: Context) -> Iterator[Reason]:
    """Say so if Ceph has the Secret's certificate, but no restart is left that would load it."""
    cluster, digest = context.view.cluster, _secret_certificate_digest(context)
    if not (cluster and cluster.dashboard and digest and context.spec.dashboard.enabled):
        return
    secret = certificates.dashboard_secret_name(context.spec)
    mgrs = {f"mgr.{name}" for name in (cluster.mgr.active, *cluster.mgr.standbys)}
    is_due = not cluster.requests.are_known or not mgrs.isdisjoint(cluster.requests.restarts)
    if digest != cluster.dashboard.certificate_digest or is_due or not cluster.dashboard.served:
        return
    served = (cluster.dashboard.served, *cluster.dashboard.served_by_standbys)
    if any(certificates.describe_if_new(secret, pem, context.view) for pem in served):
        text = (
            f"a mgr serves another certificate than that of the Secret {secret}; "
            "`orchestrator restart --type mgr` loads it"
        )
        yield Reason(code="RestartCanceled", message=text)


def certificate_blockers(context: Context) -> Iterator[Reason]:
    """Report why the certificate in the Secret cannot be used.

    It may be invalid or missing, or lack host names that the present certificate has.
    """
    dashboard, facts = context.spec.dashboard, context.view
    if not (dashboard.enabled and dashboard.ssl):
        return
    secret = certificates.dashboard_secret_name(context.spec)
    if errors := list(certificates.refusals(secret, "the dashboard", facts)):
        yield from errors
    elif dashboard.ssl_certificate_ref and not _chain_digest(context):
        text = (
            f"spec.dashboard.sslCertificateRef needs the Secret {secret} with tls.crt and tls.key "
            f"in {facts.platform.place_of_secrets(facts.namespace)}; add it, or remove the field"
        )
        yield Reason(
            code="SecretMissing", message=text, transient=facts.platform.missing_objects_may_appear
        )
    elif _cannot_load_key(context, secret):
        text = (
            f"the dashboard stays as it is: the key in the Secret {secret} is no RSA key, and "
            f"before Ceph {_FIRST_WITH_ALL_KEYS} the dashboard starts with no other; replace it"
        )
        yield Reason(code="CertificateRefused", message=text)
    elif secret in certificates.by_secret(facts):
        served_host_names = certificates.names_of_dashboard(facts)
        yield from certificates.lost_names(
            secret, "the dashboard", served_host_names, context.droppable_certificate_names, facts
        )


def _cannot_load_key(context: Context, secret: str) -> bool:
    """Return whether the mgrs' check of the private key would end the dashboard."""
    certificate, cluster = certificates.by_secret(context.view).get(secret), context.view.cluster
    if certificate is None or certificate.rsa:
        return False
    stored = cluster.dashboard.certificate_digest if cluster and cluster.dashboard else ""
    if cluster and NAME in cluster.mgr.services and stored == _chain_digest(context):
        return False  # a build may have the fix earlier
    versions = releases.count_daemons_by_version(cluster, "mon")
    return not versions or min(versions)[0] < _FIRST_WITH_ALL_KEYS


def _admin_user_changes(
    context: Context, current: DashboardState, password_digest: str
) -> Iterator[Change]:
    """Yield the change that creates the dashboard user `admin`, or updates its password.

    The argument `password_digest` is the digest of the password in the Secret. If it is empty, an
    existing password stays.
    """
    stored_digest = current.password
    if ADMIN not in current.users:
        password = (
            f"the password of the Secret {PASSWORD.name}"
            if password_digest
            else "a random password"
        )
        subject = Subject(Noun.PART, f"dashboard user {ADMIN}")
        if _may_have_run_before(context.view.cluster):
            reason = f"it is made with {password}, unless it exists"
            yield Change(action=Action.SET, subject=subject, reason=reason)
        else:
            reason = f"there is none; it gets {password}"
            yield Change(action=Action.CREATE, subject=subject, reason=reason)
    elif password_digest and stored_digest != password_digest:
        was = redact.UNSHOWN if stored_digest else "one that others set"
        reason = f"{redact.UNSHOWN} instead of {was}"
        subject = Subject(Noun.PART, "dashboard password")
        yield Change(action=Action.UPDATE, subject=subject, reason=reason)


def still_starting_reasons(context: Context) -> Iterator[Reason]:
    """Say that the dashboard is set up, but is still starting."""
    cluster = context.view.cluster
    if (
        cluster is None
        or not _is_not_yet_served(context, cluster)
        or modules.health_error_text(cluster)
    ):
        return
    text = "the dashboard is on, and the active mgr does not serve it yet"
    yield Reason(code="MgrModuleStarting", message=text, transient=True)


def notices(context: Context) -> Iterator[Reason]:
    """Yield a notice if the dashboard is down because its mgr module has failed."""
    cluster = context.view.cluster
    if cluster is None or not _is_not_yet_served(context, cluster):
        return
    fault = modules.health_error_text(cluster)
    if fault and not mgr_report.module_failure(NAME, cluster):  # that one blocks
        yield Reason(code="MgrModuleFailed", message=f"the dashboard is not served: {fault}")


def _is_not_yet_served(context: Context, cluster: Cluster) -> bool:
    return (
        modules.is_wanted(context, NAME)
        and NAME in cluster.mgr_modules.enabled
        and cluster.mgr.available
        and NAME not in cluster.mgr.services
        and plan_setup(context)[0] is None
        and not any(map(unreadable_secrets.is_about_secret, blockers(context)))
    )
