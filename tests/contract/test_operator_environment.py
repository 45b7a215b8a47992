"""Only known settings pass from the operator's ConfigMap into its environment."""

import re

from orchestrator.model.operator_settings import IN_CONFIG_MAP
from tests.contract.paths import ROOT
from tests.contract.test_chart import OPERATOR, operator_pod_spec, plain_deploy_objects


def test_the_deployment_takes_the_known_keys_and_no_other():
    (container,) = plain_deploy_objects()[OPERATOR]["spec"]["template"]["spec"]["containers"]
    sources = {
        variable["name"]: variable["valueFrom"]["configMapKeyRef"]
        for variable in container["env"]
        if "configMapKeyRef" in variable.get("valueFrom", {})
    }
    assert "envFrom" not in container
    assert sources == {
        name: {"name": "rook-ceph-operator-config", "key": name, "optional": True}
        for name in IN_CONFIG_MAP
    }


def test_each_documented_setting_passes():
    page = (ROOT / "docs" / "reference" / "operator.md").read_text().partition("## Settings")[2]
    page += (ROOT / "docs" / "backups.md").read_text()
    assert set(re.findall(r"`((?:ROOK|CEPH_ORCHESTRATOR)_[A-Z_]+)", page)) == set(IN_CONFIG_MAP)


def test_the_chart_writes_other_variables_into_the_deployment():
    (container,) = operator_pod_spec({"config": {"HTTPS_PROXY": "http://proxy:3128"}})["containers"]
    assert container["env"][-1] == {"name": "HTTPS_PROXY", "value": "http://proxy:3128"}
