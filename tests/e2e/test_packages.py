"""The role `packages` with the real apt and dnf, on tiny packages that are named like Ceph's.

Their scripts restart a daemon, as Ceph's do. test_upgrades.py installs the real packages.

tiny_packages.sh builds the packages into /srv/debs and /srv/rpms. Version 19.2.3 needs the missing
libssl99, and 20.2.1 would remove iproute2. In the output of DEBS, `ii` means installed and `iF`
half-configured. The tests run in order.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.site import CommandResult, Site, assert_succeeded, temporary_lab

pytestmark = pytest.mark.long

FUNCTIONS = Path(__file__).with_name("tiny_packages.sh").read_text()
DEBS = "dpkg-query --show --showformat='${db:Status-Abbrev}${Version},' ceph-common ceph-mon"
OWN_SOURCE = "/etc/apt/sources.list.d/own.list"
PROCESSES = "systemctl show --value --property MainPID ceph-mon@a other"


@pytest.fixture(scope="module")
def host_without_ceph() -> Iterator[Site]:
    """Yield a lab of one host without Ceph, which has the tiny packages in /srv/debs."""
    with temporary_lab("packages", "--empty", "--hosts", "1", "--disks", "0", ceph="16") as site:
        shell(site, "mv /etc/apt/sources.list /root; start_services; make_debs")
        yield site


def shell(site: Site, script: str) -> str:
    """Run a script on the host. It can call the functions of tiny_packages.sh."""
    return site.ssh("ceph-1", f"{FUNCTIONS}\n{script}")


def install(
    site: Site, version: str, *words: str, repository: object = "/srv/debs"
) -> CommandResult:
    """Run the playbook that installs this version of ceph-mon. `words` are further options."""
    variables = {
        "packages_names": ["ceph-mon"],
        "packages_version": version,
        "ceph_package_repository": repository,
        "facts_hosts": [],
    }
    return site.playbook("packages.yml", "--extra-vars", json.dumps(variables), *words)


def repository_facts(site: Site, repository: object) -> Any:
    """Return the host's facts about a repository. `conflicts` says why a version would fail."""
    query = {"names": ["ceph-mon"], "release": "", "resolve": ""}
    arguments = json.dumps({"package_query": query, "package_repository": repository})
    module = "ceph_orchestrator.ceph.ceph_host_info"
    answer = assert_succeeded(
        site.ansible("ansible", "ceph-1", "-b", "-o", "-m", module, "-a", arguments)
    )
    return json.loads(answer[answer.index("{") :])["host"]["packages"]["offers"]


@pytest.mark.parametrize(
    ("repository", "code", "cause"),
    [("/srv/debs", "PackageConflict", "libssl99"), ("/srv/gone", "RepositoryFailed", "/srv/gone")],
)
def test_the_plan_knows_what_would_fail(
    host_without_ceph: Site, repository: str, code: str, cause: str
) -> None:
    variables = host_without_ceph.folder / "group_vars" / "all.yml"
    variables.parent.mkdir(exist_ok=True)
    variables.write_text(
        json.dumps({"ceph_packages": "managed", "ceph_package_repository": repository})
    )
    manifest = host_without_ceph.write_manifest_with(
        "squid", cephVersion={"image": "ceph:v19"}, mon={"count": 1}, dashboard={"enabled": False}
    )

    plan = json.loads(host_without_ceph.orchestrator("plan", "-o", "json", manifest=manifest).out)

    assert plan["steps"] == []
    reasons = {reason["code"]: reason["message"] for reason in plan["blocked"]}
    assert cause in reasons.get(code, ""), json.dumps(reasons)


def test_the_named_version_is_installed_and_not_the_newest(host_without_ceph: Site) -> None:
    assert_succeeded(install(host_without_ceph, "18.2.1"))

    assert shell(host_without_ceph, DEBS) == "ii 18.2.1-1,ii 18.2.1-1,"
    assert shell(host_without_ceph, "grep -r /srv/debs /etc/apt || true") == ""
    assert "changed=0" in assert_succeeded(install(host_without_ceph, "18.2.1"))


@pytest.mark.parametrize(
    ("version", "words", "told"),
    [
        ("18.2.2", ["--check", "--diff"], "+    ceph-mon: 18.2.2-1"),
        ("18.2.2", ["--extra-vars", "ceph_packages=unmanaged"], "changed=0"),
        ("18.2.9", [], "no repository has ceph-mon of Ceph 18.2.9"),
        ("16.2.1", [], "Ceph 18.2.1 is installed, and cannot go back to 16.2.1"),
        ("20.2.1", [], "apt would remove iproute2"),
    ],
)
def test_nothing_is_installed(
    host_without_ceph: Site, version: str, words: list[str], told: str
) -> None:
    assert told in install(host_without_ceph, version, *words).text
    assert shell(host_without_ceph, DEBS) == "ii 18.2.1-1,ii 18.2.1-1,"


