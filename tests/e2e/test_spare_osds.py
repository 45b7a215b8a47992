"""Tests the check of whether Ceph still needs an OSD that is down and out.

The fixture `site` is a lab of three hosts, and `initial_run` creates the cluster on them.
"""

import json
import os
from typing import Any

import pytest

from tests.e2e.site import ROOT, VENV_BIN, Site, assert_succeeded, run_command
from tests.waiting import eventually

pytestmark = [pytest.mark.usefixtures("initial_run"), pytest.mark.long]


def spare_osds(site: Site) -> list[int] | None:
    """Return the OSDs that Ceph doesn't need any more. None if Ceph can't say yet."""
    module = ["-m", "ceph_orchestrator.ceph.ceph_host_info", "--become"]
    environment = {
        **os.environ,
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
    }
    command = [
        str(VENV_BIN / "ansible"),
        "-i",
        str(site.inventory),
        "ceph-1:ceph-2:ceph-3",
        *module,
    ]
    text = assert_succeeded(run_command(command, env=environment, cwd=ROOT))
    clusters: list[dict[str, Any]] = []
    decoder = json.JSONDecoder()
    # Ansible prints an arrow and the JSON result for each host. Only one reports Ceph's state.
    for part in text.split(" => ")[1:]:
        cluster = decoder.raw_decode(part)[0]["cluster"]
        clusters += [cluster] if cluster else []
    (cluster,) = clusters
    assert cluster["errors"] == []
    osd_ids: list[int] | None = cluster["safe_to_destroy"]
    return osd_ids


def wait_until_spare(site: Site, expected: list[int], seconds: float = 240.0) -> None:
    """Wait until Ceph has noticed that the data is on other OSDs."""
    eventually(
        lambda: spare_osds(site), seconds, until=lambda osd_ids: osd_ids == expected, pause=2
    )


def test_an_osd_is_spare_once_its_data_is_on_others(site: Site) -> None:
    assert spare_osds(site) == []
    site.ssh("ceph-1", "ceph osd pool create spare 8 8 && ceph osd pool set spare size 2")
    host = site.ceph("osd", "find", "0")["crush_location"]["host"]
    site.ssh(host, "systemctl stop ceph-osd@0")
    site.ssh("ceph-1", "ceph osd down 0")
    assert spare_osds(site) == []  # it is in: its data may still be needed
    site.ssh("ceph-1", "ceph osd out 0")
    wait_until_spare(site, [0])
    site.ssh(host, "systemctl start ceph-osd@0")
    site.ssh("ceph-1", "ceph osd in 0")
    wait_until_spare(site, [])
    site.ssh("ceph-1", "ceph osd pool delete spare spare --yes-i-really-really-mean-it")
    site.wait_until_healthy()
