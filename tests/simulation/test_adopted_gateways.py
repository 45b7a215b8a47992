"""The status and `host maintenance` count an adopted RGW as a spare of the added ones."""

import json
import re
from contextlib import suppress
from dataclasses import replace
from functools import partial
from unittest import mock

import click
import pytest

from orchestrator.cli.maintenance import decommissioning
from orchestrator.model import adoption
from orchestrator.planning.decommissioning import host_requests
from orchestrator.reconcile import one_round
from tests.simulation.lives import Crush, maps
from tests.simulation.with_clients import SimulationWithClients


class WithAdoptedGateway(SimulationWithClients):
    """Of the store's two RGWs, the one on `host` has the id that another tool gave it."""

    adopted_id = ""

    def adopt_as(self, id_pattern):
        machine, unit = next(iter(self.ceph.units("rgw")))
        self.host, self.adopted_id = machine.name, id_pattern.format(host=machine.name)
        old, new = f"rgw.{unit.id}", f"rgw.{self.adopted_id}"
        machine.units[new] = replace(machine.units.pop(old), id=self.adopted_id)
        self.ceph.users ^= {f"client.{old}", f"client.{new}"}
        for by_name in (self.ceph.started, self.ceph.entries):
            by_name[new] = by_name.pop(old)

    def _manifest(self):
        documents = [json.loads(text) for text in super()._manifest().split("\n---\n")]
        for document in documents:
            if document["kind"] == "CephObjectStore" and self.adopted_id:
                document["metadata"]["annotations"] = {adoption.DAEMONS: self.adopted_id}
        return "\n---\n".join(map(json.dumps, documents))


@pytest.fixture
def life(monkeypatch):
    monkeypatch.setattr(maps, "CrushMap", Crush)
    life = WithAdoptedGateway(3, 1, 3, gently=False)
    life.adopt_as("{host}.rgw0")
    monkeypatch.setattr(
        decommissioning.workstations, "build_workstation", lambda *_: life.workstation()
    )
    return life


def overview_of(life):
    dependencies = life.dependencies()
    one_round.refresh_status(dependencies.specs.cluster.key, dependencies)
    return dependencies.statuses.status["overview"]


def test_its_host_is_said_to_be_needed_only_for_nfs(life, capsys):
    """The NFS servers have no virtual IP, so each is needed by its own clients."""
    warning = overview_of(life)["survives"]["warning"]
    propose = partial(host_requests.maintenance, name=life.host)
    with click.Context(click.Command("host")), suppress(SystemExit):
        decommissioning.begin_maintenance(
            mock.Mock(output="plain", check=False), propose, life.host
        )
    (maintenance,) = overview_of(life)["operations"]

    texts = (warning, "".join(capsys.readouterr()), maintenance["progress"])
    named_types = [set(re.findall(r"\b(rgw|nfs)\.", text)) for text in texts]
    assert named_types == [{"nfs"}, {"nfs"}, {"nfs"}]
