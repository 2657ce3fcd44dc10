"""Tests votes on a draft resolution, on its points and on amendments to it."""

import hashlib
import random
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

import pytest

from server.documents.search.log_passages import passages_of
from server.session.law.refusal import Unlawful
from server.session.log.decided import adopted_texts
from server.session.log.resolution import Part, text_hash
from server.session.log.resolution_nesting import nested
from server.session.minutes.document import Paragraph, plain
from server.session.minutes.facts import fold_ended_log
from server.session.minutes.minutes import report_document
from tests.server.session.amending import amendment
from tests.support.drafting import (
    LABOUR,
    LEVY,
    TEXT,
    adopt,
    amend,
    at_draft,
    circulated,
    current,
    debated,
    decide,
    edited,
    holds,
    proposed,
    seen,
    taken,
    with_task,
    words,
)
from tests.support.hall import hall
from tests.support.meeting import Meeting, at_vote
from tests.support.sealed import sealed_texts


def bar(m: Meeting) -> list[str]:
    step = m.view("p01").next
    always = ("postpone_item", "previous_item")
    return [act.code for act in (step.act, *step.others) if act and act.code not in always]


def test_ballots_on_draft_sign_hash_of_its_text() -> None:
    m = at_draft()
    assert bar(m) == ["put_draft", "edit_draft"]
    act = m.view("p01").next.act
    motion = m.give("p01", act.command, **act.body).view("p05").motion
    assert (motion.state, motion.text) == ("open", "Thông qua Nghị quyết tháng 12, bản số 1")
    assert (
        motion.hash
        == hashlib.sha256(f"{motion.text}\n{text_hash(nested(TEXT))}".encode()).hexdigest()
    )
    of_text_alone = m.ballot(
        "p05", "approve", motion_hash=hashlib.sha256(motion.text.encode()).hexdigest()
    )
    assert m.refused("p05", "cast-ballot", **of_text_alone).code == "ballot_wrong_motion_text"
    [adopted] = adopted_texts(decide(m, passes=True).state)
    assert (adopted.text, adopted.version, adopted.motion) == (nested(TEXT), 1, "m1")
    assert bar(m) == ["finish_item"]
    holds(m)


def test_draft_is_frozen_during_vote_and_after_adoption() -> None:
    m = amend(at_draft()).give("p01", "take-amendment", amendment="a1")
    attempts: dict[str, dict[str, Any]] = {
        "edit-draft": edited(m, "levy", LEVY),
        "restore-part": {**seen(m), "part": "levy"},
        "set-aside-amendment": {"amendment": "a1"},
        "propose-amendment": {**seen(m), "action": "delete", "part": "pipe"},
        "withdraw-draft": {"item": "i2"},
    }
    m.give("p01", "put-draft", **seen(m))
    assert {m.refused("p01", name, **body).code for name, body in attempts.items()} == {
        "draft_in_vote"
    }
    decide(m, passes=True)
    attempts |= {"put-draft": seen(m), "put-point": {**seen(m), "part": "levy"}}
    assert {m.refused("p01", name, **body).code for name, body in attempts.items()} == {
        "draft_adopted"
    }


def test_adopting_draft_assigns_its_tasks_and_forbids_changing_them() -> None:
    m = adopt(at_draft())
    [task] = m.view("p04").work.tasks
    assert (task.name, task.text, task.due, task.item) == (
        "Đảng viên 04",
        "Mua ống nước",
        "2026-12-20",
        2,
    )
    later = {"person": "p05", "text": "Thu 500.000 đồng", "due": "2026-12-25"}
    assert m.refused("p01", "give-task", **later, motion="m1").code == "task_not_in_draft"
    assert m.refused("p01", "withdraw-task", task="t1").code == "task_of_adopted_draft"
    assert m.give("p01", "give-task", **later).view("p05").work.tasks[1].item is None


def test_draft_with_invalid_task_cannot_be_put_to_vote() -> None:
    m = circulated()
    m.append([amendment(m.state, {"p04": None})], "p01")
    m.gather().open().roll_call().to_items().to_vote()
    assert "“Mua ống nước” giao cho người không có" in m.view("p01").next.blocked.reason
    m.give("p03", "edit-draft", **with_task(m, person="p05", due="2026-12-02"))
    assert m.refused("p01", "put-draft", **seen(m)).code == "draft_task_deadline"
    m.give("p03", "edit-draft", **with_task(m, person="p05", due="2026-12-03"))
    m.give("p01", "put-draft", **seen(m)).wait(5 * 3600)  # past midnight
    holds(decide(m, passes=True))


