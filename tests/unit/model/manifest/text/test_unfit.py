"""Text that no target can hold is refused by name, and text that worked stays allowed.

`UP_TO_SPEC` has the first four lines of a CephCluster, up to `spec:`.
"""

import pytest

from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import children
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.manifests import UP_TO_SPEC, error_messages, parse_text

KINDS = {kind.name: kind for kind in CHILDREN}
USER, CLIENT, STORE = "CephObjectStoreUser", "CephClient", "CephObjectStore"
STORAGE_LINE = "  storage: {useAllNodes: true, useAllDevices: true}\n"


def resource_errors(kind, spec, **metadata):
    """Return the error messages for a resource of this kind, without the resource's name."""
    raw = {"apiVersion": KINDS[kind].api_version, "kind": kind, "spec": spec}
    raw["metadata"] = {"name": "x", "namespace": "rook-ceph", **metadata}
    problems = children.parse_one(children.from_api_object(raw, KINDS[kind]), make_ceph_cluster())[
        1
    ]
    return [str(problem).removeprefix(f"{kind} rook-ceph/x: ") for problem in problems]


@pytest.mark.parametrize(
    ("name", "error"),
    [
        (
            "a\0b",
            '"a\\u0000b": holds a control character, U+0000, at position 2; remedy: remove it',
        ),
        (
            "\x9b2J",
            '"\\u009b2J": holds a control character, U+009B, at position 1; remedy: remove it',
        ),
        ("a\nb", '"a\\nb": holds a line break at position 2; remedy: write it on one line'),
        ("a\tb", '"a\\tb": holds a tab at position 2; remedy: write a space'),
        (
            "a\ud800",
            '"a\\ud800": holds half of a surrogate pair, U+D800, at position 2; remedy: remove it',
        ),
    ],
    ids=ascii,
)
def test_the_error_names_field_value_character_and_remedy(name, error):
    assert resource_errors(USER, {"store": "s", "displayName": name}) == [
        f"spec.displayName: {error}"
    ]


def test_the_value_of_an_option_is_not_shown_because_it_may_be_a_password():
    gateway = {"port": 80, "rgwConfig": {"rgw_ldap_secret": "hunter2\n[global]"}}

    assert resource_errors(STORE, {"gateway": gateway}) == [
        (
            "spec.gateway.rgwConfig.rgw_ldap_secret: holds a line break at position 8; "
            "remedy: write it on one line"
        )
    ]


def test_a_key_is_one_line_also_where_the_value_is_a_document():
    """The value of a Ceph option may have several lines, but its name may not."""
    assert error_messages(
        UP_TO_SPEC + STORAGE_LINE + '  cephConfig: {global: {"a\\n": "1"}}\n'
    ) == [
        (
            'f.yaml:6: spec.cephConfig.global["a\\n"]: holds a line break at position 2; '
            "remedy: write it on one line"
        )
    ]


@pytest.mark.parametrize(
    ("field", "longest", "noun"),
    [("store", 253, "a name in Kubernetes"), ("clusterNamespace", 63, "a namespace")],
)
def test_a_reference_has_the_limit_of_kubernetes(field, longest, noun):
    assert resource_errors(USER, {"store": "s", field: "a" * longest}) == []
    (error,) = resource_errors(USER, {"store": "s", field: "a" * (longest + 1)})
    assert error.startswith(f"spec.{field}: ")
    assert f"has {longest + 1} characters, but {noun} has at most {longest}" in error


def test_documents_block_scalars_and_text_for_others_stay_allowed():
    """Caps, option values, annotations and unknown fields may have several lines."""
    caps = {"mon": "profile rbd", "osd": "profile rbd pool=a,\n\tprofile rbd pool=b\n"}
    notes = {"example.com/note": "\x1b[1m\0", "ceph-orchestrator/keyring-hosts": "a\nb\n"}
    options = "  cephConfig:\n    global:\n      motd: |\n        a\n        b\n"

    assert resource_errors(CLIENT, {"caps": caps}, annotations=notes) == []
    assert (
        resource_errors(USER, {"store": "s", "displayName": "Jo\n", "later": {"field": "a\nb"}})
        == []
    )
    assert parse_text(UP_TO_SPEC + STORAGE_LINE + options).cluster.spec.ceph_config == {
        "global": {"motd": "a\nb\n"}
    }
