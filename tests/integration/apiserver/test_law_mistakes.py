"""The laws in Kubernetes take an error of the API server for a refusal only if it is theirs.

The laws (tests/laws) are checks that every kind must pass. Each of `ROWS` has a valid `manifest` of
one kind, and `mistakes`: edits of its `spec` that must be refused. `only` limits a row or a mistake
to one platform. `names_mistake` returns whether an error of the API server is only about fields
that the mistake edits.
"""

import pytest
import yaml

from lab.kubernetes import demo, kubectl
from lab.proc import LabError
from tests import guides
from tests.laws.cases import InvalidEdit, merge_patched
from tests.laws.kubernetes import names_mistake
from tests.laws.rows import ROWS


@pytest.fixture
def error_of(site, control_plane):
    """Return a function that creates an edited manifest in a dry run, and returns the error."""

    def dry_run(manifest, spec):
        is_cluster = manifest["kind"] == "CephCluster"
        base = yaml.safe_load(demo.EXAMPLE.read_text()) if is_cluster else manifest
        edited = merge_patched(base, {"metadata": {"namespace": site.namespace}, "spec": spec})
        text = yaml.safe_dump(edited if is_cluster else guides.with_single_copies(edited))
        try:
            kubectl.run(control_plane.kubeconfig, "create", "--dry-run=server", "-f-", stdin=text)
        except LabError as error:
            return str(error)
        return ""

    return dry_run


def test_each_mistake_that_the_server_refuses_is_named_by_its_field(error_of):
    misnamed = []
    for row in ROWS:
        for mistake in row.mistakes.values():
            if "hosts" in {row.only, mistake.only}:
                continue
            error = error_of(row.manifest, mistake.spec)
            if error and not names_mistake(error, mistake):
                misnamed.append(error)
    assert misnamed == []


def test_an_error_in_another_field_is_no_refusal(error_of):
    pool_manifests = [row.manifest for row in ROWS if row.kind == "CephBlockPool"]
    (pool,) = pool_manifests
    error = error_of(pool, {"failureDomain": 7})
    assert names_mistake(error, InvalidEdit(spec={"failureDomain": 7}, says=""))
    assert not names_mistake(error, InvalidEdit(spec={"replicated": {"size": 9}}, says=""))
