"""Adds the kinds ServiceMonitor and PrometheusRule to an API server, with the fields that we use.

The field names are from the documentation of the Prometheus operator. The server drops fields that
aren't defined, so a test notices a wrong name.
"""

import copy
from pathlib import Path
from typing import Any

from orchestrator.stores.kubernetes.connection import Kind, connect
from tests.integration.apiserver.site import CRD, create_or_get
from tests.waiting import eventually

SERVICE_MONITOR = Kind("monitoring.coreos.com/v1", "ServiceMonitor")

STRING = {"type": "string"}
STRINGS = {"type": "object", "additionalProperties": STRING}


def object_schema(**properties: Any) -> dict[str, Any]:
    """Return the OpenAPI schema of an object with these properties."""
    return {"type": "object", "properties": properties}


DURATION = {"type": "string", "pattern": "^([0-9]+(ms|s|m|h|d|w|y))+$"}
RELABELING = object_schema(
    targetLabel=STRING,
    replacement=STRING,
    action=STRING,
    regex=STRING,
    sourceLabels={"type": "array", "items": STRING},
)
ENDPOINT = object_schema(
    port=STRING,
    path=STRING,
    interval=DURATION,
    honorLabels={"type": "boolean"},
    relabelings={"type": "array", "items": RELABELING},
    metricRelabelings={"type": "array", "items": RELABELING},
)
SPEC = object_schema(
    namespaceSelector=object_schema(matchNames={"type": "array", "items": STRING}),
    selector=object_schema(matchLabels=STRINGS),
    endpoints={"type": "array", "items": ENDPOINT},
)
SERVICE_MONITOR_CRD = {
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


def install_service_monitor_crd(kubeconfig: Path) -> None:
    """Create the ServiceMonitor CRD, and wait until the API server serves it."""
    connection = connect(kubeconfig)
    create_or_get(connection, CRD, SERVICE_MONITOR_CRD)
    eventually(lambda: SERVICE_MONITOR in connection.served(SERVICE_MONITOR.api_version))


RULE_SCHEMA = object_schema(
    alert=STRING, record=STRING, expr=STRING, labels=STRINGS, annotations=STRINGS
)
RULE_SCHEMA["properties"]["for"] = DURATION
GROUP = object_schema(name=STRING, rules={"type": "array", "items": RULE_SCHEMA})
PROMETHEUS_RULE_CRD = copy.deepcopy(SERVICE_MONITOR_CRD)
PROMETHEUS_RULE_CRD["metadata"]["name"] = "prometheusrules.monitoring.coreos.com"
PROMETHEUS_RULE_CRD["spec"]["names"] = {"kind": "PrometheusRule", "plural": "prometheusrules"}
PROMETHEUS_RULE_CRD["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = (
    object_schema(groups={"type": "array", "items": GROUP})
)
