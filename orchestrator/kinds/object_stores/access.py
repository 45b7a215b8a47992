"""How applications reach an object store: with the keys of one of its users."""

from orchestrator.kinds.object_stores import found_gateways, gateways, options, planning, users
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.user_spec import ObjectStoreUserSpec
from orchestrator.model.access import Access
from orchestrator.model.facts import Facts, Host
from orchestrator.model.objects import Child, Objects


def user_access(child: Child[ObjectStoreUserSpec], wanted: Objects, facts: Facts) -> Access:
    name, store = child.key.name, child.spec.store
    if not facts.cluster or users.record_key(child) not in users.stored_records(facts.cluster):
        text = f"object store {store} has no user {name} yet; `orchestrator run` makes it"
        return Access(problem=text)
    found = (one.spec for one in wanted.of(planning.KIND) if one.key.name == store)
    endpoint = next((_endpoint(store, spec, facts) for spec in found), "")
    if not endpoint:
        text = f"no gateway of object store {store} runs; `orchestrator run` starts them"
        return Access(problem=text)
    example = f"aws --endpoint-url {endpoint} s3 ls"
    realm = found_gateways.realm_input(store, facts)
    return Access(
        user=name, store=store, realm=realm, values={"endpoint": endpoint}, example=example
    )


def _endpoint(store: str, spec: ObjectStoreSpec, facts: Facts) -> str:
    """The store's URL: its `advertiseEndpoint`, or else the address of a running gateway."""
    if spec.hosting and spec.hosting.advertise_endpoint:
        told = spec.hosting.advertise_endpoint
        return f"http{'s' if told.use_tls else ''}://{told.dns_name}:{told.port}"
    for found in found_gateways.find_gateways(facts):
        if found.zone == store and found.daemon.running:
            scheme = "https" if found.has_only_tls else "http"
            return _url(scheme, found.bound_address or _address(found.host), found.ports[0])
    hosts = (host for host, one in gateways.existing_gateways(store, facts) if one.running)
    return next((_url("http", _address(host), options.http_port(spec)) for host in hosts), "")


def _address(host: Host) -> str:
    return host.address or host.reached_at or str(host.name)


def _url(scheme: str, address: str, port: int) -> str:
    return f"{scheme}://[{address}]:{port}" if ":" in address else f"{scheme}://{address}:{port}"
