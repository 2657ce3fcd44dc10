"""Tests that a modified server cannot adopt a text other than the one the ballots signed."""

import hashlib
import io
import zipfile
from collections.abc import Callable
from dataclasses import replace

import pytest

from server.base.texts import in_wording
from server.documents.reports.bundle import report_contents
from server.session.law.drafts import revision
from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.log.events import Event, RevisionCause, TaskGiven, TaskWithdrawn, VoteAnnounced
from server.session.log.resolution import Part, text_hash, with_part
from server.verify.chain import read_log
from server.verify.files.documents import wording_faults
from server.verify.findings import Findings
from server.verify.log.drafts import adoptions
from server.verify.source import ZipSource
from tests.support.drafting import TEXT, adopt, amend, at_draft, current, debated, seen
from tests.support.evidence import faults, lines
from tests.support.meeting import Meeting

FORGED = "command-forged"
DEARER = with_part(TEXT, Part("levy", "point", "Mỗi đảng viên góp 5.000.000 đồng."))


def revised(m: Meeting, cause: RevisionCause = "edited", command: str | None = FORGED) -> Meeting:
    m.append([revision(m.state, "i2", DEARER, cause)], "p01", command)
    return m


def announced_with(m: Meeting, *following: Event) -> Meeting:
    """Passes the open vote and appends these events instead of the lawful consequences."""
    for person in ("p01", "p02", "p03"):
        m.cast(person, "approve")
    m.give("p01", "close-vote", motion="m1")
    result = VoteAnnounced("m1", 3, 0, 0, 2, 5, 3, True, "3/5, cần 3: thông qua")
    m.append([result, *following], "p01", FORGED)
    return m.give("p04", "ask-floor")


def in_vote() -> Meeting:
    return at_draft().give("p01", "put-draft", item="i2", version=1)


def appended(m: Meeting, event: Event) -> Meeting:
    m.append([event], "p01", FORGED)
    return m


def opened_on(m: Meeting) -> Meeting:
    """Forges the opening of the vote on draft version 1, ignoring any later changes."""
    return appended(m, in_vote().entries[-1].logged().event)


def proposed() -> Meeting:
    m = at_draft()
    return m.give("p01", "put-draft", **seen(m), open=False)


def put_with_unsettled_task() -> Meeting:
    m = at_draft(replace(TEXT, tasks=(replace(TEXT.tasks[0], unsettled=True),)))
    motion = proposed().entries[-1].logged().event
    question = replace(motion.draft, hash=text_hash(current(m)))
    digest = hashlib.sha256(f"{motion.text}\n{question.hash}".encode()).hexdigest()
    return appended(m, replace(motion, draft=question, hash=digest))


LEVY_TASK = TaskGiven("t1", "p04", "Thu tiền", "2026-12-20", "m1")
FORGERIES: dict[str, tuple[Callable[[], Meeting], str]] = {
    "changed in the vote": (lambda: revised(in_vote()), "thay đổi dự thảo đang biểu quyết"),
    "changed after it": (lambda: revised(adopt(at_draft())), "hoặc đã thông qua"),
    "as if circulated": (lambda: revised(adopt(at_draft()), "circulated", None), "đã thông qua"),
    "as if voted": (lambda: revised(at_draft(), "voted"), "một lần biểu quyết không có"),
    "an earlier version": (
        lambda: opened_on(revised(proposed(), command="edit")),
        "không phải bản",
    ),
    "an amendment passed over": (lambda: opened_on(amend(proposed())), "bỏ qua đề nghị sửa"),
    "an unsettled task": (put_with_unsettled_task, "việc giao chưa được xác nhận"),
    "another task": (lambda: announced_with(in_vote(), LEVY_TASK), "giao việc khác với nghị quyết"),
    "no task": (lambda: announced_with(in_vote()), "chưa được ghi đủ"),
    "a later task": (
        lambda: appended(adopt(at_draft()), replace(LEVY_TASK, id="t2")),
        "giao việc khác với nghị quyết",
    ),
    "a task dropped": (lambda: appended(adopt(at_draft()), TaskWithdrawn("t1")), "bỏ một việc"),
    "a result ignored": (
        lambda: announced_with(amend(at_draft()).give("p01", "put-amendment", amendment="a1")),
        "khác với kết quả biểu quyết riêng",
    ),
}


@pytest.mark.parametrize("name", FORGERIES)
def test_verifier_and_replay_both_detect_draft_forgery(name: str) -> None:
    forge, why = FORGERIES[name]
    m = forge()
    assert any(why in fault for fault in faults(m.entries)), faults(m.entries)
    assert list(find_breaches("s1", [entry.logged() for entry in m.entries]))


def test_verifier_reconstructs_adopted_text_independently() -> None:
    m = debated()
    [adoption] = adoptions(read_log(lines(m.entries).splitlines(), Findings()))
    assert (adoption.version.number, adoption.version.hash) == (6, text_hash(current(m)))
    assert [row["text"] for row in adoption.version.text["parts"]] == [
        part.text for part in current(m).parts
    ]


def quotation_faults(m: Meeting, old: bytes = b"", new: bytes = b"") -> list[str]:
    """Returns the faults of the sealed documents, with `old` replaced in the minutes."""
    with in_wording(m.state.convened.wording):
        _, files = report_contents("s1", m.entries)
    log = read_log(lines(m.entries).splitlines(), Findings())
    changed = {"minutes.html": files["minutes.html"].replace(old, new)}
    with zipfile.ZipFile(io.BytesIO(), "w") as package:
        for name, data in (files | changed).items():
            package.writestr(name, data)
        faults = wording_faults(ZipSource(package), log, m.state.minutes_hash)
    return [fault.sentence for fault in faults]


def test_minutes_need_not_repeat_the_attached_resolution() -> None:
    assert quotation_faults(debated().to_close()) == []


def test_minutes_of_wording_4_that_misquote_the_adopted_text_are_detected(monkeypatch) -> None:
    monkeypatch.setattr(events, "WORDING", 4)
    with in_wording(4):
        m = debated().to_close()
    assert quotation_faults(m) == []
    [fault] = quotation_faults(m, b"400 m", b"40 m")
    assert "“Lắp xong 400 m ống nước cho khu Nà Lúa.”" in fault
