"""No code turns a caller's missing id into an empty string, which would hide it from mypy."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
EMPTY_FOR_MISSING = re.compile(
    r"\b(principal|actor|caller|viewer|who|owner|giver|grantor)"
    r'\.(account|sign_in|member|cell|peer)_id or ""'
)


@pytest.mark.parametrize(
    ("code", "is_found"),
    [
        ('peer_id = call.principal.peer_id or ""', True),
        ('name_of(conn, actor.account_id or "")', True),
        ("name_of(conn, actor.required_account_id)", False),
        ("sender = principal.sign_in_id or principal.peer_id", False),
    ],
)
def test_the_pattern_finds_only_an_empty_fallback(code: str, is_found: bool) -> None:
    assert bool(EMPTY_FOR_MISSING.search(code)) == is_found


def test_a_callers_id_is_required_or_its_absence_is_handled() -> None:
    found = [
        f"{path.relative_to(ROOT)}:{number}"
        for path in sorted((ROOT / "server").rglob("*.py"))
        for number, code in enumerate(path.read_text("utf-8").splitlines(), 1)
        if EMPTY_FOR_MISSING.search(code)
    ]
    assert found == [], "Use `call.account_id` or its like, or test for None."
