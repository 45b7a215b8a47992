"""A simulated API server for the Kubernetes client of the modules."""

import copy
import json
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)

Object = dict[str, Any]
NOT_FOUND, CONFLICT, EXISTS, EXPIRED = 404, 409, 409, 410


class Refusal(Exception):  # noqa: N818 - what the client's own are called
    def __init__(self, status: int) -> None:
        super().__init__(f"status {status}")
        self.status = status


@dataclass(frozen=True)
class Question:
    """One request: its verb, kind, name and other arguments."""

    verb: str
    kind: str
    name: str = ""
    given: dict[str, Any] = field(default_factory=dict)


class Server:
    """A fake API server that stores objects by kind and name.

    `questions` lists all requests in order. If `expired` is set, the server refuses the
    next page of a list.
    """

    def __init__(self, objects: Iterable[Object] = ()) -> None:
        self.objects: dict[tuple[str, str], Object] = {}
        self.questions: list[Question] = []
        self.resources = SimpleNamespace(get=self._resource, search=self._search)
        self.expired = False
        self.served: frozenset[str] = frozenset()
        self._version = 0
        for body in objects:
            self.put(body)

    def put(self, body: Object) -> Object:
        """Store an object with a new, unique resourceVersion, as a real API server does."""
        self._version += 1
        kept = copy.deepcopy(body)
        kept["metadata"] |= {"resourceVersion": str(self._version)}
        kept["metadata"].setdefault("uid", f"uid-{self._version}")
        self.objects[body["kind"], body["metadata"]["name"]] = kept
        return kept

    def find(self, kind: str, name: str) -> Object:
        return self.objects[kind, name]

    def writes(self) -> list[tuple[str, str, str]]:
        """Return the verb, kind and name of each request that writes."""
        verbs = ("create", "replace", "delete")
        return [
            (asked.verb, asked.kind, asked.name) for asked in self.questions if asked.verb in verbs
        ]

    def request(self, verb: str, path: str, **given: Any) -> SimpleNamespace:
        """List the custom resources of a kind. The kind must be in `served`."""
        self.questions.append(Question(verb, path, given=given))
        plural = path.rpartition("/")[2]
        kinds = [kind for kind in self.served if f"{kind.lower()}s" == plural]
        if not kinds:
            raise Refusal(NOT_FOUND)
        items = [body for (kind, _name), body in self.objects.items() if kind == kinds[0]]
        return SimpleNamespace(data=json.dumps({"items": items}))

    @staticmethod
    def _search(group: str, kind: str) -> list[SimpleNamespace]:
        del kind
        return [SimpleNamespace(group_version=f"{group}/v1")]

    def _resource(self, *, kind: str, **_place: str) -> "Resource":
        return Resource(self, kind)


@dataclass(frozen=True)
class Resource:
    """A fake of the dynamic Kubernetes client's resource for one kind."""

    server: Server
    kind: str

    def get(self, name: str = "", **given: Any) -> Any:
        """Return one object, or without `name` a page of the list. Continue tokens are indexes."""
        if name:
            return _answer(self._held(Question("get", self.kind, name, given)))
        self.server.questions.append(Question("list", self.kind, given=given))
        items = list(self._matching(given.get("label_selector", "")))
        if given.get("field_selector"):
            field, _equals, value = given["field_selector"].partition("=")
            items = [item for item in items if item.get(field) == value]
        start = int(given.get("_continue") or 0)
        if start and self.server.expired:
            raise Refusal(EXPIRED)
        end = start + (given.get("limit") or len(items) or 1)
        more = str(end) if end < len(items) else None
        page = {"metadata": {"continue": more}, "items": items[start:end]}
        is_raw = given.get("serialize") is False
        return SimpleNamespace(data=json.dumps(page)) if is_raw else _answer(page)

    def create(self, body: Object, **given: Any) -> Any:
        name = body["metadata"]["name"]
        self.server.questions.append(Question("create", self.kind, name, given))
        if (self.kind, name) in self.server.objects:
            raise Refusal(EXISTS)
        return _answer(self.server.put(body))

    def replace(self, body: Object, name: str, **given: Any) -> Any:
        stored = self._held(Question("replace", self.kind, name, given))
        version = body["metadata"].get("resourceVersion")
        if version and version != stored["metadata"]["resourceVersion"]:
            raise Refusal(CONFLICT)
        return _answer(self.server.put(body))

    def delete(self, name: str, **given: Any) -> None:
        self._held(Question("delete", self.kind, name, given))
        del self.server.objects[self.kind, name]

    def _held(self, question: Question) -> Object:
        """Log the request, and return the stored object that it names, or refuse with 404."""
        self.server.questions.append(question)
        if (self.kind, question.name) not in self.server.objects:
            raise Refusal(NOT_FOUND)
        return self.server.objects[self.kind, question.name]

    def _matching(self, selector: str) -> Iterator[Object]:
        """Yield the objects that match a label selector. One with `in (...)` matches all."""
        tests = [
            _test(requirement)
            for requirement in selector.split(",")
            if requirement and "(" not in selector
        ]
        for (kind, _name), body in sorted(self.server.objects.items()):
            labels = body["metadata"].get("labels") or {}
            if kind == self.kind and all(test(labels) for test in tests):
                yield body


def _test(requirement: str) -> Callable[[dict[str, str]], bool]:
    """Return a predicate on labels for `key=value`, or for `key` alone."""
    key, equals, value = requirement.partition("=")
    return lambda labels: labels.get(key) == value if equals else key in labels


def _answer(body: Object) -> SimpleNamespace:
    """Wrap a body as the dynamic client does. Its `to_dict` returns a copy."""
    text = json.dumps(body)
    return SimpleNamespace(to_dict=lambda: json.loads(text))


def connect(monkeypatch: pytest.MonkeyPatch, *objects: Object) -> Server:
    """Make the modules use a fake API server that has these objects. Return the server."""
    server = Server(objects)
    monkeypatch.setattr(kubernetes_api, "_client", lambda: server)
    return server
