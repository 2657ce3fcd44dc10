"""Sentences belong in the catalogues. A Python file with Vietnamese is listed with its kind."""

import ast
import re
from pathlib import Path
from unicodedata import normalize

import pytest

ROOT = Path(__file__).parents[2]
FOLDERS = ("server", "signaling", "recording", "voting", "web/src")
VIETNAMESE = re.compile("[À-ÖØ-öø-ưẠ-ỹ]")

# Each kind's modules, by folder.
ALLOWED = {
    "record": {
        "server": "config",
        "server/documents/issuing": "kinds",
        "server/meeting/convening": "attachments preparation",
        "server/session/minutes": "document numbers",
        "server/session/minutes/earlier": "law0 minutes report",
        "server/store/accounts": "rulings",
        "server/store/migrations/versions": "v0067_member_periods v0079_group_reminders",
        # A session's log stores every rule with its note and source.
        "voting": (
            "rules_archive rules_ballots rules_boxes rules_course rules_data rules_open "
            "rules_product rules_renewed rules_roster rules_telephone"
        ),
    },
    "parser of Vietnamese text": {
        "server/session/minutes/current": "resolution",
        "server/accounts/messages": "wording",
        "server/accounts/people/lists": (
            "cells decoding legacy_fonts organisation party_cells places remarks rows "
            "syllables titles"
        ),
        "server/base": "names search_terms short_names user_text",
        "server/documents/issuing": "corrections decided text_check",
        "server/documents/papers": "fonts pasted spoken_form structure",
        "server/documents/papers/pdf": (
            "ink layout letterheads page_notes page_words paragraph_breaks typed_words"
        ),
        "server/meeting/convening": "named_months",
        "server/meeting/convening/resolution": "frame lines task_cells task_table",
        "server/ops/onboarding": "bodies cells",
        "server/ops/setup": "command questions",
        "server/oversight/monthly_summaries": "document",
        "server/session/log": (
            "resolution resolution_labels resolution_outline resolution_references"
        ),
        "server/session/law": "assignments",
        "server/session/minutes": "phrases",
        "voting": "wording",
    },
    "demo data": {
        "recording": "synthetic",
        "server/demo": (
            "chair history lan neighbours once people run script seed short_session "
            "simulation sip year"
        ),
    },
    "catalogue of a library that reads no file": {"voting": "rules_english texts"},
}


def has_inline_vietnamese(source: str) -> bool:
    """Comments and docstrings may quote Vietnamese."""
    source = normalize("NFC", source)
    nodes = list(ast.walk(ast.parse(source))) if VIETNAMESE.search(source) else []
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    return any(
        VIETNAMESE.search(str(node.value))
        for node in nodes
        if isinstance(node, ast.Constant) and node not in docstrings
    )


@pytest.mark.parametrize(
    ("source", "found"),
    [
        ('print("Đã xong.")', True),
        ('print(f"{n} tệp")', True),
        ('"""Reads “ngày”."""\nsize = "2 × 3"  # tệp', False),
    ],
)
def test_scan_finds_strings_but_no_comments(source: str, found: bool) -> None:
    assert has_inline_vietnamese(source) == found


def test_only_listed_files_have_inline_vietnamese() -> None:
    listed = {
        ROOT / folder / f"{name}.py"
        for folders in ALLOWED.values()
        for folder, names in folders.items()
        for name in names.split()
    }
    files = {file for folder in FOLDERS for file in (ROOT / folder).rglob("*.py")}
    assert not listed - files
    unlisted = [file for file in files - listed if has_inline_vietnamese(file.read_text("utf-8"))]
    assert not unlisted, "move the sentences to a catalogue, in both languages"
