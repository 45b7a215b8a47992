"""A command becomes root behind the relay. A script plays sudo; tests/e2e has the real one.

The relay is the program that starts the command and answers sudo's password prompt. `RIGHT` is the
correct password. `ASKS` and `IGNORES_THE_ANSWER` are the scripts that play sudo.
"""

import random
import subprocess

import pexpect
import pytest

from orchestrator.workstation.shells import connections

RIGHT = "synthetic-password"
ASKS = (
    f'until printf "PROMPT:" >&2; read -r typed || exit 1; [ "$typed" = {RIGHT} ]; '
    "do echo Sorry >&2; done"
)
IGNORES_THE_ANSWER = 'printf "PROMPT:" >&2; until read -r -t 0; do sleep 0.01; done'
CONTENT = random.Random(0).randbytes(300_000)  # noqa: S311 - no secret


@pytest.fixture
def sudo_command():
    """Yield a function that builds the command line to run `words` behind the script `sudo`."""
    with connections.opened() as opened:

        def build(sudo, password, *words, prompt="PROMPT:", terminal=False):
            template = f"bash -c '{sudo}' && sh -c 'echo SUCCESS; {{command}}'"
            become = {"method": "sudo", "prompt": prompt, "success": "SUCCESS"}
            become |= {"template": template, "password": password}
            opened.logins["host"] = {"is_local": True, "become": become}
            line = opened.command("host", words, terminal=terminal)
            assert not password or password not in " ".join(line).replace(sudo, "")
            return line

        yield build


def run_with_input(line, stdin=b""):
    """Run the command line with this input, and capture its output."""
    return subprocess.run(line, input=stdin, capture_output=True, timeout=60, check=False)


@pytest.mark.parametrize("prompt", ["PROMPT:", ""], ids=["known-prompt", "any-prompt"])
@pytest.mark.parametrize("sudo", [ASKS, "true", IGNORES_THE_ANSWER])
def test_streams_and_exit_code_are_the_programs_own(sudo_command, sudo, prompt):
    program = ("sh", "-c", 'cat; printf %s "$1" >&2; exit 22', "sh", "it's $a\n`b`")

    done = run_with_input(sudo_command(sudo, RIGHT, *program, prompt=prompt), CONTENT)

    assert (done.returncode, done.stdout, done.stderr) == (22, CONTENT, b"it's $a\n`b`")


def test_a_program_need_not_read_its_input(sudo_command):
    done = run_with_input(sudo_command(ASKS, RIGHT, "echo", "done"), CONTENT)

    assert (done.returncode, done.stdout, done.stderr) == (0, b"done\n", b"")


@pytest.mark.parametrize(
    ("sudo", "password", "cause"),
    [
        (ASKS, "mistyped", b"the password of sudo is wrong"),
        (ASKS, "", b"the password of sudo is missing"),
        ("echo sudo: a password is required >&2; false", "", b"sudo: a password is required"),
    ],
)
def test_a_refusal_has_a_remedy(sudo_command, sudo, password, cause):
    done = run_with_input(sudo_command(sudo, password, "echo", "done"))

    assert (done.returncode, done.stdout) == (1, b"")
    assert cause in done.stderr
    assert b"--ask-become-pass" in done.stderr


def test_a_terminal_has_its_size_and_never_shows_the_password(sudo_command):
    script = 'stty size; read -r line; echo "got $line"; exit 3'
    program, *words = sudo_command(ASKS, RIGHT, "sh", "-c", script, terminal=True)
    terminal = pexpect.spawn(program, words, dimensions=(31, 97), timeout=60)

    terminal.expect_exact(b"31 97\r\n")
    assert terminal.before == b""
    terminal.sendline("typed")
    assert terminal.read() == b"typed\r\ngot typed\r\n"
    terminal.close()
    assert terminal.exitstatus == 3
