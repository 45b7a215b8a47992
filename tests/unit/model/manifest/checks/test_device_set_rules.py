"""Device sets and claim templates are refused if no daemon could run with them."""

import pytest

from orchestrator.model.manifest.mistakes.problems import SpecError
from tests.fakes import facts

BLOCK = {"volumeMode": "Block", "resources": {"requests": {"storage": "1Gi"}}}


def refused(**spec):
    """Return the paths of the fields that are refused."""
    try:
        facts.spec(**spec)
    except SpecError as error:
        return [line.split(": ")[1] for line in str(error).splitlines()]
    return []


def template(name="data", annotations=None, **spec):
    """Return a valid claim template for a block volume, with these spec fields replaced."""
    return {"metadata": {"name": name, "annotations": annotations or {}}, "spec": {**BLOCK, **spec}}


@pytest.mark.parametrize(
    ("given", "fields"),
    [
        ({}, []),
        ({"volumeClaimTemplates": [template("any")]}, []),
        ({"volumeClaimTemplates": [template(), template("metadata"), template("wal")]}, []),
        ({"name": "Set_1"}, ["name"]),
        ({"name": "s" * 42}, ["name"]),
        ({"volumeClaimTemplates": []}, ["volumeClaimTemplates"]),
        ({"volumeClaimTemplates": [template("wal")]}, ["volumeClaimTemplates"]),
        ({"volumeClaimTemplates": [template(), template()]}, ["volumeClaimTemplates"]),
        ({"volumeClaimTemplates": [template(), template("db")]}, ["volumeClaimTemplates"]),
        ({"volumeClaimTemplates": [template(volumeMode="Filesystem")]}, ["volumeMode"]),
        ({"volumeClaimTemplates": [template(resources={})]}, ["storage"]),
        (
            {"volumeClaimTemplates": [template(annotations={"crushInitialWeight": "x"})]},
            ["crushInitialWeight"],
        ),
        ({"resources": {"limits": {"memory": "100Mi"}}}, ["memory"]),
    ],
)
def test_the_wrong_field_of_a_set_is_named(given, fields):
    device_set = {"name": "set1", "count": 1, "volumeClaimTemplates": [template()], **given}
    paths = refused(storage={"storageClassDeviceSets": [device_set]})
    assert [path.rpartition(".")[2] for path in paths] == fields


def test_a_mon_needs_a_filesystem():
    paths = refused(mon={"volumeClaimTemplate": template()})
    assert paths == ["spec.mon.volumeClaimTemplate.spec.volumeMode"]
