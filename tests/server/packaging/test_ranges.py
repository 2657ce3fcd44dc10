"""`pip install` gives the tested version of each library, or a patch release of it."""

import tomllib
from pathlib import Path

from packaging.requirements import Requirement
from packaging.specifiers import SpecifierSet

from server.packaging import wheel

ROOT = Path(__file__).parents[3]


def test_every_direct_dependency_has_the_range_of_its_locked_version() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    locked = wheel.locked_versions((ROOT / "requirements.txt").read_text("utf-8"))
    corrections = []
    for wanted in map(Requirement, project["dependencies"]):
        versions = [version for pin, version in locked if pin.name == wanted.name]
        assert versions, f"{wanted.name} is not in requirements.txt: run `make lock`"
        expected = wheel.tested_range(*versions)
        if wanted.specifier not in (SpecifierSet(expected), SpecifierSet(f"=={versions[0]}")):
            corrections.append(wanted.name + expected)
    assert not corrections, f"Write in pyproject.toml: {corrections}"


def test_indirect_dependencies_get_version_ranges() -> None:
    lock = (
        "av==18.1.0 ; python_full_version < '3.12' \\\n    --hash=sha256:00\n    # via aiortc\n"
        "certifi==2026.10.18\nhttpcore==1.0.9 \\\n    --hash=sha256:00\nhttpx==0.28.1\n"
    )
    assert wheel.indirect_requirements(lock, ["httpx>=0.28.1,<0.29"]) == [
        'av>=18.1.0,<18.2; python_full_version < "3.12"',
        "httpcore>=1.0.9,<1.1",
    ]
