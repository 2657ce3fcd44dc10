"""The source code reads only declared settings, and a mistyped name gets a suggestion."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from server.ops.setting_names import INTERNAL, closest_setting, is_known_setting

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[4]
NAME = re.compile(r"(?:CHIBO|LIVEKIT)_[A-Z0-9_]*[A-Z0-9]")


def read_by_the_source() -> Iterator[str]:
    """Yields the setting names that occur as whole string literals in the source code."""
    for package in ("server", "signaling", "recording"):
        for path in (ROOT / package).rglob("*.py"):
            source = path.read_text("utf-8")
            if not NAME.search(source):
                continue
            for node in ast.walk(ast.parse(source)):
                if isinstance(node, ast.Constant) and NAME.fullmatch(str(node.value)):
                    yield str(node.value)


def test_source_code_reads_only_known_settings() -> None:
    read = set(read_by_the_source())
    assert len(read) > 40
    new = [name for name in read if not is_known_setting(name) and name not in INTERNAL]
    assert not new, "declare them in server/ops/settings.toml"


def test_mistyped_setting_name_suggests_closest_match() -> None:
    assert closest_setting("CHIBO_PUBLIC_ULR") == "CHIBO_PUBLIC_URL"
    assert closest_setting("CHIBO_TLS_CERTIFICATE") == "CHIBO_TLS_CERT"
    assert closest_setting("CHIBO_COFFEE_MACHINE") == ""
    assert is_known_setting("LIVEKIT_API_SECRET_FILE")
    assert not is_known_setting("CHIBO_PORT_FILE")
