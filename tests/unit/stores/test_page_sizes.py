"""The operator's lists come in pages of a limited number of bytes.

The first page has 64 objects. The limit then grows by a factor of at most 8, up to 500. It is
divided by 8 after a page that was too large or timed out (504).
"""

import json
from types import SimpleNamespace

import pytest
from kubernetes.client.exceptions import ApiException

from orchestrator.stores.kubernetes import pages

SMALL, LARGE = "a" * 2_000, "a" * 1_500_000


class Server:
    """Answers with the given texts. `errors` has the HTTP status for the n-th request."""

    def __init__(self, texts, errors=()):
        self.texts, self.errors, self.sizes = texts, dict(errors), []

    def ask(self, limit, _continue):
        """Answer one list request like urllib3, and note its limit in `sizes`."""
        self.sizes.append(limit)
        if status := self.errors.get(len(self.sizes)):
            raise ApiException(status=status)
        begin = int(_continue or 0)
        more = {"continue": str(begin + limit)} if begin + limit < len(self.texts) else {}

        def stream(**_):
            yield b'{"items": [null'
            for number, text in list(enumerate(self.texts))[begin : begin + limit]:
                yield f', {{"number": {number}, "text": "{text}"}}'.encode()
            yield f'], "metadata": {json.dumps({"resourceVersion": "7", **more})}}}'.encode()

        return SimpleNamespace(stream=stream, close=list, release_conn=list)

    def read(self):
        """Read the whole list, check that it is complete, and return each request's limit."""
        items, version = pages.read_list(self.ask, lambda raw: {"number": raw["number"]})
        assert (items, version) == ([{"number": n} for n in range(len(self.texts))], "7")
        return self.sizes


def test_a_thousand_small_objects_take_three_requests():
    assert Server([SMALL] * 1000).read() == [64, 500, 500]


def test_no_page_is_decoded_that_has_too_many_bytes(monkeypatch):
    lengths = []
    monkeypatch.setattr(
        pages.answers, "decode", lambda data: lengths.append(len(data)) or json.loads(data)
    )
    assert Server([SMALL] * 64 + [LARGE] * 6 + [SMALL] * 600).read()[:5] == [64, 500, 62, 7, 1]
    assert max(lengths) <= pages.MOST_BYTES


def test_a_large_page_that_takes_the_server_too_long_is_made_smaller():
    assert Server([SMALL] * 100, {2: 504}).read() == [64, 500, 62]
    assert Server([SMALL], {1: 504, 2: 504}).read() == [64, 8, 1]


def test_an_expired_list_begins_again_in_pages():
    assert Server([SMALL] * 100, {2: 410}).read() == [64, 500, 64, 500]


def test_an_error_for_a_small_page_is_raised():
    with pytest.raises(ApiException, match="500"):
        Server([SMALL], {1: 500}).read()
