"""Only the table of stored requests reads the raw documents in the mons' store."""

from orchestrator.model.stored_requests import StoredRequests
from orchestrator.model.stored_requests.rows import Prefix
from tests.contract.test_axes import files_matching


def test_the_raw_documents_are_read_only_to_parse_them():
    assert files_matching(r"(?<!`Cluster)\.intents\b") == {"model/facts/cluster.py"}


def test_no_key_belongs_to_two_rows():
    rows = [row for row in vars(StoredRequests).values() if hasattr(row, "key")]
    starts = [row.prefix if isinstance(row, Prefix) else row.key for row in rows]

    assert [start for start in starts for other in starts if start.startswith(other)] == starts
