"""Test how a host reads the package repository that the inventory names."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.packages import repository


@pytest.mark.parametrize(
    ("given", "url", "trusted"),
    [
        ("/srv/{release}", "file:///srv/reef", True),
        ({"url": "/srv", "key": "/key"}, "file:///srv", False),
        ("http://mirror/debian-{release}", "http://mirror/debian-reef", False),
        ({"url": "http://mirror", "trusted": "no"}, "http://mirror", False),
        ({"url": "http://mirror", "trusted": True}, "http://mirror", True),
    ],
)
def test_only_a_folder_is_trusted_without_words(given: object, url: str, *, trusted: bool) -> None:
    """Only a local folder without a key is trusted by default. Others need `trusted: true`."""
    parsed = repository.parse(given, "apt", "reef")

    assert (parsed.url, parsed.trusted) == (url, trusted)


@pytest.mark.parametrize(
    ("manager", "path"), [("apt", "/debian-18.2.7"), ("dnf", "/rpm-18.2.7/el9/{arch}")]
)
def test_upstream_has_a_signed_repository_for_each_version(
    manager: str, path: str, tmp_path, monkeypatch
) -> None:
    (tmp_path / "os-release").write_text('ID="rhel"\nVERSION_ID="9.4"\n')
    monkeypatch.setattr(repository, "OS_RELEASE", str(tmp_path / "os-release"))
    parsed = repository.parse("upstream", manager, "18.2.7")

    assert parsed.url.endswith(path)
    assert parsed.key.endswith("/keys/release.asc")
    assert not parsed.trusted


@pytest.mark.parametrize(
    "given",
    [
        "debs",
        "http://me:word@mirror",
        "/a\ndeb /b",
        {"uri": "/a"},
        {"url": "/a", "key": "http://k"},
    ],
)
def test_a_wrong_repository_is_refused(given: object) -> None:
    with pytest.raises(repository.HostError):
        repository.parse(given, "apt", "reef")
