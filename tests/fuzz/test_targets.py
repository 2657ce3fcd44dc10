"""The fuzz targets still fit the code that they drive."""

import importlib

import pytest

from signaling import native
from signaling.sfu.media_path import SETTING
from tests.fuzz.targets import NAMES


@pytest.mark.parametrize("name", NAMES)
def test_fuzz_target_accepts_its_seeds_and_refuses_garbage(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    if name.startswith("native") and native.load() is None:
        pytest.skip("the native media path is not built")
    monkeypatch.setenv(SETTING, "1")  # restores what a target sets
    target = importlib.import_module(f"tests.fuzz.targets.{name}")
    assert {target.run(seed) for seed in target.seeds()} == {True}
    assert not target.run(b"")
    assert not target.run(b"nonsense\n")
