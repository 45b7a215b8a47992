"""Commands in the documentation exist. Those that need no hosts are run here.

A `Block` is a code block of commands. The comment `<!-- run: ... -->` above it says where it runs:
`here` (no hosts needed), `lab`, `nodes` (Kubernetes) or `no, REASON`. `Command.prints` is the
documented output, in which `…` is any text. `missing` returns the first line that was not printed.
"""

import re
import shlex
from itertools import takewhile
from pathlib import Path

import click
import pytest

from handbook.shown import Block, Command, blocks, missing
from orchestrator.cli import cli
from tests import shown
from tests.contract.paths import ROOT

PAGES = [
    *(ROOT / "docs").rglob("*.md"),
    *(ROOT / "roles").glob("*/README.md"),
    ROOT / "README.md",
    ROOT / "CONTRIBUTING.md",
]
BLOCKS = [block for page in PAGES for block in blocks(page)]
COMMANDS = [command for block in BLOCKS for command in block.commands]


def block_id(block: Block) -> str:
    return f"{block.page}:{block.line}"


def test_every_block_says_where_it_is_run() -> None:
    assert len(BLOCKS) > 8
    assert not [block_id(block) for block in BLOCKS if not block.run]


def test_blocks_for_the_lab_are_on_the_page_that_the_lab_test_runs() -> None:
    assert {block.page for block in BLOCKS if block.run == "lab"} == {
        "first-cluster.md",
        "first-object.md",
        "from-ceph-ansible.md",
        "from-cephadm.md",
    }
    nodes = {block.page for block in BLOCKS if block.run == "nodes"}
    assert nodes == {"first-cluster-kubernetes.md", "from-rook.md", "kubernetes.md"}


BLOCKS_WITHOUT_HOSTS = [block for block in BLOCKS if block.run == "here"]


@pytest.mark.parametrize("block", BLOCKS_WITHOUT_HOSTS, ids=block_id)
def test_commands_that_need_no_hosts_work(block: Block, tmp_path: Path) -> None:
    shown.run_documented_commands([block], ROOT, XDG_STATE_HOME=str(tmp_path))


@pytest.mark.parametrize(
    "command",
    [command for command in COMMANDS if command.text.startswith("orchestrator ")],
    ids=str,
)
def test_options_of_the_orchestrator_exist(command: Command) -> None:
    """Every option in a documented command must exist.

    This includes the commands that are meant for the reader's own hosts.
    """
    before_pipe = command.text.partition(" | ")[0]
    arguments = shlex.split(before_pipe.partition(" -- ")[0])[1:]
    parser: click.Command = cli
    for argument in takewhile(lambda argument: not argument.startswith("-"), arguments):
        parser = parser.commands[argument] if isinstance(parser, click.Group) else parser
    context = click.Context(parser, **cli.context_settings)
    known = {option for parameter in parser.get_params(context) for option in parameter.opts}
    assert {argument for argument in arguments if argument.startswith("-")} <= known


def test_targets_of_make_exist() -> None:
    targets = set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))
    mentioned_targets = {
        command.text.split()[1] for command in COMMANDS if command.text.startswith("make ")
    }
    assert "demo" in mentioned_targets
    assert mentioned_targets <= targets


PAGE = """\
Text.

<!-- run: lab -->
```console
$ first --option   # why
one  line …
…
$ second
```

1. Inner:

    <!-- run: no, it is yours -->
    ```sh
    # only a comment
    third
    fourth
    ```

<!-- run: here -->
No block follows at once.

```sh
fifth
```

```yaml
a: $ b
```
"""


def test_blocks_are_found_with_their_commands(tmp_path: Path) -> None:
    (tmp_path / "page.md").write_text(PAGE)

    assert list(blocks(tmp_path / "page.md")) == [
        Block(
            page="page.md",
            line=4,
            run="lab",
            commands=(
                Command(text="first --option", prints=("one  line …", "…")),
                Command(text="second"),
            ),
        ),
        Block(
            page="page.md",
            line=14,
            run="no, it is yours",
            commands=(Command(text="third"), Command(text="fourth")),
        ),
        Block(page="page.md", line=23, run="", commands=(Command(text="fifth"),)),
    ]


@pytest.mark.parametrize(
    ("prints", "first_missing"),
    [
        (("a b", "e"), ""),
        (("a …",), ""),
        (("…", "e"), ""),
        (("e", "a b"), "a b"),
        (("a",), "a"),
        (("x …",), "x …"),
    ],
)
def test_documented_output_must_come_in_the_same_order(
    prints: tuple[str, ...], first_missing: str
) -> None:
    assert missing(Command(text="x", prints=prints), "a   b\nc d\ne\n") == first_missing


def test_a_failed_command_or_other_output_is_reported(tmp_path: Path) -> None:
    def block(*commands: Command) -> list[Block]:
        return [Block(page="p", line=1, run="here", commands=commands)]

    shown.run_documented_commands(
        block(Command(text="cd /"), Command(text="pwd", prints=("/",))), tmp_path
    )
    with pytest.raises(AssertionError, match="false: exit code 1"):
        shown.run_documented_commands(block(Command(text="false")), tmp_path)
    with pytest.raises(AssertionError, match="echo a did not print: b"):
        shown.run_documented_commands(block(Command(text="echo a", prints=("b",))), tmp_path)
