"""Checks the pages in bench/ against the stored measurements."""

from tests.bench.document import TABLES, generated_files
from tests.bench.results import RESULTS, percentile


def test_benchmark_document_matches_stored_results() -> None:
    stored = {path.stem for path in RESULTS.glob("*.json")} & set(TABLES)
    assert stored == set(TABLES), "measured with make faults and make bench"
    stale = [path for path, text in generated_files().items() if path.read_text("utf-8") != text]
    assert not stale, "run: python -m tests.bench.document"


def test_percentile_uses_nearest_rank() -> None:
    values = [float(n) for n in range(1, 501)]
    assert percentile(values, 0.99) == 495
    assert percentile(values, 0.5) == 250
    assert percentile([3.0], 0.99) == 3.0
