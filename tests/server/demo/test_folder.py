"""When the demo's data folder is wiped, and when it never is."""

from pathlib import Path

import pytest

from server.demo import folder
from server.ops.launch import CannotStart


def start(root: Path, *, finish: bool = True, fresh: bool = False, here: bool = True) -> bool:
    """Simulates a start of the demo; returns whether the previous start's data survived."""
    with folder.claimed(root, fresh=fresh, stored_here=here):
        survived = (root / "cell").exists()
        (root / "cell").mkdir(exist_ok=True)
        if finish:
            folder.mark_seeded(root)
    return survived


def test_demo_data_is_wiped_after_interrupted_seeding_or_on_request(tmp_path: Path) -> None:
    start(tmp_path, finish=False)
    assert not start(tmp_path)
    assert start(tmp_path, finish=False)
    assert start(tmp_path)
    assert not start(tmp_path, fresh=True)


def test_interrupted_demo_start_is_not_wiped_if_database_is_external(tmp_path: Path) -> None:
    start(tmp_path, finish=False, here=False)
    assert start(tmp_path, here=False)


def test_non_demo_folder_is_never_wiped(tmp_path: Path) -> None:
    (tmp_path / "cell").mkdir()
    with pytest.raises(CannotStart, match="not a demo's folder"):
        start(tmp_path, fresh=True)
    assert [path.name for path in tmp_path.iterdir()] == ["cell"]


def test_second_demo_in_same_folder_is_refused(tmp_path: Path) -> None:
    with folder.claimed(tmp_path, fresh=False, stored_here=True):
        (tmp_path / "cell").mkdir()
        with pytest.raises(CannotStart, match="already running"):
            start(tmp_path, fresh=True)
    assert (tmp_path / "cell").exists()
