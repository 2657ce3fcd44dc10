"""Every refusal that the code can give has a sentence, and every sentence its parameters."""

import ast
import re
from functools import cache
from pathlib import Path

import pytest

from server.base.texts import UnknownText, catalogue, say
from voting.ballot import Refusal

SERVER = Path(__file__).parents[3] / "server"
REFUSALS = ("BadInput", "NotSignedIn", "Forbidden", "NotFound", "Conflict", "TooLarge", "TooMany")
REFUSALS += ("Unavailable",)


@cache
def raised() -> list[tuple[str, str, set[str]]]:
    """(file, code, parameters) of every refusal written out in the server's source."""
    found = []
    for path in sorted(SERVER.rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text("utf-8"))):
            if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Name):
                continue
            if node.func.id not in REFUSALS or not node.args:
                continue
            code = node.args[0]
            if isinstance(code, ast.Constant) and isinstance(code.value, str):
                given = {word.arg for word in node.keywords if word.arg}
                open_ended = any(word.arg is None for word in node.keywords)
                found.append((path.name, code.value, {"*"} if open_ended else given))
    return found


def test_a_parameter_that_ends_a_sentence_gets_no_second_stop() -> None:
    for typed, shown in (("Mưa", "Mưa."), ("Mưa.", "Mưa."), ("Mưa!", "Mưa!"), ("Mưa…", "Mưa…")):
        said = say("notice.document_withdrawn", name="a", title="b", reason=typed)
        assert said.endswith(f"Lý do: {shown}")


def test_every_refusal_has_its_sentence() -> None:
    assert len(raised()) > 50
    missing = []
    for file, code, given in raised():
        text = catalogue().get(f"refused.{code}")
        wanted = set(re.findall(r"{(\w+)}", text or ""))
        if text is None or ("*" not in given and not wanted <= given):
            missing.append(f"{file}: {code} {sorted(wanted - given)}")
    assert not missing


@pytest.mark.parametrize("refusal", Refusal)
def test_a_refused_ballot_gets_a_reason_and_a_remedy(refusal: Refusal) -> None:
    reason, remedy = (say(f"session.refused.ballot_{refusal}.{of}") for of in ("reason", "remedy"))
    assert reason != remedy
    assert "đồng chí" in remedy.lower(), "the remedy does not address the member"


REQUEST = re.compile(r"\b(mời|đề nghị|không cần)\b", re.I)
CALL = re.compile(r"\b(gọi|báo) (ngay )?(cấp ủy|chủ trì|bí thư|người quản trị)", re.I)


def refusals() -> dict[str, str]:
    """What people read last of each refusal, by its code; the law's have a part of their own."""
    law = re.compile(r"session\.refused\.(\w+)\.remedy")
    found = {key: text for key, text in catalogue().items() if key.startswith("refused.")}
    return found | {key: text for key, text in catalogue().items() if law.fullmatch(key)}


def test_every_refusal_of_the_session_law_has_a_remedy() -> None:
    codes = {key.split(".")[2] for key in catalogue() if key.startswith("session.refused.")}
    assert len(codes) > 80
    assert not [code for code in codes if f"session.refused.{code}.remedy" not in catalogue()]


def test_every_refusal_ends_with_what_to_do() -> None:
    """In its last sentence the reader is asked for something, or told that nothing is needed."""
    last = {key: re.split(r"(?<=[.!?]) (?=[A-ZĐ])", text)[-1] for key, text in refusals().items()}
    assert len(last) > 250
    assert not [f"{key}: {text}" for key, text in last.items() if not REQUEST.search(text)]


def test_who_cannot_mend_it_is_told_whom_to_call() -> None:
    """Something that the server depends on is away. What is only busy passes by itself."""
    source = "".join(path.read_text("utf-8") for path in SERVER.rglob("*.py"))
    away = {f"refused.{code}" for code in re.findall(r'\bUnavailable\("(\w+)"', source)}
    away |= {key for key in refusals() if re.search(r"\.recorder_\w+\.remedy", key)}
    away = {key for key in away if "_busy" not in key}
    assert len(away) > 10
    assert not [f"{key}: {refusals()[key]}" for key in away if not CALL.search(refusals()[key])]


def test_an_unknown_code_or_parameter_is_an_error() -> None:
    with pytest.raises(UnknownText):
        say("refused.there_is_no_such_code")
    with pytest.raises(UnknownText):
        say("refused.too_large")
    assert "64 KB" in say("refused.too_large", limit="64 KB")
