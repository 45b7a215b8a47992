"""The operator's metrics of backups and of open operations."""

from unittest.mock import Mock

import pytest

from orchestrator.addons import alerts
from orchestrator.backups import destination
from orchestrator.controller.background.backups import Backups
from orchestrator.controller.process.metrics import Metrics
from orchestrator.model.names import ClusterKey

RECIPIENT = "age1wrewf4h2ex4s728ve2x9ll76676z79fgzpjf463g0y4zdu0cduesrk3rk3"
CLUSTER = {"metadata": {"namespace": "ns", "name": "c"}, "status": {"ceph": {"fsid": "1"}}}
BACKUPS_ENABLED = {destination.FOLDER: ".", destination.RECIPIENTS: RECIPIENT}


@pytest.mark.parametrize(
    ("environment", "answer", "value"),
    [
        ({}, {}, None),
        (BACKUPS_ENABLED, {"file": "new.age"}, 1),
        (BACKUPS_ENABLED, {"file": ""}, 1),
        (BACKUPS_ENABLED, OSError("disk full"), 0),
        ({destination.RECIPIENTS: RECIPIENT}, {}, 0),
    ],
)
def test_a_backup_is_reported_only_if_backups_are_on(environment, answer, value):
    """`answer` is the result of taking the backup. `value` is the metric, or None if absent."""
    metrics = Metrics()
    Backups(
        environment=environment,
        take_backup=Mock(side_effect=[answer]),
        write_event=Mock(),
        metrics=metrics,
    ).back_up_if_changed(CLUSTER)
    labels = CLUSTER["metadata"]
    assert metrics.registry.get_sample_value(alerts.BACKUP_SUCCEEDED, labels) == value


def test_progress_replaces_the_series_of_an_operation_in_its_own_cluster():
    metrics = Metrics()
    for namespace, progress in (("a", "moves"), ("b", "moves"), ("a", "empty")):
        operation = {"kind": "drain", "subject": "osd.1", "progress": progress}
        metrics.set_operations(ClusterKey(namespace, "c"), [operation])

    (family,) = metrics.operations.collect()

    series = {(sample.labels["namespace"], sample.labels["progress"]) for sample in family.samples}
    assert series == {("a", "empty"), ("b", "moves")}
