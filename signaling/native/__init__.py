"""The native media path: optional C code that forwards packets without a Python call for each
subscriber, and records them without one for each frame.

`load` finds what `signaling.native.build` made of exactly these sources, here or for the wheel.
"""

import hashlib
import importlib.util
import logging
import os
from functools import cache
from pathlib import Path
from types import ModuleType
from typing import Any

from signaling.shared.files import children, exists

MODULE = "_media"
SOURCES = Path(__file__).parent
HEADERS = ("media.h", "recorder.h")
SETTING = "CHIBO_MEDIA_NATIVE"  # "0" forces the Python path

log = logging.getLogger(__name__)


def declarations() -> str:
    """Returns the C declarations in HEADERS, which are written so that cffi can parse them."""
    return "".join((SOURCES / name).read_text("utf-8") for name in HEADERS)


def library() -> Path:
    """Returns the compiled library's path, named by its sources' hash (stable ABI, PEP 384)."""
    texts = sorted([*children(SOURCES, "*.c"), *children(SOURCES, "*.h")])
    digest = hashlib.sha256(b"".join(path.read_bytes() for path in texts)).hexdigest()[:16]
    return SOURCES / f"{MODULE}-{digest}.abi3.so"


@cache
def load(path: Path | None = None) -> ModuleType | None:
    """Loads the compiled cffi module; returns None if it is missing or incompatible."""
    path = path or library()
    if not exists(path):
        return None
    spec = importlib.util.spec_from_file_location(MODULE, path)
    if spec is None or spec.loader is None:
        return None
    try:
        module = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(module)
    except ImportError as error:  # made on a system with a newer C library, for instance
        log.warning("the native media path cannot be used here: %s", error)
        return None
    return module


def native_module() -> ModuleType | None:
    """Returns the compiled module, or None if it is not built or is switched off."""
    return None if os.environ.get(SETTING, "1") == "0" else load()


@cache
def uncleared(ffi: Any) -> Any:
    """Returns a function like `ffi.new` for output buffers, which need not be zeroed."""
    return ffi.new_allocator(should_clear_after_alloc=False)