def test_open_amendments_must_be_settled_before_voting_on_draft() -> None:
    m = amend(amend(at_draft()), "p05", "pipe", "Lắp xong 300 m.")
    refusal = m.refused("p01", "put-draft", **seen(m))
    assert refusal.reason.startswith("Còn 2 đề nghị sửa chưa được xem xét")
    assert bar(m) == ["take_amendment", "set_aside_amendment", "put_amendment"]
    assert m.view("p01").next.act.params == {"name": "Đảng viên 04", "place": "điểm 2", "count": 2}
    m.give("p01", "take-amendment", amendment="a1").give(
        "p03", "set-aside-amendment", amendment="a2"
    )
    assert bar(m) == ["put_draft", "edit_draft"]


@pytest.mark.parametrize(
    ("action", "body", "place"),
    [
        ("change", {"text": LABOUR}, "điểm 2"),
        ("delete", {}, "điểm 2"),
        ("add", {"text": LABOUR}, "điểm 3"),
    ],
)
def test_bar_and_ballot_give_a_point_its_present_number(
    action: str, body: dict[str, str], place: str
) -> None:
    m = taken(proposed(at_draft(), action, "canal", **body), "delete", "levy", by="p05")
    assert m.view("p01").next.act.params["place"] == place
    assert f" {place} " in m.give("p01", "put-amendment", amendment="a1").view("p05").motion.text


def test_bar_names_the_version_of_a_point_that_is_gone() -> None:
    m = taken(amend(at_draft()), "delete", "levy", by="p05")
    assert m.view("p01").next.act.params["place"] == "điểm 2 của bản số 1"


@pytest.mark.parametrize("before", [None, "take-amendment", "set-aside-amendment"])
@pytest.mark.parametrize("passes", [True, False])
def test_voted_amendment_decides_points_wording_and_blocks_direct_edits(
    before: str | None, passes: bool
) -> None:
    m = amend(at_draft())
    if before:
        m.give("p01", before, amendment="a1")
    decide(m.give("p01", "put-amendment", amendment="a1"), passes)
    assert words(m, "levy") == (LABOUR if passes else LEVY)
    overruled = edited(m, "levy", LEVY if passes else LABOUR)
    assert (
        m.refused("p03", "edit-draft", **overruled).reason
        == "Hội nghị đã biểu quyết riêng về điểm 2."
    )
    assert m.refused("p01", "finish-item", item="i2").code == "item_not_voted"
    assert bar(amend(m, "p05", text=LEVY if passes else LABOUR))[0] == "put_amendment"
    holds(m)


@pytest.mark.parametrize(("passes", "left"), [(True, LEVY), (False, None)])
def test_contested_point_is_kept_only_with_majority(passes: bool, left: str | None) -> None:
    m = at_draft()
    m.give("p01", "put-point", **seen(m), part="levy")
    assert m.view("p05").motion.text == f"Giữ điểm 2 trong dự thảo: {LEVY}"
    assert words(decide(m, passes), "levy") == left
    assert m.state.work.tasks == {}
    holds(m)


def test_rejected_draft_can_be_edited_and_voted_again() -> None:
    m = at_draft()
    decide(m.give("p01", "put-draft", **seen(m)), passes=False)
    assert (bar(m), m.view("p05").drafts[0].state) == (["finish_item", "edit_draft"], "rejected")
    assert (adopted_texts(m.state), m.state.work.tasks) == ([], {})
    m.give("p03", "edit-draft", **edited(m, "levy", LABOUR))
    assert bar(m) == ["put_draft", "edit_draft", "finish_item"]
    assert [adopted.version for adopted in adopted_texts(adopt(m).state)] == [2]
    holds(m)


