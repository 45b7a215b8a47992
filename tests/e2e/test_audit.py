"""`audit` on the demo. Each risk is brought about by hand, found, and ended by its remedy."""

import gzip
import json
import re
import shlex
from dataclasses import replace

import pytest
import yaml
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.placement.dumped_crush import (
    DumpedCrush,
)

from tests.e2e.retirement import run_orchestrator, wait_until_clean
from tests.e2e.site import ROOT, assert_succeeded, temporary_lab
from tests.waiting import eventually

pytestmark = pytest.mark.long

POOL = "ceph osd pool create risky 32 --autoscale-mode off && rbd pool init risky"
SET = "ceph osd pool set risky"
RISKS = {
    "MinSizeTooLow": f"{SET} min_size 1",
    "OneLossStopsPool": f"{SET} min_size 3",
    "TooFewCopies": f"{SET} size 2",
    "RuleSpreadsTooLittle": "ceph osd crush rule create-replicated narrow default osd && "
    f"{SET} crush_rule narrow",
    "OneLossLosesData": "ceph config set mon mon_allow_pool_size_one true && "
    f"{SET} size 1 --yes-i-really-mean-it",
    "FlagLeftOn": f"ceph osd set noscrub && ceph osd set-group noout ceph-2 && "
    f"{SET} nodeep-scrub 1",
    "MemoryOverpromised": "ceph config set osd/host:ceph-2 osd_memory_target 900G",
    "CephxInsecure": "ceph config set mon auth_allow_insecure_global_id_reclaim true",
}


@pytest.fixture(scope="module")
def site():
    with temporary_lab("audit") as lab:
        found = replace(lab, manifest=ROOT / "examples" / "demo.yaml")
        assert_succeeded(found.orchestrator("run"))
        found.lab("try")
        yield found


def findings_by_code(done):
    assert done.code in {0, 3, 4}, done.text
    return {one["code"]: one for one in json.loads(done.out)["findings"]}


def risks(site):
    """The first host keeps its mon, and so the admin's key."""
    found = findings_by_code(site.cli_through_host("ceph-1", "audit", "-o", "json"))
    return {code: one for code, one in found.items() if one["severity"] != "hint"}


def has_remedy(finding):
    """While PGs recover, a finding only says what to look at, or what must come first."""
    return finding and not finding["first"] and any("set" in line for line in finding["commands"])


def test_the_demo_has_only_hints_from_each_source(site, tmp_path):
    wait_until_clean(site)
    saved = tmp_path / "report.json.gz"
    # Ceph makes a pipe on its stderr non-blocking, and so loses a long stdout on the same pipe.
    report = site.ssh("ceph-1", "ceph report > report 2>&1 && cat report")
    saved.write_bytes(gzip.compress(report.encode("utf-16")))
    for done in (
        site.cli("audit", str(saved), "-o", "json"),
        site.cli_through_host("ceph-2", "audit", "-o", "json"),
        site.cli("audit", "-i", str(site.inventory), "-o", "json"),
        run_orchestrator(site, "audit -o json"),
    ):
        assert (done.code, list(findings_by_code(done))) == (0, ["NoSpareFailureDomain"]), done.text


def test_the_status_and_what_if_agree_on_the_demo(site):
    metrics = site.folder / "audit.prom"
    assert_succeeded(site.orchestrator("run", "--metrics-file", str(metrics)))
    assert 'name="demo",code="NoSpareFailureDomain"} 1\n' in metrics.read_text()
    status = assert_succeeded(run_orchestrator(site, "status"))
    assert re.search(r"survives +the loss of any one host *$", status, re.MULTILINE), status
    assert_succeeded(run_orchestrator(site, "what-if"))
    assert_succeeded(site.cli_through_host("ceph-1", "what-if"))
    both = site.cli("what-if", "-i", str(site.inventory), "--lose", "ceph-2,ceph-3")
    assert (both.code, "NO QUORUM" in both.out) == (3, True), both.text


@pytest.mark.parametrize("code", RISKS)
def test_a_risk_is_found_and_its_remedy_ends_it(site, code):
    site.ssh("ceph-1", POOL, "&& rados -p risky put hosts /etc/hosts")
    site.ssh("ceph-1", RISKS[code])
    found = eventually(lambda: risks(site), 120, until=lambda found: has_remedy(found.get(code)))
    site.ssh("ceph-1", " && ".join(found[code]["commands"]))
    if code == "OneLossLosesData":  # a single replica gets the third one in a second step
        found = eventually(
            lambda: risks(site).get("TooFewCopies", {}).get("commands", []),
            240,
            until=lambda commands: f"{SET} size 3" in commands,
        )
        site.ssh("ceph-1", " && ".join(found))
    eventually(lambda: risks(site), 240, until=lambda found: not found)


def test_a_single_mon_and_a_single_gateway_are_cured_in_the_manifest(site):
    codes = {"OneLossEndsQuorum": ("mon", "count"), "OneLossStopsService": ("gateway", "instances")}
    for code, (section, field) in codes.items():
        objects = list(yaml.safe_load_all(site.manifest.read_text()))
        next(one for one in objects if section in one["spec"])["spec"][section][field] = 1
        single = site.folder / "single.yaml"
        single.write_text(yaml.safe_dump_all(objects))
        assert_succeeded(site.orchestrator("run", manifest=single))
        found = eventually(lambda: risks(site), until=lambda found, code=code: code in found)
        assert f"{section}.{field}" in found[code]["field"]
    assert_succeeded(site.orchestrator("run"))
    eventually(lambda: risks(site), until=lambda found: not found)


def test_the_map_of_the_report_compiles_to_the_same_places(site):
    site.ssh("ceph-1", "ceph osd crush weight-set create-compat")
    site.ssh("ceph-1", "ceph osd crush weight-set reweight-compat osd.0 0.0013")
    site.ssh("ceph-1", "ceph osd crush rule create-replicated classed default host hdd")
    text = DumpedCrush(site.ceph("osd crush dump")).source()
    site.ssh("ceph-1", f"echo {shlex.quote(text)} > ours.txt && crushtool -c ours.txt -o ours")
    site.ssh("ceph-1", "ceph osd getcrushmap -o theirs")
    places = "crushtool --test --show-mappings --num-rep 3 -i"
    assert site.ssh("ceph-1", places, "ours") == site.ssh("ceph-1", places, "theirs") != ""