def test_a_dry_run_finds_holds_and_removals(host_without_ceph: Site) -> None:
    assert set(repository_facts(host_without_ceph, "/srv/debs")["conflicts"]) == {
        "16.2.1",
        "19.2.3",
        "20.2.1",
    }
    shell(host_without_ceph, "apt-mark hold ceph-common")
    conflicts = repository_facts(host_without_ceph, "/srv/debs")["conflicts"]
    shell(host_without_ceph, "apt-mark unhold ceph-common")

    assert "Held packages" in conflicts["18.2.2"]
    assert "apt would remove iproute2" in conflicts["20.2.1"]


def test_the_hosts_repository_does_not_stand_in_for_the_named_one(host_without_ceph: Site) -> None:
    shell(host_without_ceph, f"echo 'deb [trusted=yes] file:///srv/debs ./' > {OWN_SOURCE}")
    refused = install(host_without_ceph, "18.2.2", repository="/srv/gone")
    shell(host_without_ceph, f"rm {OWN_SOURCE}")

    assert "/srv/gone" in refused.text
    assert shell(host_without_ceph, DEBS) == "ii 18.2.1-1,ii 18.2.1-1,"


def test_a_killed_upgrade_is_completed_and_restarts_only_other_services(
    host_without_ceph: Site,
) -> None:
    mon, other = shell(host_without_ceph, f"touch /run/kill-dpkg; {PROCESSES}").split()
    assert install(host_without_ceph, "18.2.2").code != 0
    assert "iF 18.2.2-1" in shell(host_without_ceph, DEBS)

    assert_succeeded(install(host_without_ceph, "18.2.2"))

    assert shell(host_without_ceph, DEBS) == "ii 18.2.2-1,ii 18.2.2-1,"
    mon_now, other_now = shell(host_without_ceph, PROCESSES).split()
    assert mon_now == mon
    assert other_now != other


def test_a_mirror_needs_the_right_key(host_without_ceph: Site) -> None:
    shell(host_without_ceph, "from_debian gpg gpg-agent; serve_signed_debs")
    mirror = {"url": "http://127.0.0.1:8000", "suite": "./"}

    refused = install(host_without_ceph, "18.2.3", repository={**mirror, "key": "/srv/wrong.asc"})
    assert "NO_PUBKEY" in refused.text
    assert_succeeded(
        install(host_without_ceph, "18.2.3", repository={**mirror, "key": "/srv/right.asc"})
    )

    assert shell(host_without_ceph, DEBS) == "ii 18.2.3-1,ii 18.2.3-1,"


def test_the_host_may_list_the_named_repository_with_its_own_key(host_without_ceph: Site) -> None:
    url = "http://127.0.0.1:8000"
    shell(host_without_ceph, f"echo 'deb [signed-by=/srv/right.asc] {url}/ ./' > {OWN_SOURCE}")

    assert_succeeded(
        install(
            host_without_ceph,
            "18.2.2",
            repository={"url": url, "suite": "./", "key": "/srv/right.asc"},
        )
    )

    assert shell(host_without_ceph, DEBS) == "ii 18.2.2-1,ii 18.2.2-1,"
    shell(host_without_ceph, f"rm {OWN_SOURCE}")


def test_dnf_installs_and_upgrades_without_a_restart(host_without_ceph: Site) -> None:
    shell(
        host_without_ceph, "from_debian dnf rpm createrepo-c; make_rpms; mv /usr/bin/apt-get /root"
    )
    before = shell(host_without_ceph, PROCESSES)

    for version in ("18.2.1", "18.2.2"):
        assert_succeeded(install(host_without_ceph, version, repository="/srv/rpms"))
        assert shell(host_without_ceph, "rpm -qa --queryformat '%{EVR},'") == f"2:{version}-1," * 2
        assert shell(host_without_ceph, "cat /run/script-ran") == f"{version}\n"

    assert shell(host_without_ceph, PROCESSES) == before
    assert "changed=0" in assert_succeeded(
        install(host_without_ceph, "18.2.2", repository="/srv/rpms")
    )


def test_dnf_finds_a_missing_dependency_and_a_failed_repository(host_without_ceph: Site) -> None:
    conflicts = repository_facts(host_without_ceph, "/srv/rpms")["conflicts"]

    assert list(conflicts) == ["19.2.3"]
    assert "libssl99" in conflicts["19.2.3"]
    assert shell(host_without_ceph, "rpm -qa --queryformat '%{EVR},'") == "2:18.2.2-1," * 2
    assert repository_facts(host_without_ceph, "/srv/gone")["named_failed"]