def test_voided_vote_can_be_repeated_only_on_unchanged_draft() -> None:
    m = at_draft()
    m.give("p01", "put-draft", **seen(m)).give("p01", "void-vote", motion="m1", reason="Mất điện")
    assert bar(m)[0] == "repeat_vote"
    first, second = m.give("p01", "repeat-vote", motion="m1").state.motions.values()
    assert (second.hash, second.draft, second.attempt) == (first.hash, first.draft, 2)
    m.give("p01", "void-vote", motion="m2", reason="Còn ý kiến")
    assert amend(m).refused("p01", "repeat-vote", motion="m2").code == "amendments_open"
    m.give("p01", "take-amendment", amendment="a1")
    assert m.refused("p01", "repeat-vote", motion="m2").code == "draft_motion_outdated"
    assert bar(m)[0] == "put_draft"
    holds(adopt(m))


def test_adjournment_without_quorum_leaves_draft_unadopted() -> None:
    m = amend(at_draft()).drop("p02", "p04", "p05")
    assert m.refused("p01", "put-amendment", amendment="a1").code == "vote_lacks_half"
    m.give("p01", "adjourn", reason="Mất mạng", until="2026-12-10T12:00:00Z")
    minutes, report = sealed_texts(m)
    assert "Đề nghị chưa được xem xét.\nDự thảo (bản số 1) chưa được thông qua." in minutes
    assert "Lắp xong" not in minutes + report


def test_postponed_item_keeps_draft_for_later_vote() -> None:
    m = at_draft().give("p01", "postpone-item", item="i2", reason="Chờ số liệu")
    m.give("p01", "recess").give("p03", "edit-draft", **edited(m, "levy", LABOUR))
    assert m.give("p01", "resume").refused("p01", "put-draft", **seen(m)).code == "item_not_current"
    holds(adopt(m.item("i2")))


def test_draft_started_in_session_replaces_agendas_motion() -> None:
    m = at_vote().give("p03", "edit-draft", item="i2", version=0, text=asdict(TEXT))
    assert (bar(m)[0], m.view("p05").motion) == ("put_draft", None)
    assert bar(adopt(m)) == ["finish_item"]


def test_plain_resolution_motion_does_not_adopt_draft_text() -> None:
    m = at_draft()
    text = "Thông qua Nghị quyết tháng 12"
    m.give("p01", "propose-motion", item="i2", text=text, decision="resolution")
    assert (bar(m)[0], m.view("p05").motion.id) == ("open_vote", "m1")
    assert '"draft"' not in m.entries[-1].body
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    assert adopted_texts(m.state) == []
    assert "Dự thảo (bản số 1) chưa được thông qua." in m.state.minutes_text
    holds(m)


@pytest.mark.parametrize(
    ("passages", "code"),
    [
        (["Khiển trách đồng chí Đảng viên 05."], "wording_sanctions"),
        (["Chi bộ cảnh cáo người sau đây:", "Đảng viên 05."], "wording_sanctions"),
        (["Bầu bổ sung chi ủy viên."], "wording_other_kind"),
        (["Không có ai bị xử lý kỷ luật.", "Giao đồng chí Đảng viên 05 sửa mương."], None),
    ],
)
def test_vote_on_draft_mentioning_sanction_or_election_needs_stated_reason(
    passages: list[str], code: str | None
) -> None:
    parts = tuple(Part(f"x{n}", "point", text) for n, text in enumerate(passages))
    m = at_draft(replace(TEXT, parts=(*TEXT.parts, *parts)))
    assert ("doubt" in m.view("p01").next.act.params) == (code is not None)
    if code:
        assert m.refused("p01", "put-draft", **seen(m)).code == code
    decide(m.give("p01", "put-draft", **seen(m), why_ordinary="Chỉ nhắc lại"), passes=True)
    assert ("Chỉ nhắc lại" in m.view("p01").minutes_draft) == (code is not None)
    holds(m)


def test_vote_on_amendment_is_refused_for_sanction_wording_not_for_a_name() -> None:
    m = amend(amend(at_draft(), text="Khai trừ đồng chí Đảng viên 05."), text="Giao Đảng viên 05.")
    assert m.refused("p01", "put-amendment", amendment="a1").code == "wording_sanctions"
    m.give("p01", "put-amendment", amendment="a2")


