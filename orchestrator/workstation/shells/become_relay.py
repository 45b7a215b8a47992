"""Runs a command that uses sudo, su or a similar program, and answers its password prompt.

Usage: `become_relay.py SOCKET NAME pipes|terminal COMMAND ...`

The become settings of the inventory host NAME are fetched from SOCKET (see `connections.py`): the
`method` such as sudo, its `password`, its `prompt`, and the `success` message that is printed once
the remote side is root.

The user's stdin and stdout are connected only after the remote side has reported that it is root,
and has discarded all earlier input. So the password can reach neither the program nor the terminal.

This file runs as a script, and imports only the standard library.
"""

import base64
import json
import os
import pty
import re
import select
import shlex
import signal
import socket
import subprocess
import sys
import termios
import threading
import tty
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import NoReturn

_GO = "orchestrator-go"
_READY = "orchestrator-ready"
_STDIN, _STDOUT, _STDERR = 0, 1, 2
_COLONS = (b":", "\N{FULLWIDTH COLON}".encode())  # su translates its prompt
_SILENT_SECONDS = 60
_CHUNK = 1 << 16
_REMEDY = (
    "remedy: give the right password with --ask-become-pass or --become-password-file, or as "
    "ansible_become_password in the inventory"
)


class RefusedError(Exception):
    """Privilege escalation has failed."""


def remote_script(template: str, argv: Sequence[str]) -> str:
    """Insert a command into `template`, the command line from Ansible's become plugin.

    The command `argv` is wrapped in a script that discards input lines until it reads _GO, then
    prints _READY, and then executes the command.

    `su` and `sudo -i` each quote their argument again in a different way, so the command is passed
    as base64. A trailing comment keeps it readable in sudo's log.
    """
    script = (
        f'while read -r line || exit; [ "$line" != {_GO} ]; do :; done; '
        f"printf {_READY}; exec {shlex.join(argv)}"
    )
    comment = " ".join(word for word in argv if re.fullmatch(r"[\w.,:=/@-]{1,100}", word))
    encoded = base64.b64encode(script.encode(errors="surrogateescape")).decode()
    return template.replace("{command}", f'eval "$(echo {encoded} | base64 -d)" # {comment}')


def _log_in(become: Mapping[str, str], sink: int, sources: Sequence[int]) -> dict[int, bytes]:
    """Answer the password prompt. Return the program's output so far, by file descriptor.

    `sink` is the child's input, and `sources[0]` its standard output. First wait for the success
    message of sudo or su. Then send _GO, and wait until the remote script answers _READY.
    """
    stdout = sources[0]
    received = dict.fromkeys(sources, b"")
    password = become["password"].encode()
    success = become["success"].encode()
    is_answered = False
    # Read until the line with the success message is complete.
    while b"\n" not in received[stdout].partition(success)[2]:
        source = _receive(received, become)
        if success not in received[stdout] and _is_prompt(received[source], become["prompt"]):
            if is_answered or not password:
                state = "wrong" if password else "missing"
                raise RefusedError(f"the password of {become['method']} is {state}; {_REMEDY}")
            os.write(sink, password + b"\n")
            received[source] = b""
            is_answered = True
    received = dict.fromkeys(sources, b"")
    os.write(sink, f"{_GO}\n".encode())
    while _READY.encode() not in received[stdout]:
        _receive(received, become)
    _, _, after_ready = received[stdout].partition(_READY.encode())
    return received | {stdout: after_ready}


def _is_prompt(text: bytes, prompt: str) -> bool:
    """Return whether the text asks for a password. Without a known prompt, a colon counts."""
    if prompt:
        return prompt.encode() in text
    return text.removesuffix(b" ").endswith(_COLONS)


