import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from orchestrator.model.manifest.text import nodes, scalars, tree


def parse_values(text):
    """Return the documents of a valid YAML text as Python values."""
    reading = tree.read(text, "f.yaml")
    assert reading.problems == ()
    return [nodes.to_python(document) for document in reading.documents]


def error_messages(text):
    """Return the error messages for a file f.yaml with this text."""
    return [str(problem) for problem in tree.read(text, "f.yaml").problems]


def test_null_values_are_removed_and_lists_become_tuples():
    assert parse_values("a: null\nb: [1, ~]\nc:\n  d:\n") == [{"b": (1, None), "c": {}}]


def test_quoted_and_tagged_words_are_text():
    assert parse_values("""{a: "1", b: '~', c: !!str 3, d: ! 4, e: !!int 5}""") == [
        {"a": "1", "b": "~", "c": "3", "d": "4", "e": 5}
    ]


def test_keys_are_text_whatever_they_look_like():
    assert parse_values("on: 1\n3: 2\n~: 3\n") == [{"on": 1, "3": 2, "~": 3}]


def test_aliases_and_merges_are_followed():
    text = "a: &a {x: 1, y: 2}\nb: *a\nc: {<<: *a, y: 3}\nd: {<<: [*a, {z: 4}]}\n"

    assert parse_values(text) == [
        {
            "a": {"x": 1, "y": 2},
            "b": {"x": 1, "y": 2},
            "c": {"x": 1, "y": 3},
            "d": {"x": 1, "y": 2, "z": 4},
        }
    ]


def test_every_document_is_read_and_a_byte_order_mark_is_ignored():
    assert parse_values("\ufeffa: 1\n---\nb: 2\n---\n") == [{"a": 1}, {"b": 2}, None]


def test_the_place_of_a_field_is_that_of_its_key():
    (document,) = tree.read("a:\n  b:\n    - c: 1\n    - d: 2\n", "f").documents

    assert nodes.line_and_column(document, ("a",)) == (1, 1)
    assert nodes.line_and_column(document, ("a", "b", 1, "d")) == (4, 7)
    assert nodes.line_and_column(document, ("a", "b", 1)) == (4, 7)
    assert nodes.line_and_column(document, ("a", "b", 9, "x")) == (2, 3)
    assert nodes.line_and_column(document, ("z",)) == (1, 1)


NESTED = "[" * 65 + "]" * 65
# The "billion laughs" document: each line has ten aliases of the line before it.
LAUGHS = "a: &a [x,x,x,x,x,x,x,x,x,x]\n" + "".join(
    f"{new}: &{new} [{','.join(['*' + old] * 10)}]\n"
    for old, new in zip("abcdefgh", "bcdefghi", strict=True)
)


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("a: 1\nb: 2\na: 3\n", "f.yaml:3: has the key 'a' a second time; the first is on line 1"),
        ("a:\n\tb: 1\n", "f.yaml:2: is indented with a tab, which YAML does not allow"),
        ("a: !secret x\n", "f.yaml:1: has the YAML tag !secret, which has no meaning here"),
        (
            "a: !!python/object:os.system x\n",
            "f.yaml:1: has the YAML tag !!python/object:os.system",
        ),
        ("a: !!set {x}\n", "f.yaml:1: has the YAML tag !!set"),
        ("a: *b\n", "f.yaml:1: refers to *b, which is not complete or does not exist before"),
        ("a: &a [*a]\n", "f.yaml:1: refers to *a"),
        ("? [x]\n: 1\n", "f.yaml:1: is a key that is not text"),
        ("a: {<<: 3}\n", "f.yaml:1: cannot be merged by <<"),
        ("x: 1\ny: \x07\n", "f.yaml:2: holds a character that YAML does not allow: U+0007"),
        ("x: \ud800\n", "f.yaml:1: holds a character that YAML does not allow: U+D800"),
        (NESTED, "f.yaml:1: is nested more than 64 levels deep"),
        (LAUGHS, "f.yaml:5: stands for more than 500000 values"),
        ("a: [1\nb: 2\n", "f.yaml:2: is not valid YAML:"),
        ('a: "x\nb: 2\n', "f.yaml:3: is not valid YAML: found unexpected end of stream"),
        ("a: b: c\n", "f.yaml:1: is not valid YAML: mapping values are not allowed"),
    ],
)
def test_invalid_yaml_is_reported_with_its_line(text, problem):
    (message,) = error_messages(text)

    assert message.startswith(problem)
    assert "; remedy: " in message


def test_all_repeated_keys_are_named():
    assert len(error_messages("a: 1\na: 2\na: 3\nb: {c: 1, c: 2}\n")) == 3


class Writer(yaml.SafeDumper):
    """A YAML writer that quotes the strings that Kubernetes tools would read as another type."""


def represent_string(writer: Writer, text: str) -> yaml.ScalarNode:
    style = None if isinstance(scalars.resolve(text), str) else '"'
    return writer.represent_scalar("tag:yaml.org,2002:str", text, style=style)


Writer.add_representer(str, represent_string)


def test_text_that_kubernetes_reads_as_a_number_is_a_number() -> None:
    assert parse_values("a: 0E0\nb: 1e3\nc: '0E0'\n") == [{"a": 0.0, "b": 1000.0, "c": "0E0"}]


@given(
    st.recursive(
        st.integers(-(10**9), 10**9) | st.booleans() | st.text(),
        lambda inner: st.lists(inner) | st.dictionaries(st.text(), inner),
        max_leaves=20,
    )
)
def test_values_written_as_yaml_are_read_back_unchanged(value):
    def tupled(item):
        if isinstance(item, dict):
            return {key: tupled(inner) for key, inner in item.items()}
        return tuple(map(tupled, item)) if isinstance(item, list) else item

    assert parse_values(yaml.dump(value, Dumper=Writer)) == [tupled(value)]
