"""Test how long lists are read in pages, from a server that returns two items per page."""

import pytest
from kubernetes.client.exceptions import ApiException

from orchestrator.shared import kube_requests

NAMES = ["a", "b", "c", "d", "e"]


class Server:
    """A fake API server that returns two items and a continue token per page.

    If `error` is set, a request with a continue token fails with that status.
    """

    def __init__(self, error=0):
        self.error, self.asked = error, []

    def list(self, limit=None, _continue=""):
        self.asked.append((limit, _continue))
        if _continue and self.error:
            raise ApiException(status=self.error, reason="The provided continue parameter is")
        begin = int(_continue or 0)
        end = begin + 2 if limit else len(NAMES)
        more = {"continue": str(end)} if end < len(NAMES) else {}
        return {"items": NAMES[begin:end], "metadata": {"resourceVersion": "7", **more}}


def test_all_pieces_make_one_list():
    server = Server()
    whole_list = kube_requests.read_all(server.list)
    assert whole_list == {"items": NAMES, "metadata": {"resourceVersion": "7"}}
    assert server.asked == [(500, ""), (500, "2"), (500, "4")]


def test_where_the_server_forgot_the_place_everything_is_asked_for_at_once():
    """After an expired continue token (410), the list is requested without a limit."""
    server = Server(error=410)
    assert kube_requests.read_all(server.list)["items"] == NAMES
    assert server.asked == [(500, ""), (500, "2"), (None, "")]


def test_other_errors_are_raised():
    with pytest.raises(ApiException, match="500"):
        kube_requests.read_all(Server(error=500).list)


def test_a_list_that_is_null_is_an_empty_one():
    assert kube_requests.read_all(lambda **_: {"items": None})["items"] == []
