"""Plans an object store with `externalRgwEndpoints`, whose RGWs we do not manage.

Its users and ObjectBucketClaims are created through the RGW admin API.
"""

from orchestrator.kinds import known, sites
from orchestrator.kinds.object_stores import reported
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model import unreadable_secrets
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.options.config_hashes import config_hash
from orchestrator.shared.stored import EXTERNAL_STORE, RGW_ADMIN_USER

SERVED = ("CephObjectStoreUser", "ObjectBucketClaim")  # the kinds that work in such a store
_ROLE, _VARIABLE = "object_stores", "object_stores_external"
Store = Child[ObjectStoreSpec]


def secret_names(store: Store) -> tuple[str, ...]:
    return tuple(filter(None, (RGW_ADMIN_USER, store.spec.gateway.ssl_certificate_ref)))


def plan(store: Store, facts: Facts) -> ObjectPlan:
    """Plan to store the URLs and the admin login of an external store in the mons.

    The plan is empty if they are stored already, or if our entries in the mons
    (`cluster.creation_markers`) could not be read. A missing Secret gives only a notice.

    The admin login comes from the Secret `RGW_ADMIN_USER`. The facts have only digests of a
    Secret's values, so the module gets the Secret's name and key, and reads the value itself.
    """
    name = store.key.name
    digests_by_secret = known.secrets(facts)
    if facts.cluster and facts.cluster.creation_markers is None:
        return ObjectPlan()
    # Each part of the login is a pair (Secret, key). `trusted` is the TLS certificate to trust.
    login = {"access": (RGW_ADMIN_USER, "accessKey"), "secret": (RGW_ADMIN_USER, "secretKey")}
    if certificate_secret := store.spec.gateway.ssl_certificate_ref:
        certificate_key = (
            "cert" if "cert" in digests_by_secret.get(certificate_secret, {}) else "tls.crt"
        )
        login["trusted"] = (certificate_secret, certificate_key)
    digests = {
        (secret, key): digests_by_secret.get(secret, {}).get(key) for secret, key in login.values()
    }
    if not all(digests.values()):
        return ObjectPlan(notices=(_missing_login_reason(name, digests, facts),))
    http_urls, https_urls = reported.endpoints(store)
    urls = https_urls or http_urls
    settings_hash = config_hash(urls=urls, login=list(digests.values()))
    # Our entry in the mons (the `record`) is the hash of the settings that were last stored.
    if known.records(EXTERNAL_STORE, facts.cluster).get(name) == settings_hash:
        return ObjectPlan()
    sources = {part: {"name": secret, "key": key} for part, (secret, key) in login.items()}
    entry = {"name": name, "urls": urls, "login": sources, "record": settings_hash}
    change = _change(Action.UPDATE, store, f"its users and OBCs are made at {' '.join(urls)}")
    return ObjectPlan(changes=(change,), roles={_ROLE: {_VARIABLE: [entry]}})


def _missing_login_reason(
    store_name: str, digests: dict[tuple[str, str], str | None], facts: Facts
) -> Reason:
    """Report the missing values. If a Secret exists but cannot be read, report that instead."""
    for secret, _ in digests:
        if unreadable := unreadable_secrets.refusal(secret, f"object store {store_name}", facts):
            return unreadable
    missing = [
        f"{key} of the Secret {secret}" for secret, key in digests if not digests[secret, key]
    ]
    text = f"object store {store_name}: its users and OBCs need {' and '.join(missing)} in "
    text += facts.platform.place_of_secrets(facts.namespace)
    return Reason(code="SecretMissing", message=text)


def is_usable(store: Store, facts: Facts) -> bool:
    """Return whether users and buckets can be created in the store, now or after this run.

    A new store is usable after this run. A known store is not usable while a change is pending, so
    that applications keep the old address until the gateways have answered at the new one.
    """
    is_known = sites.is_external(store.key.name, facts.cluster)
    has_pending_change = bool(plan(store, facts).changes)
    return not has_pending_change if is_known else has_pending_change


def plan_removal(store: Store) -> ObjectPlan:
    change = _change(Action.REMOVE, store, "its external RGWs keep all their data")
    roles = {_ROLE: {"object_stores_forgotten": [store.key.name]}}
    return ObjectPlan(changes=(change,), roles=roles)


def _change(action: Action, store: Store, reason: str) -> Change:
    return Change(action=action, subject=Subject(Noun.OBJECT_STORE, store.key.name), reason=reason)
