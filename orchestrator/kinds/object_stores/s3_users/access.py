"""Builds the connection details for an object store, with the keys of one of its users."""

from collections.abc import Iterator
from shlex import quote

from orchestrator.kinds.object_stores import contents, planning
from orchestrator.kinds.object_stores.rgw import addresses, apis, foreign_gateways, gateways, served
from orchestrator.kinds.object_stores.s3_users import accounts, secrets, users
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.applications.access import Access
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects


def user_access(child: Child[ObjectStoreUserSpec], wanted: Objects, facts: Facts) -> Access:
    """Return the connection details for a user, if we have created it or taken it over."""
    name = child.key.name
    store = child.spec.store
    if not facts.cluster or users.record_key(child) not in users.stored_records(facts.cluster):
        text = f"object store {store} has no user {name} yet; `orchestrator run` makes it"
        return Access(problem=text)
    return _access(name, store, wanted, facts)


def account_access(child: accounts.Account, wanted: Objects, facts: Facts) -> Access:
    """Return the connection details for an account, with the keys of its root user."""
    # The mons store `<config hash>/<account id>/<root user id>` for each account that we have set
    # up. `record.parts` has these three parts. It is incomplete after an interrupted
    # creation.
    record = accounts.records(facts.cluster).get(accounts.qualified_name(child))
    if child.spec.root_user.skip_create:
        return Access(problem="it has no root user; remove rootUser.skipCreate")
    if not (record and record.is_complete):
        return Access(problem="the account is not there yet; `orchestrator run` makes it")
    root_user = record.parts[2]
    return _access(root_user, child.spec.store, wanted, facts)


def _access(name: str, store: str, wanted: Objects, facts: Facts) -> Access:
    resource = next((child for child in wanted.of(planning.KIND) if child.key.name == store), None)
    if resource is None:
        return Access(problem=f"the manifests have no {planning.KIND} {store}; give its file too")
    if not (endpoint := store_endpoint(resource, facts)):
        return not_served(store)
    example = f"aws --endpoint-url {quote(endpoint)} s3 ls"
    realm = foreign_gateways.realm_input(store, facts)
    return Access(
        user=name,
        store=store,
        realm=realm,
        values={"endpoint": endpoint},
        example=example,
        warnings=user_warnings(name, store, wanted, facts),
    )


def user_warnings(name: str, store: str, wanted: Objects, facts: Facts) -> tuple[str, ...]:
    notices = list(contents.suspension_notices(name, store, facts))
    for resource in wanted.named(planning.KIND, store):
        notices += apis.client_notices(f"user {name}", resource, facts)
    return tuple(notice.message for notice in notices)


def not_served(store: str) -> Access:
    return Access(problem=f"no RGW of object store {store} serves; `orchestrator plan` says why")


def store_endpoint(child: Child[ObjectStoreSpec], facts: Facts) -> str:
    """Return a URL at which the store answers, or "".

    The `advertiseEndpoint` is preferred, then the virtual address, then the address of a gateway.

    In Kubernetes (`has_services`) and with external gateways, the URL is that of the store's
    Service or external endpoint. On hosts, the result is "" if no gateway listens, unless one may
    run on an unreachable host.
    """
    spec = child.spec
    if spec.gateway.external_rgw_endpoints or facts.platform.has_services:
        served_store = served.store_in_pods(child, facts)
        return secrets.endpoint(served_store) if served_store else ""
    gateway_url = next(_gateway_urls(child, facts), "")
    has_unreachable_hosts = not all(host.reachable for host in facts.hosts.values())
    if not (gateway_url or has_unreachable_hosts):
        return ""
    return (
        served.advertised_on_hosts(child, facts)
        or addresses.virtual_url(child, facts)
        or gateway_url
    )


def _gateway_urls(child: Child[ObjectStoreSpec], facts: Facts) -> Iterator[str]:
    """Yield the URL of each gateway of the store that serves, then of those that only listen.

    A gateway that listens and has missed a probe may just be busy, or wait for a full cluster.
    The "foreign" or "adopted" gateways are those that another tool has set up.
    """
    store = child.key.name
    listeners = [
        (adopted.host, adopted.daemon, _adopted_url(adopted))
        for adopted in foreign_gateways.find_gateways(facts)
        if adopted.zone == store and not adopted.listens_elsewhere
    ]
    listeners += [
        (host, gateway, served.listener(host, gateway, child.spec).url)
        for host, gateway in gateways.existing_gateways(store, facts)
    ]
    # A host in maintenance may be switched off at any moment.
    listeners.sort(key=lambda listener: decommissioning.is_in_maintenance(listener[0], facts))
    yield from (url for _, gateway, url in listeners if served.answers(gateway))
    yield from (url for host, gateway, url in listeners if served.listens(host, gateway))


def _adopted_url(adopted: foreign_gateways.ForeignGateway) -> str:
    scheme = "https" if adopted.has_only_tls else "http"
    address = adopted.bound_address or addresses.host_address(adopted.host)
    return addresses.url(scheme, address, adopted.ports[0])
