"""Tests that every refusal code has a message whose parameters the code supplies."""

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
    """Returns (file, code, parameters) for every literal refusal in the server's source."""
    calls = []
    for path in sorted(SERVER.rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text("utf-8"))):
            if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Name):
                continue
            if node.func.id not in REFUSALS or not node.args:
                continue
            code = node.args[0]
            if isinstance(code, ast.Constant) and isinstance(code.value, str):
                passed = {word.arg for word in node.keywords if word.arg}
                open_ended = any(word.arg is None for word in node.keywords)
                calls.append((path.name, code.value, {"*"} if open_ended else passed))
    return calls


def test_message_adds_no_full_stop_after_parameter_ending_in_punctuation() -> None:
    for typed, shown in (("Mưa", "Mưa."), ("Mưa.", "Mưa."), ("Mưa!", "Mưa!"), ("Mưa…", "Mưa…")):
        text = say("notice.document_withdrawn", name="a", title="b", reason=typed)
        assert text.endswith(f"Lý do: {shown}")


@pytest.mark.slow
def test_every_refusal_code_has_message_with_supplied_parameters() -> None:
    assert len(raised()) > 50
    missing = []
    for file, code, passed in raised():
        text = catalogue().get(f"refused.{code}")
        wanted = set(re.findall(r"{(\w+)}", text or ""))
        if text is None or ("*" not in passed and not wanted <= passed):
            missing.append(f"{file}: {code} {sorted(wanted - passed)}")
    assert not missing


@pytest.mark.parametrize("refusal", Refusal)
def test_every_ballot_refusal_has_reason_text_and_remedy_text(refusal: Refusal) -> None:
    reason, remedy = (say(f"session.refused.ballot_{refusal}.{of}") for of in ("reason", "remedy"))
    assert reason != remedy
    assert "đồng chí" in remedy.lower(), "the remedy does not address the member"


REQUEST = re.compile(r"\b(mời|đề nghị|không cần)\b", re.I)
CALL = re.compile(r"\b(gọi|báo) (ngay )?(cấp ủy|chủ trì|bí thư|người quản trị)", re.I)


def refusals() -> dict[str, str]:
    """Returns each refusal's message by its code; for a session's refusals, the remedy."""
    law = re.compile(r"session\.refused\.(\w+)\.remedy")
    general = {key: text for key, text in catalogue().items() if key.startswith("refused.")}
    return general | {key: text for key, text in catalogue().items() if law.fullmatch(key)}


def test_every_session_command_refusal_has_remedy_text() -> None:
    codes = {key.split(".")[2] for key in catalogue() if key.startswith("session.refused.")}
    assert len(codes) > 80
    assert not [code for code in codes if f"session.refused.{code}.remedy" not in catalogue()]


def test_every_refusal_message_ends_with_advice() -> None:
    """The last sentence asks the reader to do something, or says that nothing is needed."""
    last = {key: re.split(r"(?<=[.!?]) (?=[A-ZĐ])", text)[-1] for key, text in refusals().items()}
    assert len(last) > 250
    assert not [f"{key}: {text}" for key, text in last.items() if not REQUEST.search(text)]


def test_outage_messages_say_whom_to_call() -> None:
    """Messages about a busy service are exempt, because that passes by itself."""
    source = "".join(path.read_text("utf-8") for path in SERVER.rglob("*.py"))
    away = {f"refused.{code}" for code in re.findall(r'\bUnavailable\("(\w+)"', source)}
    away |= {key for key in refusals() if re.search(r"\.recorder_\w+\.remedy", key)}
    away = {key for key in away if "_busy" not in key}
    assert len(away) > 10
    assert not [f"{key}: {refusals()[key]}" for key in away if not CALL.search(refusals()[key])]


def test_unknown_text_code_or_missing_parameter_raises() -> None:
    with pytest.raises(UnknownText):
        say("refused.there_is_no_such_code")
    with pytest.raises(UnknownText):
        say("refused.too_large")
    assert "64 KB" in say("refused.too_large", limit="64 KB")
