"""When the demo's data folder is wiped, and when it never is."""

from pathlib import Path

import pytest

from server.demo import folder
from server.ops.launch import CannotStart


def start(root: Path, *, finish: bool = True, fresh: bool = False, here: bool = True) -> bool:
    """One start of the demo. Returns whether it found the data of the start before."""
    with folder.claimed(root, fresh=fresh, stored_here=here):
        found = (root / "cell").exists()
        (root / "cell").mkdir(exist_ok=True)
        if finish:
            folder.mark_seeded(root)
    return found


def test_only_an_interrupted_first_start_is_redone(tmp_path: Path) -> None:
    start(tmp_path, finish=False)
    assert not start(tmp_path)
    assert start(tmp_path, finish=False)
    assert start(tmp_path)
    assert not start(tmp_path, fresh=True)


def test_the_keys_of_an_external_database_survive_an_interrupted_start(tmp_path: Path) -> None:
    start(tmp_path, finish=False, here=False)
    assert start(tmp_path, here=False)


def test_a_folder_that_is_not_the_demos_is_never_wiped(tmp_path: Path) -> None:
    (tmp_path / "cell").mkdir()
    with pytest.raises(CannotStart, match="not a demo's folder"):
        start(tmp_path, fresh=True)
    assert [path.name for path in tmp_path.iterdir()] == ["cell"]


def test_a_second_demo_leaves_the_running_one_alone(tmp_path: Path) -> None:
    with folder.claimed(tmp_path, fresh=False, stored_here=True):
        (tmp_path / "cell").mkdir()
        with pytest.raises(CannotStart, match="already running"):
            start(tmp_path, fresh=True)
    assert (tmp_path / "cell").exists()
