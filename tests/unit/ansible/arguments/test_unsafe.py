"""Text that users wrote must reach Ansible unchanged."""

import yaml
from ansible.parsing.dataloader import DataLoader

from orchestrator.ansible.arguments import unsafe


def test_every_text_has_ansibles_tag_and_nothing_else_has():
    value = {"a": "{{ x }}", "b": [1, True, None, "y"], "c": {"d": "multi\nline: {% x %}"}}
    text = yaml.safe_dump(unsafe.mark_strings(value))
    assert 'a: !unsafe "{{ x }}"' in text

    class Loader(yaml.SafeLoader):
        pass

    Loader.add_constructor("!unsafe", lambda loader, node: loader.construct_scalar(node))
    assert yaml.load(text, Loader) == value  # noqa: S506 - a safe loader with one tag more


def test_ansible_reads_every_text_as_the_same_text():
    texts = ["off", "false", "2", "010", "1.10", "null", "", "{{ 1 }}", "{a: 1}"]
    assert DataLoader().load(yaml.safe_dump(unsafe.mark_strings(texts))) == texts
