"""A web server that receives the events of buckets, and the manifests that send them there."""

import copy
import json
from typing import Any

from tests import guides

PORT = 8099
RECEIVER_SCRIPT = f"""
import http.server, json
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        for record in body["Records"]:
            print(json.dumps(dict(record, login=self.headers["Authorization"])), flush=True)
        self.send_response(200)
        self.end_headers()
    def log_message(self, *words):
        pass
server = http.server.HTTPServer(("", {PORT}), Handler)
print("listening", flush=True)
server.serve_forever()
"""
"""A web server that prints each event before it answers the request."""

# Two passwords: one stands in the URI of a topic, the other in a Secret.
PASSWORD_IN_URI, PASSWORD_IN_SECRET = "pass-in-the-uri", "pass-in-a-secret"
LOGIN = {"user": "producer", "password": PASSWORD_IN_SECRET}


def guide_manifests(address: str) -> dict[str, Any]:
    """Return the manifests of the guide by name, with the test's server as their endpoint."""
    store, storage_class = guides.manifests_in_page("buckets.md")[:2]
    manifests = (store, storage_class, *guides.manifests_in_page("notifications.md"))
    by_name = {manifest["metadata"]["name"]: manifest for manifest in manifests}
    by_name["hook"]["spec"]["endpoint"]["http"]["uri"] = (
        f"http://hook:{PASSWORD_IN_URI}@{address}:{PORT}"
    )
    by_name["stream"]["spec"]["endpoint"]["kafka"]["uri"] = f"kafka://{address}:{PORT}"
    return by_name | {"uploads": with_notifications(by_name["uploads"], "changes", "pictures")}


def with_notifications(claim: dict[str, Any], *names: str) -> dict[str, Any]:
    """Return a copy of the claim whose labels subscribe it to exactly these notifications."""
    changed = copy.deepcopy(claim)
    changed["metadata"]["labels"] = {f"bucket-notification-{name}": name for name in names}
    return changed


def parse_events(output: str) -> list[dict[str, Any]]:
    """Return the events in the output of `RECEIVER_SCRIPT`."""
    return [json.loads(line) for line in output.splitlines() if line.startswith("{")]


def keys_by_notification(output: str) -> dict[str, list[str]]:
    """Return the object keys of the received events, by the id of their notification."""
    object_keys: dict[str, list[str]] = {}
    for event in parse_events(output):
        object_keys.setdefault(event["s3"]["configurationId"], []).append(
            event["s3"]["object"]["key"]
        )
    return object_keys
