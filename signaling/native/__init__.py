"""The native media path: optional C code that forwards packets without a Python call for each
subscriber.

`load` finds what `signaling.native.build` made of exactly these sources, here or for the wheel.
"""

from __future__ import annotations

import hashlib
import importlib.machinery
import importlib.util
import logging
from functools import cache
from pathlib import Path
from types import ModuleType

MODULE = "_media"
SOURCES = Path(__file__).parent

log = logging.getLogger(__name__)


def declarations() -> str:
    """What cffi is told: media.h, which has nothing in it that cffi cannot read."""
    return (SOURCES / "media.h").read_text("utf-8")


def library() -> Path:
    """Where the library for these sources belongs. One serves every later Python (PEP 384)."""
    texts = sorted([*SOURCES.glob("*.c"), *SOURCES.glob("*.h")])
    digest = hashlib.sha256(b"".join(path.read_bytes() for path in texts)).hexdigest()[:16]
    return SOURCES / f"{MODULE}-{digest}.abi3.so"


@cache
def load(path: Path | None = None) -> ModuleType | None:
    """The compiled module with its `ffi` and `lib`; None if it is not there or not for here."""
    path = path or library()
    if not path.exists():
        return None
    loader = importlib.machinery.ExtensionFileLoader(MODULE, str(path))
    spec = importlib.util.spec_from_loader(MODULE, loader)
    if spec is None:
        return None
    try:
        module = importlib.util.module_from_spec(spec)
        loader.exec_module(module)
    except ImportError as error:  # made on a system with a newer C library, for instance
        log.warning("the native media path cannot be used here: %s", error)
        return None
    return module
