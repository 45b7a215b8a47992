from decimal import Decimal

from orchestrator.model.manifest.checks import config_rules
from orchestrator.shared import quantities
from tests.fakes.clusters import make_ceph_cluster


def test_a_tiny_quantity_is_no_crash():
    assert quantities.exact("1e-99999999") == Decimal("1e-30")


def test_options_of_mclock_are_known_with_dashes_and_spaces():
    def warnings(options):
        return len(
            list(
                config_rules.warn_mclock_options(
                    make_ceph_cluster(cephConfig={"osd": options}).spec
                )
            )
        )

    assert warnings({"osd-max-backfills": "2"}) == 1
    assert warnings({"osd_max_backfills": "2", "osd op queue": "wpq"}) == 0
