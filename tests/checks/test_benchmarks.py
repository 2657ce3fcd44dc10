"""Checks the pages in bench/ against the stored measurements."""

import re
import subprocess
from pathlib import Path

import pytest

from tests.bench.document import TABLES, generated_files
from tests.bench.plot import plot
from tests.bench.results import RESULTS, commit_of, percentile
from tests.bench.versions import without_baseline


def test_benchmark_document_matches_stored_results() -> None:
    stored = {path.stem for path in RESULTS.glob("*.json")} & set(TABLES)
    assert stored == set(TABLES), "measured with make faults and make bench"
    stale = [path for path, text in generated_files().items() if path.read_text("utf-8") != text]
    assert not stale, "run: python -m tests.bench.document"


def test_baseline_is_left_out_and_peers_stay() -> None:
    shown = [{"version": "current"}, {"engine": "chibo"}, {"engine": "LiveKit 1.13.5"}]
    earlier = [{"version": "031529e"}, {"engine": "chibo 1ed07bd"}]
    results = {"runs": earlier + shown, "versions": {"031529e": [2], "current": [1]}}
    assert without_baseline(results) == {"runs": shown, "versions": {"current": [1]}}


@pytest.mark.needs("git")
def test_commit_is_marked_dirty_by_code_but_not_by_results(tmp_path: Path) -> None:
    git = ["git", "-C", str(tmp_path), "-c", "user.name=A", "-c", "user.email=a@example.org"]
    subprocess.run([*git, "init", "-q"], check=True)
    subprocess.run([*git, "commit", "-qm", "First", "--allow-empty", "--no-gpg-sign"], check=True)
    head = subprocess.check_output([*git, "rev-parse", "HEAD"], text=True)[:10]
    (tmp_path / "bench").mkdir()
    (tmp_path / "bench/idle.json").touch()
    (tmp_path / "README.md").touch()
    assert commit_of(tmp_path) == head
    (tmp_path / "engine.py").touch()
    assert commit_of(tmp_path) == f"{head}-dirty"


def test_plot_puts_a_point_at_the_labels_of_its_values() -> None:
    svg = plot({"cost": {"chibo": [(25, 600), (100, 698)]}}, "members", "")
    texts = re.findall(r'<text x="(\d+)" y="(\d+)"[^>]*>(\d+)<', svg)
    labels = {text: (int(x), int(y)) for x, y, text in texts}
    x, y = map(int, re.findall(r'cx="(\d+)" cy="(\d+)"', svg)[0])
    assert x == labels["25"][0]
    assert abs(y - labels["600"][1]) < 6  # a label is placed by its baseline
    assert labels["800"][1] < y < labels["400"][1]


def test_percentile_uses_nearest_rank() -> None:
    values = [float(n) for n in range(1, 501)]
    assert percentile(values, 0.99) == 495
    assert percentile(values, 0.5) == 250
    assert percentile([3.0], 0.99) == 3.0
