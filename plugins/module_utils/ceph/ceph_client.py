"""Sends commands to a Ceph cluster over one librados connection.

The `ceph` command is not used. librados can block for longer than its own timeouts, so it runs in a
child process, which can be killed.
"""

from __future__ import annotations

import errno
import json
import os
import re
import time
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from ..common import bindings, child
from ..shared import redact
from . import repeated_commands

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence
    from types import TracebackType

    _EncodedCommand = tuple[str, str, bytes]

_Answer = TypeVar("_Answer")

# The maximum number of concurrent commands. They share the timeout of one command.
_AT_ONCE = 32
# Extra time before the child is killed. A timeout inside librados gives a better error message.
_GRACE_SECONDS = 3.0
_PAUSE_SECONDS = 0.5
# After one of these errors it is unknown whether the cluster ran the command.
_OUTCOME_UNKNOWN = (errno.ETIMEDOUT, errno.EPIPE, errno.ENOTCONN, errno.EINTR, errno.EIO)
# Matches the lines of ceph.conf that locate the mons.
_MON_SETTINGS = re.compile(r"mon[ _-](?:host|initial[ _-]members|dns[ _-]srv[ _-]name)|\[mon\.")
_TIMEOUTS = ("client_mount_timeout", "rados_mon_op_timeout", "rados_osd_op_timeout")


class CephError(Exception):
    """The cluster could not be reached, or it refused a command.

    `message` is Ceph's error text. `output` is any further output of a refused command, such as the
    full list of reasons.
    """

    def __init__(self, error_number: int, message: str, output: str = "") -> None:
        self.errno = error_number
        self.message = redact.redact(message.strip()) or os.strerror(error_number)
        self.output = redact.redact(output)
        super().__init__(self.message)

    @property
    def is_refusal(self) -> bool:
        """Whether the cluster refused the command. A refused command has changed nothing."""
        return self.errno not in _OUTCOME_UNKNOWN

    def __reduce__(self) -> tuple[type[CephError], tuple[int, str, str]]:
        return CephError, (self.errno, self.message, self.output)


