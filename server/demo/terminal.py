"""The demo's terminal output, which is in English like the README."""

import sys
from contextlib import suppress
from typing import Any

QUESTIONS = {
    "lawful": "Procedure followed",
    "intact": "Record unchanged",
    "witnesses": "Members confirm",
}
ANSWERS = {"good": "yes", "open": "not fully checked", "doubt": "ask again", "bad": "no"}


def say(line: str) -> None:
    """Prints a line, tolerating a closed terminal or one that cannot show Vietnamese."""
    encoding = sys.stdout.encoding
    with suppress(OSError):
        print(line.encode(encoding, "replace").decode(encoding), flush=True)


def step(line: str) -> None:
    say(f"  {line}")


def show_verdict(verdict: dict[str, Any]) -> None:
    step("Verdict:")
    for key, question in QUESTIONS.items():
        answer = verdict["answers"][key]
        step(f"  {question}: {ANSWERS[answer['tone']]}")
        warnings = (
            ground for ground in answer["grounds"] if ground["tone"] not in ("good", "info")
        )
        for ground in warnings:
            step(f"    {ground['english'] or ground['sentence']}")