def _receive(received: dict[int, bytes], become: Mapping[str, str]) -> int:
    """Add the next chunk to `received`, and return its source.

    Raise RefusedError with the output so far if all sources have ended or stay silent.
    """
    open_sources = list(received)
    while open_sources and (ready := select.select(open_sources, (), (), _SILENT_SECONDS)[0]):
        if chunk := _read(ready[0]):
            received[ready[0]] += chunk
            return ready[0]
        open_sources.remove(ready[0])
    text = b" ".join(received.values()).decode(errors="replace")
    if become["password"]:
        text = text.replace(become["password"], "********")
    text = "".join(filter(str.isprintable, " ".join(text.split())))[-500:]
    remedy = f"; {_REMEDY}" if re.search("(?i)password|authentic", text) else ""
    raise RefusedError(f"{become['method']} has not started the program: {text or '-'}{remedy}")


def _read(source: int) -> bytes:
    try:
        select.select([source], (), ())  # the user's streams may be non-blocking
        return os.read(source, _CHUNK)
    except OSError:  # reading a closed pty raises an error instead of returning EOF
        return b""


def _copy(source: int, sink: int, first: bytes = b"", *, closes: Sequence[int] = ()) -> None:
    """Write `first` to `sink`, then copy from `source` until it ends. Then close `closes`."""
    with suppress(OSError):
        chunk = first
        while chunk := chunk or _read(source):
            select.select((), [sink], ())
            with suppress(BlockingIOError):
                chunk = chunk[os.write(sink, chunk) :]
    for descriptor in closes:
        os.close(descriptor)


def _copy_in_thread(
    source: int, sink: int, first: bytes = b"", *, closes: Sequence[int] = ()
) -> threading.Thread:
    thread = threading.Thread(target=lambda: _copy(source, sink, first, closes=closes), daemon=True)
    thread.start()
    return thread


def _with_pipes(command: Sequence[str], become: Mapping[str, str]) -> int:
    """Run the command with pipes, log in, relay the streams, and return its exit code."""
    child_stdin, sink = os.pipe()
    output, child_stdout = os.pipe()
    errors, child_stderr = os.pipe()
    child = subprocess.Popen(command, stdin=child_stdin, stdout=child_stdout, stderr=child_stderr)
    for descriptor in (child_stdin, child_stdout, child_stderr):
        os.close(descriptor)
    first_output = _log_in(become, sink, (output, errors))
    _copy_in_thread(_STDIN, sink, closes=[sink])
    error_copy = _copy_in_thread(errors, _STDERR, first_output[errors], closes=[errors])
    _copy(output, _STDOUT, first_output[output], closes=[output])
    error_copy.join()
    return child.wait()


def _with_terminal(command: Sequence[str], become: Mapping[str, str]) -> int:
    """Run the command in a pty, log in, relay the user's terminal, and return its exit code."""
    mode = termios.tcgetattr(_STDIN)
    size = termios.tcgetwinsize(_STDIN)
    pid, terminal = pty.fork()
    if not pid:  # this is the child
        termios.tcsetwinsize(_STDIN, size)
        os.execvp(command[0], list(command))  # noqa: S606 - it needs no shell
    signal.signal(
        signal.SIGWINCH, lambda *_: termios.tcsetwinsize(terminal, termios.tcgetwinsize(_STDIN))
    )
    first_output = _log_in(become, terminal, (terminal,))
    tty.setraw(_STDIN, termios.TCSADRAIN)
    try:
        _copy_in_thread(_STDIN, terminal)
        _copy(terminal, _STDOUT, first_output[terminal])
    finally:
        termios.tcsetattr(_STDIN, termios.TCSADRAIN, mode)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


def main() -> NoReturn:
    path, name, streams, *command = sys.argv[1:]
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    with socket.socket(socket.AF_UNIX) as login_server:
        login_server.connect(path)
        login_server.sendall(f"{json.dumps({'name': name})}\n".encode())
        become = json.loads(login_server.makefile().readline())["become"]
    try:
        run = _with_terminal if streams == "terminal" else _with_pipes
        code = run(command, become)
    except (RefusedError, OSError) as error:
        os.write(_STDERR, f"Error: {error}\n".encode())
        code = 1
    # Exit at once, because a thread may still wait for input. A negative code means that a signal
    # ended the child; report it as 128 plus the signal's number, as shells do.
    os._exit(code if code >= 0 else 128 - code)


if __name__ == "__main__":
    main()
