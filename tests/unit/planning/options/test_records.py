from orchestrator.planning.options.config_hashes import config_hash


def test_a_record_never_changes_for_the_same_description():
    assert config_hash(type="mgr", id="a") == "1f2599e283457d83"


def test_the_order_of_a_description_does_not_matter():
    assert config_hash(type="mon", id="a") == config_hash(id="a", type="mon")


def test_another_description_has_another_record():
    assert config_hash(type="mon", id="a") != config_hash(type="mon", id="b")
