"""Checks the private attributes of aiortc and pylibsrtp that the engine relies on."""

import importlib
from pathlib import Path

import pytest

from signaling.dtls import CONTRACT


@pytest.mark.parametrize("names", CONTRACT.items(), ids=lambda item: item[0])
def test_private_library_attributes_we_use_still_exist(names: tuple[str, tuple[str, ...]]) -> None:
    """If this fails, a new version of the library has changed what dtls.py builds on."""
    path, attributes = names
    module, _, last = path.rpartition(".")
    owner = getattr(importlib.import_module(module), last)
    source = importlib.import_module(owner.__module__) if isinstance(owner, type) else None
    text = Path(source.__file__ or "").read_text() if source is not None else ""
    for attribute in attributes:
        assert hasattr(owner, attribute) or f"self.{attribute}" in text, f"{path}.{attribute}"