class CephClient:
    """A connection to the cluster, for use in a `with` statement.

    `conf` defaults to the environment variable CEPH_CONF, and then to /etc/ceph/ceph.conf. Pass
    `mon_host` if that file is missing or does not name the mons.
    """

    def __init__(
        self,
        name: str = "client.admin",
        conf: str = "",
        keyring: str = "",
        timeout: float = 15.0,
        mon_host: str = "",
    ) -> None:
        conf = conf or os.environ.get("CEPH_CONF") or "/etc/ceph/ceph.conf"
        self._settings = {
            "name": name,
            "conf": conf,
            "keyring": keyring,
            "timeout": timeout,
            "mon_host": mon_host,
        }
        self._timeout = timeout
        self._child: child.Child | None = None
        self._awaits_late_answer = False

    def __enter__(self) -> CephClient:  # noqa: PYI034 - Self is younger than the targets' Python
        settings = self._settings
        self._child = bindings.start(partial(_serve, settings=settings))
        try:
            self._receive_answer()
        except CephError:
            self.close()
            raise
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()

    def reconnect(self) -> None:
        """Close the connection and open a new one.

        Call this after a command has timed out, because a timeout closes the connection.
        """
        self.close()
        self.__enter__()

    def close(self) -> None:
        self._awaits_late_answer = False
        if self._child:
            self._child.stop()
            self._child = None

    def command(
        self,
        prefix: str,
        inbuf: bytes = b"",
        target: str = "mon",
        **arguments: Any,  # noqa: ANN401 - each command has its own
    ) -> Any:  # noqa: ANN401 - JSON
        """Send a command to the cluster and return its answer. Raise CephError if it fails.

        `target` says who gets the command: "mon" (the default), "mgr", or one daemon such as
        "osd.3" or "mon.a". A JSON answer is parsed. Any other answer is returned as text.

        If Ceph rejects a command because it has already taken effect, that counts as success.
        """
        options = {"inbuf": inbuf, "target": target, **arguments}
        (answer,) = self.together([(prefix, options)])
        if isinstance(answer, CephError):
            raise answer
        return answer

    def read_bytes(self, prefix: str, **arguments: Any) -> bytes:  # noqa: ANN401 - as in `command`
        """Return the mons' answer as `ceph … -o FILE` would write it, such as a binary map."""
        (answer,) = self._exchange([(prefix, {**arguments, "format": "plain"})])
        if isinstance(answer, CephError):
            raise _prefix_error(prefix, answer)
        return answer

    def together(self, commands: Sequence[tuple[str, Mapping[str, Any]]]) -> list[Any]:
        """Send `commands` concurrently. Return an answer or a CephError for each command.

        Each command is a pair: its prefix, and the keyword arguments for `command()`. Mons commit
        pool changes about once a second, so ten concurrent changes take as long as one.

        Raise CephError if the connection is lost. Then nobody knows which commands were executed.
        """
        batches = (
            commands[start : start + _AT_ONCE] for start in range(0, len(commands), _AT_ONCE)
        )
        return [answer for batch in batches for answer in self._send_batch(batch)]

    def call(self, work: Callable[[Any], Any], seconds: float = 0) -> Any:  # noqa: ANN401 - what `work` returns
        """Run `work` in a child process and return its result.

        `work` gets its own `rados.Rados` connection, so it can access RADOS objects or files.
        It may be pickled, so it must be a top-level function or a `partial` of one.
        `seconds` replaces the client's timeout.
        """
        seconds = seconds or self._timeout
        settings = {**self._settings, "timeout": seconds}
        try:
            return bindings.call(partial(_call, work, settings), seconds + _GRACE_SECONDS)
        except TimeoutError:
            raise CephError(errno.ETIMEDOUT, f"no answer within {seconds:g} s") from None
        except child.ChildGoneError as error:
            raise CephError(errno.EPIPE, f"librados failed: {error}") from error

    def _exchange(
        self, commands: Sequence[tuple[str, Mapping[str, Any]]]
    ) -> list[bytes | CephError]:
        """Send the commands to the child process, and return its raw answer or error for each."""
        if self._awaits_late_answer:  # librados crashes when the mgr's answer arrives after all
            self.reconnect()
        if not self._child:
            raise CephError(errno.ENOTCONN, "not connected to the cluster")
        names = ", ".join(dict.fromkeys(prefix for prefix, __ in commands))
        try:
            self._child.channel.send(
                [_encode_command(prefix, **options) for prefix, options in commands]
            )
            return list(self._receive_answer())
        except child.ChildGoneError as error:
            raise CephError(errno.EPIPE, f"{names}: {error}") from error
        except CephError as error:
            raise _prefix_error(names, error) from error

    def _send_batch(self, commands: Sequence[tuple[str, Mapping[str, Any]]]) -> Iterator[Any]:
        for (prefix, options), answer in zip(commands, self._exchange(commands)):
            if not isinstance(answer, CephError):
                yield decode_output(answer)
                continue
            if answer.errno == errno.ETIMEDOUT and options.get("target") == "mgr":
                self._awaits_late_answer = True
            if self._has_taken_effect(prefix, options, answer):
                yield ""
            else:
                yield _prefix_error(prefix, answer)

    def _has_taken_effect(self, prefix: str, options: Mapping[str, Any], error: CephError) -> bool:
        """Return whether a command failed only because librados has sent it twice."""
        try:
            return repeated_commands.has_taken_effect(
                self._query_or_none, prefix, options, error.errno
            )
        except (CephError, KeyError, TypeError):
            return False  # without proof, the command's own error stands

    def _query_or_none(self, prefix: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
        try:
            return self.command(prefix, **arguments)
        except CephError as error:
            if error.errno != errno.ENOENT:
                raise
        return None

    def _receive_answer(self) -> Any:  # noqa: ANN401 - whatever the child sends
        if not self._child:
            raise CephError(errno.ENOTCONN, "not connected to the cluster")
        try:
            answer = self._child.channel.receive(self._timeout + _GRACE_SECONDS)
        except TimeoutError:
            self.close()
            raise CephError(errno.ETIMEDOUT, _timeout_message(self._timeout)) from None
        except child.ChildGoneError as error:
            self.close()
            raise CephError(errno.EPIPE, f"librados failed: {error}") from error
        if isinstance(answer, CephError):
            raise answer
        return answer


def read_until(deadline: float, client: CephClient, read: Callable[[], _Answer]) -> _Answer:
    """Return `read()`. If an answer is lost before the deadline, connect again and repeat it.

    Use this in a wait, because a busy mon or an election must not end the wait early. `read` must
    change nothing. `deadline` is a value of `time.monotonic()`.
    """
    is_connected = True
    while True:
        try:
            if not is_connected:
                client.reconnect()
            return read()
        except CephError as error:
            if error.is_refusal or time.monotonic() >= deadline:
                raise
        is_connected = False
        time.sleep(_PAUSE_SECONDS)


def _prefix_error(prefix: str, error: CephError) -> CephError:
    return CephError(error.errno, f"{prefix}: {error.message}", error.output)


def _encode_command(
    prefix: str,
    inbuf: bytes = b"",
    target: str = "mon",
    **arguments: Any,  # noqa: ANN401 - each command has its own
) -> _EncodedCommand:
    return target, json.dumps({"prefix": prefix, "format": "json", **arguments}), inbuf


def decode_output(output: bytes) -> Any:  # noqa: ANN401 - JSON
    text = output.decode("utf-8", "replace")
    try:
        return json.loads(text)
    except ValueError:
        return text


def _serve(channel: child.Channel, settings: dict[str, Any]) -> None:
    """Execute the parent's commands in the child process until the parent closes the channel."""
    try:
        cluster = _connect(settings)
    except CephError as error:
        channel.send(error)
        return
    channel.send(b"")  # tells the parent that the connection is open
    while True:
        channel.send(_execute_all(cluster, channel.receive()))


def _call(work: Callable[[Any], Any], settings: dict[str, Any]) -> Any:  # noqa: ANN401
    cluster = _connect(settings)
    try:
        return work(cluster)
    except Exception as error:  # noqa: BLE001 - rados' tree of errors is only known after its import
        raise CephError(abs(getattr(error, "errno", 0) or errno.EIO), str(error)) from None


def _execute_all(cluster: Any, commands: Sequence[_EncodedCommand]) -> list[bytes | CephError]:  # noqa: ANN401
    if len(commands) == 1:
        return [_execute_one(cluster, *commands[0])]
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - few modules need it

    with ThreadPoolExecutor(len(commands)) as threads:
        return list(threads.map(lambda command: _execute_one(cluster, *command), commands))


def _execute_one(
    cluster: Any,  # noqa: ANN401 - rados.Rados
    target: str,
    text: str,
    inbuf: bytes,
) -> bytes | CephError:
    kind, __, name = target.partition(".")
    send = getattr(cluster, f"{kind}_command")
    if name and kind == "mon":
        send = partial(send, target=name)
    elif name:
        send = partial(send, int(name))  # an OSD's id
    try:
        code, output, message = send(text, inbuf)
    except Exception as error:  # noqa: BLE001 - rados' tree of errors is only known after its import
        return CephError(getattr(error, "errno", 0) or errno.EIO, str(error))
    if code == 0:
        return bytes(output or b"")
    if code == -errno.ETIMEDOUT and not message:
        message = "the cluster did not answer in time"
    return CephError(abs(code), str(message), bytes(output or b"").decode("utf-8", "replace"))


def _connect(settings: dict[str, Any]) -> Any:  # noqa: ANN401 - rados.Rados
    try:
        import rados  # noqa: PLC0415 - in the child alone, and only when it is needed
    except ImportError:
        raise CephError(
            errno.ENOPKG,
            "Python's binding of librados is missing: install the package python3-rados",
        ) from None
    conf: str | None = settings["conf"] if os.path.exists(settings["conf"]) else None  # noqa: PTH110
    if not conf and not settings["mon_host"]:
        raise CephError(errno.ENOENT, f"{settings['conf']} does not exist")
    conf_options = {option: str(max(1, round(settings["timeout"]))) for option in _TIMEOUTS}
    conf_options |= {name: settings[name] for name in ("keyring", "mon_host") if settings[name]}
    try:
        cluster = rados.Rados(name=settings["name"], conffile=conf, conf=conf_options)
        cluster.connect(timeout=max(1, round(settings["timeout"])))
    except Exception as error:  # noqa: BLE001 - rados' tree of errors is only known after its import
        number = abs(getattr(error, "errno", 0) or errno.EIO)
        raise CephError(number, _explain_connect_error(number, str(error), settings)) from None
    return cluster


def _explain_connect_error(error_number: int, text: str, settings: dict[str, Any]) -> str:
    """Return a message for the user that explains why librados could not connect."""
    name, conf = settings["name"], settings["conf"]
    if error_number == errno.ETIMEDOUT:
        return _timeout_message(settings["timeout"])
    if error_number == errno.ENOENT:
        problem = _conf_problem(conf)
        if problem:
            return (
                f"{conf} {problem}: copy the file from another host of the cluster, and run again"
            )
        return f"no key found for {name} (keyring of {conf}), or no mon_host in it: {text}"
    if error_number in (errno.EACCES, errno.EPERM):
        return f"the cluster refuses the key of {name}: {text}"
    return text


def _conf_problem(conf: str) -> str:
    """Return "is empty" or "names no mon" if a ceph.conf file has one of these problems.

    Otherwise return "". An unreadable file also gives "".
    """
    try:
        with open(conf, encoding="utf-8", errors="replace") as file:  # noqa: PTH123
            text = file.read()
    except OSError:
        return ""
    if not text.strip():
        return "is empty"
    return "" if _MON_SETTINGS.search(text) else "names no mon"


def _timeout_message(seconds: float) -> str:
    return f"the cluster did not answer within {seconds:g} s: no quorum of mons, or none reachable"
