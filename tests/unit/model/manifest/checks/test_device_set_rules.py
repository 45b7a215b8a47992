"""Device sets and claim templates are refused if no daemon could run with them."""

import pytest

from orchestrator.model.manifest.mistakes.problems import SpecError
from tests.fakes import facts

BLOCK = {"volumeMode": "Block", "resources": {"requests": {"storage": "1Gi"}}}


def refused_paths(**spec):
    """Return the paths of the fields that are refused."""
    try:
        facts.make_spec(**spec)
    except SpecError as error:
        return [line.split(": ")[1] for line in str(error).splitlines()]
    return []


def claim_template(name="data", annotations=None, **spec):
    """Return a valid claim template for a block volume, with these spec fields replaced."""
    return {"metadata": {"name": name, "annotations": annotations or {}}, "spec": {**BLOCK, **spec}}


@pytest.mark.parametrize(
    ("given", "fields"),
    [
        ({}, []),
        ({"volumeClaimTemplates": [claim_template("any")]}, []),
        (
            {
                "volumeClaimTemplates": [
                    claim_template(),
                    claim_template("metadata"),
                    claim_template("wal"),
                ]
            },
            [],
        ),
        ({"name": "Set_1"}, ["name"]),
        ({"name": "s" * 42}, ["name"]),
        ({"volumeClaimTemplates": []}, ["volumeClaimTemplates"]),
        ({"volumeClaimTemplates": [claim_template("wal")]}, ["volumeClaimTemplates"]),
        ({"volumeClaimTemplates": [claim_template(), claim_template()]}, ["volumeClaimTemplates"]),
        (
            {"volumeClaimTemplates": [claim_template(), claim_template("db")]},
            ["volumeClaimTemplates"],
        ),
        ({"volumeClaimTemplates": [claim_template(volumeMode="Filesystem")]}, ["volumeMode"]),
        ({"volumeClaimTemplates": [claim_template(resources={})]}, ["storage"]),
        (
            {"volumeClaimTemplates": [claim_template(annotations={"crushInitialWeight": "x"})]},
            ["crushInitialWeight"],
        ),
        ({"resources": {"limits": {"memory": "100Mi"}}}, ["memory"]),
    ],
)
def test_the_wrong_field_of_a_set_is_named(given, fields):
    device_set = {"name": "set1", "count": 1, "volumeClaimTemplates": [claim_template()], **given}
    paths = refused_paths(storage={"storageClassDeviceSets": [device_set]})
    assert [path.rpartition(".")[2] for path in paths] == fields


def test_a_mon_needs_a_filesystem():
    paths = refused_paths(mon={"volumeClaimTemplate": claim_template()})
    assert paths == ["spec.mon.volumeClaimTemplate.spec.volumeMode"]
