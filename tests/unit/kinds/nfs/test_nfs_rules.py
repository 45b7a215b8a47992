"""Test the errors in a CephNFS, and the fields that have no effect on hosts.

`told` is a part of the expected error.
"""

import pytest

from orchestrator.model.platform import Platform
from tests import guides
from tests.unit.kinds.test_invalid_specs import parse_resource, resource_errors

SERVER = {"active": 1}
FILES = {"pseudoPath": "/files", "filesystemName": "files"}


@pytest.mark.parametrize(
    ("export", "told"),
    [
        ({"pseudoPath": "/"}, "exports[0].pseudoPath"),
        ({"pseudoPath": "files"}, "must be a path such as /shared"),
        ({"path": "/my files"}, "exports[0].path"),
        ({"path": '/a";b'}, "exports[0].path"),
        ({"path": "/a\n"}, "exports[0].path"),
        ({"path": "/a/../b"}, "contains . or .."),
        ({"clients": ["10.0.0.0/33"]}, "is not an address, a network or a host name"),
        ({"clients": ["a; Access_Type = RW"]}, "exports[0].clients[0]"),
        ({"clients": ["fe80::1%x;"]}, "exports[0].clients[0]"),
        ({"securityTypes": ["krb5p"]}, "needs Kerberos"),
        ({"squash": "yes"}, "exports[0].squash"),
    ],
)
def test_a_wrong_export_is_refused(export, told):
    (error,) = resource_errors("CephNFS", spec={"server": SERVER, "exports": [FILES | export]})

    assert told in error


def test_usual_clients_and_paths_are_accepted():
    clients = ["192.0.2.7", "10.0.0.0/8", "2001:db8::/32", "*.example.com", "web-1", "*"]
    export = FILES | {"clients": clients, "path": "/büro/v1.2_x"}

    assert resource_errors("CephNFS", spec={"server": SERVER, "exports": [export]}) == []


@pytest.mark.parametrize(
    ("spec", "told"),
    [
        ({"server": {"active": 0}}, "server.active"),
        ({"server": SERVER | {"logLevel": "LOUD"}}, "must be a log level"),
        ({"server": SERVER | {"resources": {"limits": {"memory": "1Mi"}}}}, "an NFS server needs"),
        ({"exports": [FILES, FILES]}, "belongs to an earlier export"),
        ({"security": {"sssd": {}}}, "security.sssd.sidecar"),
        ({"security": {"kerberos": {"principalName": 'a"b'}}}, "must be one word"),
        ({"security": {"kerberos": {"keytabFile": {"volumeSource": {}}}}}, "exactly one source"),
    ],
)
def test_other_mistakes_are_refused(spec, told):
    (error,) = resource_errors("CephNFS", spec={"server": SERVER} | spec)

    assert told in error


def test_hosts_name_the_security_fields_that_only_pods_have():
    spec = guides.manifests_in_page("nfs.md")[-1]["spec"]
    spec["security"]["sssd"] = {"sidecar": {"image": "sssd"}}

    on_hosts = " ".join(map(str, parse_resource("CephNFS", spec=spec).warnings))
    in_pods = " ".join(map(str, parse_resource("CephNFS", Platform.KUBERNETES, spec=spec).warnings))

    assert all(name in on_hosts for name in ("domainName", "configFiles", "keytabFile", "sssd"))
    assert "principalName" not in on_hosts
    assert "security" not in in_pods


def test_the_empty_sections_of_rooks_example_are_accepted():
    empty = dict.fromkeys(("placement", "annotations", "labels", "resources"))
    spec = {"server": SERVER | empty | {"logLevel": "NIV_INFO"}, "security": None, "rados": {}}

    assert not [
        warning
        for warning in parse_resource("CephNFS", spec=spec).warnings
        if "CephNFS" in str(warning)
    ]