def test_draft_vote_stays_secret_after_edit_and_assigns_tasks() -> None:
    m = hall("resolution").give("p03", "edit-draft", item="i1", version=0, text=asdict(TEXT))
    m.give("p01", "put-draft", item="i1", version=1, open=False).propose("secret", of="m2").openly()
    m.give("p03", "edit-draft", item="i1", version=1, text=asdict(replace(TEXT, title="Mới")))
    assert m.press().motion.slip
    m.board().collected().give("p01", "void-vote", motion=m.motion.id, reason="Phát nhầm phiếu")
    assert m.on_paper([6, 3, 0]).passed
    assert [adopted.version for adopted in adopted_texts(m.state)] == [2]
    assert [task.text for task in m.state.work.tasks.values()] == ["Mua ống nước"]
    m.closed().holds()


def report_text(m: Meeting) -> str:
    facts = fold_ended_log("s1", [entry.logged() for entry in m.entries]).ended
    return "\n".join(
        plain(block) for block in report_document(facts).blocks if isinstance(block, Paragraph)
    )


@pytest.mark.usefixtures("wording_3")
def test_minutes_report_and_search_include_adopted_text_and_amendments() -> None:
    m = debated().to_close()
    for document in (m.state.minutes_text, report_text(m)):
        for passage in (
            "Đảng viên 05 đề nghị sửa điểm 1 (bản số 1) thành: “Lắp xong 300 m ống nước”. "
            "Đã tiếp thu vào bản số 2. Sau đó giữ như cũ",
            "Đảng viên 06 đề nghị thêm điểm 4 (bản số 3): “Trồng cây”. Đề nghị đã được rút.",
            "biểu quyết riêng và thông qua; đã đưa vào bản số 4.",
            "Bản số 6 được sửa theo ý kiến của đồng chí Đảng viên 02.",
            "Toàn văn đã thông qua: Nghị quyết tháng 12 (bản số 6).",
            f"3. {LABOUR}",
            "Việc giao: Chi đoàn dọn vệ sinh hằng tuần.",
        ):
            assert passage in document
        assert ("500.000" in document, "Gửi nhầm" in document) == (False, False)
    indexed = {(hit.kind, hit.text, hit.name) for hit in passages_of(m.state, [])}
    assert {("resolution", LABOUR, ""), ("opinion", "Trồng cây.", "Đảng viên 06")} <= indexed
    holds(m)


def any_command(m: Meeting, chance: random.Random) -> tuple[str, dict[str, Any]]:
    draft = m.state.drafts["i2"]
    part = chance.choice([*(row.id for row in current(m).parts), "levy"])
    text = chance.choice([LEVY, LABOUR, "Trồng cây.", "Thăm hộ nghèo."])
    of_part = {**seen(m), "part": part}
    named = {"amendment": f"a{len(draft.amendments) - chance.randrange(3)}"}
    proposal = {**of_part, "action": chance.choice(["change", "delete", "add"]), "text": text}
    return chance.choice(
        [
            *[("propose-amendment", {**proposal, "person": f"p0{chance.randint(1, 6)}"})] * 3,
            *((f"{verb}-amendment", named) for verb in ("take", "set-aside", "withdraw", "put")),
            ("edit-draft", edited(m, part, text)),
            ("edit-draft", edited(m, part, text) | named),
            ("restore-part", of_part),
            ("put-point", {**of_part, "open": chance.random() < 0.8}),
            ("repeat-vote", {"motion": f"m{len(m.state.motions)}"}),
        ]
    )


@pytest.mark.parametrize("seed", range(6))
@pytest.mark.slow
def test_adopted_text_matches_displayed_draft_after_random_debate(seed: int) -> None:
    m, chance = at_draft(), random.Random(seed)
    for _ in range(60):
        command, body = any_command(m, chance)
        with suppress(Unlawful):
            m.give("p01", command, **body)
        if m.state.pending and chance.random() < 0.3:
            m.give("p01", "void-vote", motion=m.state.pending.id, reason="Nhầm")
        elif m.state.pending:
            decide(m, passes=chance.random() < 0.5)
    for _ in range(60):
        view = m.view("p01")
        if view.drafts[0].state == "adopted":
            break
        if m.give("p01", view.next.act.command, **view.next.act.body).state.pending:
            decide(m, passes=True)
    shown = [part.text for part in view.drafts[0].parts if part.change != "deleted"]
    assert [[part.text for part in adopted.text.parts] for adopted in adopted_texts(m.state)] == [
        shown
    ]
    holds(m.to_close())
