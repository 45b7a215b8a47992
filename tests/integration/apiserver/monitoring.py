"""Adds the kinds ServiceMonitor and PrometheusRule to an API server, with the fields that we use.

The field names are from the documentation of the Prometheus operator. The server drops fields that
aren't defined, so a test notices a wrong name.
"""

import copy
from pathlib import Path
from typing import Any

from orchestrator.stores.kubernetes.connection import Kind, connect
from tests.integration.apiserver.site import CRD, made
from tests.waiting import eventually

SERVICE_MONITOR = Kind("monitoring.coreos.com/v1", "ServiceMonitor")

STRING = {"type": "string"}
STRINGS = {"type": "object", "additionalProperties": STRING}


def fields(**properties: Any) -> dict[str, Any]:
    """Return the OpenAPI schema of an object with these properties."""
    return {"type": "object", "properties": properties}


DURATION = {"type": "string", "pattern": "^([0-9]+(ms|s|m|h|d|w|y))+$"}
RELABELING = fields(
    targetLabel=STRING,
    replacement=STRING,
    action=STRING,
    regex=STRING,
    sourceLabels={"type": "array", "items": STRING},
)
ENDPOINT = fields(
    port=STRING,
    path=STRING,
    interval=DURATION,
    honorLabels={"type": "boolean"},
    relabelings={"type": "array", "items": RELABELING},
    metricRelabelings={"type": "array", "items": RELABELING},
)
SPEC = fields(
    namespaceSelector=fields(matchNames={"type": "array", "items": STRING}),
    selector=fields(matchLabels=STRINGS),
    endpoints={"type": "array", "items": ENDPOINT},
)
DEFINITION = {
    "apiVersion": CRD.api_version,
    "kind": CRD.name,
    "metadata": {"name": "servicemonitors.monitoring.coreos.com"},
    "spec": {
        "group": "monitoring.coreos.com",
        "scope": "Namespaced",
        "names": {
            "kind": "ServiceMonitor",
            "listKind": "ServiceMonitorList",
            "plural": "servicemonitors",
            "singular": "servicemonitor",
        },
        "versions": [
            {
                "name": "v1",
                "served": True,
                "storage": True,
                "schema": {
                    "openAPIV3Schema": {
                        "type": "object",
                        "required": ["spec"],
                        "properties": {"spec": {**SPEC, "required": ["endpoints", "selector"]}},
                    }
                },
            }
        ],
    },
}


def serve(kubeconfig: Path) -> None:
    """Create the ServiceMonitor CRD, and wait until the API server serves it."""
    connection = connect(kubeconfig)
    made(connection, CRD, DEFINITION)
    eventually(lambda: SERVICE_MONITOR in connection.served(SERVICE_MONITOR.api_version))


RULE = fields(alert=STRING, record=STRING, expr=STRING, labels=STRINGS, annotations=STRINGS)
RULE["properties"]["for"] = DURATION
GROUP = fields(name=STRING, rules={"type": "array", "items": RULE})
RULE_DEFINITION = copy.deepcopy(DEFINITION)
RULE_DEFINITION["metadata"]["name"] = "prometheusrules.monitoring.coreos.com"
RULE_DEFINITION["spec"]["names"] = {"kind": "PrometheusRule", "plural": "prometheusrules"}
RULE_DEFINITION["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = fields(
    groups={"type": "array", "items": GROUP}
)
