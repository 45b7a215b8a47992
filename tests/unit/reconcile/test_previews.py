"""The preview of a request, such as `host return`, asks what a run would ask."""

from unittest import mock

from orchestrator.model.outcome import Outcome
from orchestrator.model.plan import Plan
from orchestrator.reconcile import one_round
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster


def test_a_preview_asks_the_repositories_before_it_calls_a_package_missing(monkeypatch):
    def plan(_objects, state, _memory):
        has_asked = state.hosts["store-a"].packages.offers is not None
        return Plan(package_queries={} if has_asked else {"store-a": mock.Mock()})

    monkeypatch.setattr(one_round.planner, "plan", plan)
    monkeypatch.setattr(one_round.variables, "for_package_queries", dict)
    dependencies = mock.Mock(review=lambda plan: plan, children=lambda _: ())
    dependencies.ansible.apply.return_value = Outcome(ok=True, run="1", playbook="packages.yml")

    preview = one_round.plan_for_predicted_facts(
        make_ceph_cluster(), dependencies, facts.healthy_cluster()
    )

    assert not preview.package_queries
    assert dependencies.ansible.apply.call_args.kwargs == {"check": True}
