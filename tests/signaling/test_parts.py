"""The table in docs/development/media-engine.md names every module, and none that is gone."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]


def test_every_part_is_in_the_table() -> None:
    page = (ROOT / "docs/development/media-engine.md").read_text("utf-8")
    rows = page.partition("| Part | Does |\n")[2].partition("\n\n")[0].splitlines()
    named = {name for row in rows for name in re.findall(r"`([^`]+)`", row.split("|")[1])}
    folders = {name for name in named if name.endswith("/")}
    assert all((ROOT / "signaling" / name).is_dir() for name in folders)
    paths = (path.relative_to(ROOT / "signaling") for path in ROOT.glob("signaling/**/*.py"))
    modules = {path.with_suffix("").as_posix() for path in paths if path.name != "__init__.py"}
    assert named - folders == {name for name in modules if not name.startswith(tuple(folders))}
