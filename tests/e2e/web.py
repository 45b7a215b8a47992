"""Sends requests from this machine to the web services of mgr modules, like a browser."""

import json
import re
import ssl
import time
import urllib.error
import urllib.request

from tests.e2e.site import Site
from tests.waiting import eventually

TIMEOUT_SECONDS = 180.0


def wait_for_response(url: str, data: dict[str, str] | None = None) -> str:
    """Wait until a service answers, and return the answer."""
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    headers = {"Accept": "application/vnd.ceph.api.v1.0+json", "Content-Type": "application/json"}
    request = urllib.request.Request(  # noqa: S310 - http and https of the lab
        url, json.dumps(data).encode() if data else None, headers if data else {}
    )
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while True:
        try:
            with urllib.request.urlopen(request, timeout=20, context=context) as response:  # noqa: S310
                return str(response.read().decode())
        except (OSError, urllib.error.URLError) as error:
            if time.monotonic() > deadline:
                raise AssertionError(f"{url}: {error}") from error
            time.sleep(1)


def wait_for_mgr_service_url(site: Site, name: str, pattern: str) -> str:
    """Wait until `ceph mgr services` has the right URL of a module, and return it."""
    return eventually(
        lambda: str(site.ceph("mgr", "services").get(name, "")),
        TIMEOUT_SECONDS,
        until=lambda url: re.fullmatch(pattern, url),
        describe=lambda url: f"{name} is at {url or 'no place'}",
        pause=1,
    )
