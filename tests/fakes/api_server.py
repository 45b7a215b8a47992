"""A simulated API server for the Kubernetes client of the modules."""

import copy
import json
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from http import HTTPStatus
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)

Object = dict[str, Any]
NOT_FOUND = 404
CONFLICT = 409
EXISTS = 409
EXPIRED = 410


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
        stored = copy.deepcopy(body)
        stored["metadata"] |= {"resourceVersion": str(self._version)}
        stored["metadata"].setdefault("uid", f"uid-{self._version}")
        self.objects[body["kind"], body["metadata"]["name"]] = stored
        return stored

    def find(self, kind: str, name: str) -> Object:
        return self.objects[kind, name]

    def writes(self) -> list[tuple[str, str, str]]:
        """Return the verb, kind and name of each request that writes."""
        verbs = ("create", "replace", "delete")
        return [
            (question.verb, question.kind, question.name)
            for question in self.questions
            if question.verb in verbs
        ]

    def request(self, verb: str, path: str, **arguments: Any) -> SimpleNamespace:
        """List the custom resources of a kind. The kind must be in `served`."""
        self.questions.append(Question(verb, path, given=arguments))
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

    def _resource(self, *, kind: str, **_other_filters: str) -> "Resource":
        return Resource(self, kind)


@dataclass(frozen=True)
class Resource:
    """A fake of the dynamic Kubernetes client's resource for one kind."""

    server: Server
    kind: str

    def get(self, name: str = "", **arguments: Any) -> Any:
        """Return one object, or without `name` a page of the list. Continue tokens are indexes."""
        if name:
            return _client_result(self._log_and_find(Question("get", self.kind, name, arguments)))
        self.server.questions.append(Question("list", self.kind, given=arguments))
        items = list(self._matching(arguments.get("label_selector", "")))
        if arguments.get("field_selector"):
            field_name, _equals, value = arguments["field_selector"].partition("=")
            items = [item for item in items if item.get(field_name) == value]
        start = int(arguments.get("_continue") or 0)
        if start and self.server.expired:
            raise Refusal(EXPIRED)
        page_size = arguments.get("limit") or max(len(items), 1)
        end = start + page_size
        continue_token = str(end) if end < len(items) else None
        page = {"metadata": {"continue": continue_token}, "items": items[start:end]}
        is_raw = arguments.get("serialize") is False
        return SimpleNamespace(data=json.dumps(page)) if is_raw else _client_result(page)

    def create(self, body: Object, **arguments: Any) -> Any:
        name = body["metadata"]["name"]
        self.server.questions.append(Question("create", self.kind, name, arguments))
        if (self.kind, name) in self.server.objects:
            raise Refusal(EXISTS)
        return _client_result(self.server.put(body))

    def replace(self, body: Object, name: str, **arguments: Any) -> Any:
        stored = self._log_and_find(Question("replace", self.kind, name, arguments))
        version = body["metadata"].get("resourceVersion")
        if version and version != stored["metadata"]["resourceVersion"]:
            raise Refusal(CONFLICT)
        ports = [port["port"] for port in (body.get("spec") or {}).get("ports") or ()]
        if self.kind == "Service" and len(set(ports)) < len(ports):
            raise Refusal(HTTPStatus.UNPROCESSABLE_ENTITY)
        return _client_result(body if arguments.get("dry_run") else self.server.put(body))

    def delete(self, name: str, **arguments: Any) -> None:
        self._log_and_find(Question("delete", self.kind, name, arguments))
        del self.server.objects[self.kind, name]

    def _log_and_find(self, question: Question) -> Object:
        """Log the request, and return the stored object that it names, or refuse with 404."""
        self.server.questions.append(question)
        if (self.kind, question.name) not in self.server.objects:
            raise Refusal(NOT_FOUND)
        return self.server.objects[self.kind, question.name]

    def _matching(self, selector: str) -> Iterator[Object]:
        """Yield the objects that match a label selector. One with `in (...)` matches all."""
        requirements = [] if "(" in selector else selector.split(",")
        predicates = [_label_predicate(requirement) for requirement in requirements if requirement]
        for (kind, _name), body in sorted(self.server.objects.items()):
            labels = body["metadata"].get("labels") or {}
            if kind == self.kind and all(predicate(labels) for predicate in predicates):
                yield body


def _label_predicate(requirement: str) -> Callable[[dict[str, str]], bool]:
    """Return a predicate on labels for `key=value`, or for `key` alone."""
    key, equals, value = requirement.partition("=")
    return lambda labels: labels.get(key) == value if equals else key in labels


def _client_result(body: Object) -> SimpleNamespace:
    """Wrap a body as the dynamic client does. Its `to_dict` returns a copy."""
    text = json.dumps(body)
    return SimpleNamespace(to_dict=lambda: json.loads(text))


def connect(monkeypatch: pytest.MonkeyPatch, *objects: Object) -> Server:
    """Make the modules use a fake API server that has these objects. Return the server."""
    server = Server(objects)
    monkeypatch.setattr(kubernetes_api, "_client", lambda: server)
    return server
