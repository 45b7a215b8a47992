from orchestrator.kinds.references import referenced_names


def test_the_pools_of_a_zone_are_found_in_its_parsed_spec():
    placement = {"name": "fast", "storageClasses": ({"name": "COLD", "dataPoolName": "cold"},)}
    shared = {"dataPoolName": "data", "poolPlacements": (placement,)}
    assert sorted(referenced_names(shared)) == ["cold", "data"]
