"""Tests the law version of a log. Each log keeps the verdict of the law that it was held under."""

from collections.abc import Mapping
from typing import Any


def under_law(summons: Mapping[str, Any], version: int) -> bool:
    """Whether the session uses this version of the rules of procedure, or a later one."""
    return bool(summons.get("law", 0) >= version)
