import json

import pytest

from orchestrator.stores.kubernetes import answers


def test_only_what_is_too_deep_is_lost():
    text = '\\"' + "[" * 200
    data = f'[{json.dumps(text)}, {"[" * 5000}"]"{"]" * 5000}, 7]'
    before, deep, after = answers.decode(data.encode())
    assert (before, json.dumps(deep), after) == (text, "[" * 99 + "]" * 99, 7)


@pytest.mark.parametrize("text", ["", "]]", '"', '""[', "\\", '\\"]', "{\n"])
def test_brackets_in_strings_are_no_levels(text):
    assert answers._depth(json.dumps([text, "", {text: [text, text]}, [text]]).encode()) == 3
