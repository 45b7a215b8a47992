"""Reconcile passes run in parallel, but only one at a time for each cluster.

An exception in a pass never stops the worker.
"""

import threading
from types import SimpleNamespace

import pytest

from orchestrator.controller.next_pass import Ending, PassResult
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.queue import Backoff, WorkQueue
from orchestrator.controller.tokens import CanceledError, Cancellation
from orchestrator.controller.worker import PassLocks, Worker
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError
from tests.waiting import eventually

A, B = ClusterKey("ns", "a"), ClusterKey("ns", "b")
SECONDS = 20


def make_worker(make_pass, **more):
    managed_clusters = {
        key: SimpleNamespace(key=key, cancellation=Cancellation()) for key in (A, B)
    }
    return Worker(
        queue=WorkQueue(),
        run_pass=make_pass,
        metrics=Metrics(),
        **{
            "managed_cluster_of": managed_clusters.get,
            "backoff": Backoff(first=0.01, ceiling=0.02),
            **more,
        },
    )


def at_work(make_pass, *keys):
    """Start a worker, add the given keys to its queue, and return the worker."""
    worker = make_worker(make_pass)
    worker.start()
    for key in keys:
        worker.queue.add(key)
    return worker


def pass_counts_by_result(worker, key):
    """Return from the metrics how often the cluster's passes ended with each result."""
    samples = next(iter(worker.metrics.passes.collect())).samples
    return {
        sample.labels["result"]: sample.value
        for sample in samples
        if sample.name.endswith("_total") and sample.labels["name"] == key.name
    }


def test_a_pass_that_hangs_holds_up_no_other():
    go_on, b_passed = threading.Event(), threading.Event()

    def make(managed, token):
        (b_passed.set if managed.key == B else lambda: go_on.wait(SECONDS))()
        return PassResult(ending=Ending.CONVERGED)

    worker = at_work(make, A, B)

    assert b_passed.wait(SECONDS)
    go_on.set()
    assert worker.stop()
    assert pass_counts_by_result(worker, A) == {"converged": 1.0}


@pytest.mark.parametrize(
    ("error", "ending"),
    [
        (CanceledError("edited"), "canceled"),
        (StoreError("the API server is away"), "error"),
        (ZeroDivisionError("a bug"), "error"),
    ],
)
def test_whatever_a_pass_raises_the_worker_goes_on(error, ending):
    second = threading.Event()

    def make(managed, token):
        if managed.key == A and not second.is_set():
            raise error
        second.set()
        return PassResult(ending=Ending.CONVERGED)

    worker = at_work(make, A, B)

    assert second.wait(SECONDS)
    assert worker.alive
    assert worker.stop()
    assert pass_counts_by_result(worker, A)[ending] >= 1.0


def test_a_failed_pass_is_tried_again_and_a_cancelled_one_is_not():
    passed_keys = []
    done = threading.Event()

    def make(managed, token):
        passed_keys.append(managed.key)
        if managed.key == B:
            raise CanceledError("edited")
        if len([key for key in passed_keys if key == A]) < 3:
            return PassResult(ending=Ending.FAILED, backoff=True)
        done.set()
        return PassResult(ending=Ending.CONVERGED)

    worker = at_work(make, B, A)

    assert done.wait(SECONDS)
    assert worker.stop()
    assert (passed_keys.count(A), passed_keys.count(B)) == (3, 1)


def test_two_managers_of_one_process_never_work_on_one_cluster_at_once():
    pass_locks = PassLocks()
    began, go_on, passes = threading.Event(), threading.Event(), []

    def old(managed, token):
        began.set()
        go_on.wait(SECONDS)
        passes.append("old")
        return PassResult(ending=Ending.CONVERGED)

    def new(managed, token):
        passes.append("new")
        return PassResult(ending=Ending.CONVERGED)

    first, second = make_worker(old, pass_locks=pass_locks), make_worker(new, pass_locks=pass_locks)
    first.start()
    second.start()
    first.queue.add(A)
    assert began.wait(SECONDS)
    second.queue.add(A)
    assert eventually(lambda: pass_counts_by_result(second, A), SECONDS) == {"blocked": 1.0}
    go_on.set()
    assert first.stop()
    both = {"blocked": 1.0, "converged": 1.0}
    eventually(
        lambda: pass_counts_by_result(second, A), SECONDS, until=lambda counts: counts == both
    )
    assert second.stop()

    assert passes == ["old", "new"]


def test_a_key_without_a_cluster_is_gone():
    key = ClusterKey("ns", "gone")
    worker = at_work(None, key)

    assert eventually(lambda: pass_counts_by_result(worker, key), SECONDS) == {"gone": 1.0}
    assert worker.stop()


def test_a_cluster_deleted_during_a_pass_leaves_no_metric():
    """No metric may remain if a cluster is deleted during a reconcile pass.

    This happens when somebody removes the finalizers by hand. Then `forget` is called
    before the pass has ended.
    """
    managed_clusters = {A: SimpleNamespace(key=A, cancellation=Cancellation())}

    def make(managed, token):
        managed_clusters.clear()
        worker.metrics.forget(A)
        raise CanceledError("the CephCluster is gone")

    worker = make_worker(make, managed_cluster_of=managed_clusters.get)
    worker.start()
    worker.queue.add(A)

    assert eventually(lambda: pass_counts_by_result(worker, A), SECONDS) == {"canceled": 1.0}
    assert worker.stop()
    assert b"cluster_up_to_date{" not in worker.metrics.text()


def test_a_stop_that_comes_too_early_for_a_pass_says_so():
    """`stop` returns False if a pass is still running when its timeout ends."""
    go_on = threading.Event()
    began = threading.Event()

    def make(managed, token):
        began.set()
        go_on.wait(SECONDS)
        return PassResult(ending=Ending.CONVERGED)

    worker = at_work(make, A)
    assert began.wait(SECONDS)

    assert not worker.stop(0.01)
    go_on.set()
    assert worker.stop()
