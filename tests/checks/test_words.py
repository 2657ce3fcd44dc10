"""One word for each thing: no text that people read uses a word that the glossary rules out."""

import ast
import re
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from voting.rules_data import ENTRIES

ROOT = Path(__file__).parents[2]
VIETNAMESE = re.compile(r"[À-ỹ]")
# Exempt: the titles in cells' own lists, earlier wording, fictional speech and cited sources.
OTHERS = (
    "server/accounts/people/lists/",
    "server/session/minutes/earlier/law0.py",
    "server/demo/",
    "server/store/migrations/",
    "voting/rules_",
)
QUOTED = r"'(?:[^'\\\n]|\\.)*'|\"(?:[^\"\\\n]|\\.)*\"|`[^`]*`"
KEYED = re.compile(rf"(?:'([\w. -]+)'|\b(\w+)):\s*({QUOTED})")

NUMBER = re.compile(r"\b\d+ ?(?:phút|giờ|giây|ngày|lần|đồng chí|đảng viên)\b")
# Numbers that no body sets: technical limits, and the fixed steps of buttons.
FIXED = {
    "catalogue: papers_last_hour.vi",
    "web/src/texts/vi/figures.ts: lead.lastHour",
    "web/src/texts/vi/room-systems.ts: status.expected",
    "catalogue: refused.peer_time",
    "catalogue: outgoing.error.night",
    "catalogue: refused.peer_code",
    "web/src/texts/vi/chair-acts.ts: button",
    "web/src/texts/vi/chair-acts.ts: head",
    "web/src/texts/vi/desk.ts: player.ahead",
    "web/src/texts/vi/desk.ts: player.back",
    "web/src/texts/vi/desk.ts: player.step",
    "web/src/texts/vi/entry.ts: help2",
    "web/src/texts/vi/entry.ts: late",
}

Text = tuple[str, str]  # where it stands, and what it says


def of_catalogue(path: Path) -> Iterator[Text]:
    """Yields the texts of a TOML file, without the earlier wordings that old reports need."""

    def flat(table: dict[str, Any], prefix: str) -> Iterator[Text]:
        for key, value in table.items():
            if isinstance(value, dict):
                yield from (
                    flat(value, f"{prefix}{key}.") if not re.fullmatch(r"wording\d+", key) else ()
                )
            else:
                yield prefix + key, str(value)

    return flat(tomllib.loads(path.read_text("utf-8")), "")


def of_web(path: Path) -> Iterator[Text]:
    source = re.sub(r"/\*.*?\*/|<!--.*?-->|(?<!:)//.*", "", path.read_text("utf-8"), flags=re.S)
    for match in KEYED.finditer(source):
        yield match[1] or match[2], match[3][1:-1]
    for match in re.finditer(rf"{QUOTED}|(?<=>)[^<>{{}}]+(?=<)", KEYED.sub("", source)):
        yield "text", match[0]


def of_python(path: Path) -> Iterator[Text]:
    tree = ast.parse(path.read_text("utf-8"))
    described = (ast.Module, ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)
    silent = {
        id(node.body[0].value)
        for node in ast.walk(tree)
        if isinstance(node, described) and node.body and isinstance(node.body[0], ast.Expr)
    }
    for node in ast.walk(tree):
        if (
            isinstance(node, ast.Constant)
            and isinstance(node.value, str)
            and id(node) not in silent
        ):
            yield f"line {node.lineno}", node.value


@cache
def texts() -> tuple[tuple[str, str], ...]:
    """Returns every Vietnamese text with its place, as `file: key`."""
    collected = [(f"voting/rules: {rule.key}", rule.note_vi) for rule in ENTRIES]
    for pattern, read in (
        ("server/*/texts/*.toml", of_catalogue),
        ("server/**/texts.toml", of_catalogue),
        ("server/verify/catalogue/*.toml", of_catalogue),
        ("web/src/**/*.ts", of_web),
        ("web/src/**/*.svelte", of_web),
        ("web/index.html", of_web),
        ("server/**/*.py", of_python),
        ("voting/*.py", of_python),
        ("signaling/**/*.py", of_python),
    ):
        for path in sorted(ROOT.glob(pattern)):
            name = path.relative_to(ROOT).as_posix()
            if not name.startswith(OTHERS):
                collected += [(f"{name}: {key}", text) for key, text in read(path)]
    pages = [*ROOT.glob("docs/guide/*.md"), *ROOT.glob("docs/operating/**/*.md")]
    for page in (ROOT / "README.vi.md", *sorted(pages)):
        lines = enumerate(page.read_text("utf-8").splitlines(), 1)
        collected += [(f"{page.relative_to(ROOT)}: line {number}", line) for number, line in lines]
    return tuple((where, text) for where, text in collected if VIETNAMESE.search(text))


def forbidden_words() -> dict[str, re.Pattern[str]]:
    """Returns a pattern for each word in the glossary's last column, with its allowed phrases."""
    glossary = (ROOT / "docs/reference/glossary.md").read_text("utf-8")
    party_terms = glossary.partition("\n## Technical terms\n")[0]
    rows = [line for line in party_terms.splitlines() if line.startswith("| ")]
    patterns = {}
    for cell in (row.split("|")[-2].strip() for row in rows[1:]):
        for word, but in re.findall(r"([^,(]+?)(?: \(but ([^)]+)\))?(?:, |$)", cell):
            allowed = "|".join(map(re.escape, but.split(", "))) if but else r"(?!)"
            patterns[word] = re.compile(rf"(?:{allowed})|(?P<out>\b{re.escape(word)}\b)", re.I)
    return patterns


def test_scan_finds_server_and_web_texts_and_forbidden_words() -> None:
    files = {where.partition(":")[0] for where, _ in texts()}
    assert len(texts()) > 2000
    assert {"web/src/texts/vi/vote.ts", "server/base/names.py", "docs/guide/dang-vien.md"} <= files
    assert any(re.search(r"/session(/texts)?\.toml$", file) for file in files)
    assert len(forbidden_words()) > 50
    assert forbidden_words()["sổ"].fullmatch("sổ tay")["out"] is None  # type: ignore[index]


@pytest.mark.parametrize("word", forbidden_words())
def test_no_text_uses_a_forbidden_word(word: str) -> None:
    rule = forbidden_words()[word]
    uses = [
        f"{where}: {text}"
        for where, text in texts()
        if any(match["out"] for match in rule.finditer(text))
    ]
    assert not uses, "\n".join(uses)


def test_texts_do_not_hard_code_adjustable_numbers() -> None:
    """A text that states a minimum length would be wrong once a ruling changes that length."""
    ours = ("web/src/texts/", "catalogue:", "voting/")
    keyed = ((re.sub(r"^\S+\.toml", "catalogue", where), text) for where, text in texts())
    counted = {where for where, text in keyed if where.startswith(ours) and NUMBER.search(text)}
    assert counted == FIXED


def test_texts_for_every_kind_of_session_do_not_say_that_the_cell_acts() -> None:
    """Party groups and the cell's committee use the same room, console and minutes."""
    files = re.compile(
        r"/vi/(box|chair|course|draft|guest-page|late|names|reader|room(?!-systems)|slip|vote)"
        r"|/session/texts/(drafts|guests|record|reports)\."
    )
    other_use = re.compile(r"(bí thư|của|T/M|Lưu) chi bộ|chi bộ giữ lại", re.I)
    shared = [(where, other_use.sub("", text)) for where, text in texts() if files.search(where)]
    assert len(shared) > 500
    assert not [where for where, text in shared if "chi bộ" in text.lower()]
