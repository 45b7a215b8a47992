"""The status says what an upgrade or a key rotation waits for, and what lets it go on."""

from unittest import mock

import pytest

from orchestrator.cli import approve
from orchestrator.cli.common import kubernetes
from orchestrator.model import terms
from orchestrator.model.crd.status import Overview
from orchestrator.reconcile import one_round
from orchestrator.stores.kubernetes import children, connection
from tests.simulation import lives
from tests.simulation.with_terms import WithTerms, WithTermsOnNodes

HALF_UPGRADED = "limit:3 upgrade run limit"


@pytest.fixture(params=[WithTerms, WithTermsOnNodes])
def life(request):
    with mock.patch.object(lives.maps, "CrushMap", lives.Crush):
        yield request.param(4, 1, 3, gently=False)


def status_after(life, events):
    life.play(lives.parse_events(events))
    dependencies = life.dependencies()
    return dependencies.statuses.get(life.workstation().cluster.key)


@pytest.mark.parametrize("edit", [HALF_UPGRADED, "rotate_keys"])
def test_an_operation_that_needs_approval_names_that_command(life, edit):
    (operation,) = status_after(life, f"{edit} require_approval run")["overview"]["operations"]

    (plan_id,) = life.waiting_plans()
    assert operation["progress"].endswith("it waits for approval")
    assert operation["resume"] == f"orchestrator approve {plan_id}"


@pytest.mark.parametrize(
    ("events", "why"),
    [
        (f"{HALF_UPGRADED} close_hours run", "the restart hours"),
        ("close_hours rotate_keys run", "the restart hours"),
        ("require_approval close_hours rotate_keys run approve run", "the restart hours"),
        ("limit:3 upgrade run", "widen or remove the annotation"),
    ],
)
def test_a_run_is_not_advised_if_it_would_not_go_on(life, events, why):
    (operation,) = status_after(life, events)["overview"]["operations"]

    assert why in operation["progress"]
    assert operation["resume"] == ""


def test_a_plan_can_be_approved_while_the_message_is_that_of_a_step(life, monkeypatch):
    status_after(life, "require_approval edit_osds run")
    life.spec["cephConfig"] = {"global": {"mon_max_pg_per_osd": "400"}}  # it needs no approval
    (plan_id,) = life.waiting_plans()
    dependencies, key = life.dependencies(), life.workstation().cluster.key
    one_round.refresh_status(key, dependencies)
    status = dependencies.statuses.get(key)
    assert plan_id not in status["message"]
    # The API server drops a field that the CRD lacks.
    assert status["overview"].keys() <= Overview.model_json_schema()["properties"].keys()
    annotate = mock.Mock()
    monkeypatch.setattr(kubernetes, "status", lambda _: (key, status))
    monkeypatch.setattr(kubernetes, "stored_cluster", lambda _: {"metadata": {}})
    monkeypatch.setattr(kubernetes, "annotate", annotate)
    monkeypatch.setattr(connection, "connect", lambda _: None)
    monkeypatch.setattr(children, "status_messages", lambda *_: ())
    target = mock.Mock()

    assert plan_id in approve._in_kubernetes(target, plan_id)
    annotate.assert_called_once_with(target, terms.APPROVED_PLAN, plan_id)
    assert terms.WAITING_PLANS not in status_after(life, "approve run")["overview"]
