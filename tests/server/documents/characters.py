"""Generates characters.json, which tells the web client which characters PDFs can print."""

import json
from itertools import groupby
from pathlib import Path

from server.base.symbol_fonts import BULLETS, SIGNS
from server.documents.render.glyphs import EQUIVALENTS, printable_characters

FILE = Path(__file__).parents[3] / "web/src/lib/i18n/characters.json"


def tables() -> dict[str, object]:
    codes = sorted(map(ord, printable_characters() | EQUIVALENTS.keys()))
    runs = ([code for _, code in run] for _, run in groupby(enumerate(codes), _distance))
    ranges = "".join(f"{chr(run[0])}-{chr(run[-1])}" for run in runs)
    return {"printable": ranges, "signs": SIGNS, "bullets": BULLETS}


def _distance(numbered: tuple[int, int]) -> int:
    return numbered[1] - numbered[0]


if __name__ == "__main__":
    FILE.write_text(json.dumps(tables(), indent=2) + "\n", "utf-8")
