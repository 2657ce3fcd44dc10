"""Tests a draft resolution's versions and amendments in the rules, the view and the minutes."""

import json
from dataclasses import asdict, replace
from typing import Any

import pytest

from server.session.law.drafts import circulate
from server.session.law.refusal import Unlawful
from server.session.log import resolution
from server.session.log.resolution import Part
from server.session.view.drafts import version_view
from server.session.view.patch import diff
from tests.support.drafting import (
    LABOUR,
    LEVY,
    TEXT,
    amend,
    at_draft,
    circulated,
    current,
    edited,
    holds,
    seen,
    with_task,
    words,
)
from tests.support.hall import hall
from tests.support.meeting import AGENDA, at_vote, meeting


def test_draft_changes_are_shown_against_last_circulated_version() -> None:
    m = circulated()
    assert circulate(m.state, "p01", "i2", TEXT) == []
    m.append(circulate(m.state, "p02", "i2", replace(TEXT, title="Nghị quyết mới")), "p02")
    m.gather().open()
    with pytest.raises(Unlawful, match="opened_already"):
        circulate(m.state, "p01", "i2", TEXT)
    m.give("p03", "edit-draft", **edited(m, "levy", LABOUR), asked_by="p05")
    [draft] = m.view("p06").drafts
    assert (draft.version, draft.since, draft.title_runs) == (3, 2, [])
    assert [(part.label, part.change, part.changed_in) for part in draft.parts] == [
        ("1.", "kept", None),
        ("2.", "changed", 3),
        ("3.", "kept", None),
    ]
    assert (draft.versions[2].by, draft.versions[2].asked_by) == ("Đảng viên 03", "Đảng viên 05")
    earlier = version_view(m.state, m.state.drafts["i2"], 2)
    assert [run.text for run in earlier.title_runs] == ["Nghị quyết ", "tháng 12", "mới"]
    assert "Lắp xong" not in m.entries[-1].body
    holds(m)


def test_edit_of_stale_draft_version_is_refused() -> None:
    m = at_draft()
    late = edited(m, "pipe", "Lắp xong 300 m.")
    m.give("p03", "edit-draft", **edited(m, "levy", LABOUR))
    refusal = m.refused("p01", "edit-draft", **late)
    assert refusal.reason == "Đồng chí Đảng viên 03 vừa sửa dự thảo thành bản số 2."
    assert m.refused("p01", "edit-draft", **late | {"version": 0}).code == "draft_stale"
    assert m.refused("p01", "put-draft", item="i2", version=1).code == "draft_stale"
    assert m.refused("p04", "edit-draft", **edited(m, "pipe", "x")).status == 403


def test_pasted_draft_is_cleaned_and_empty_rows_dropped() -> None:
    m = at_vote()
    parts = [
        {"id": "a", "kind": "point", "text": " Ho\u0323p\u00a0 dân\u00ad <b> "},
        {"id": "b", "kind": "point", "text": " "},
    ]
    m.give("p03", "edit-draft", item="i2", version=0, text={"title": "Nghị\nquyết", "parts": parts})
    assert current(m) == resolution.ResolutionText(
        "Nghị quyết", (Part("a", "point", "Họp dân <b>", label="1."),)
    )
    holds(m)


def points(count: int, length: int) -> tuple[Part, ...]:
    return tuple(Part(f"p{n}", "point", "a" * length) for n in range(count))


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"title": ""}, "draft_empty"),
        ({"parts": ()}, "draft_empty"),
        ({"parts": points(resolution.MAX_PARTS + 1, 1)}, "draft_parts_too_many"),
        ({"parts": points(1, resolution.MAX_PART + 1)}, "draft_row_too_long"),
        ({"parts": points(11, resolution.MAX_PART)}, "draft_too_long"),
        ({"parts": TEXT.parts * 2}, "draft_ids_repeated"),
        ({"tasks": TEXT.tasks * resolution.MAX_TASKS}, "draft_tasks_too_many"),
        ({"tasks": (replace(TEXT.tasks[0], text=""),)}, "draft_row_empty"),
        ({"tasks": (replace(TEXT.tasks[0], person="p99"),)}, "draft_task_stranger"),
    ],
)
def test_invalid_or_oversized_draft_is_refused_with_remedy(change: dict[str, Any], code: str):
    m = circulated().gather().open()
    refusal = m.refused("p03", "edit-draft", **seen(m), text=asdict(replace(TEXT, **change)))
    assert (refusal.code, bool(refusal.remedy)) == (code, True)


def test_draft_needs_unfinished_ordinary_item_in_full_cell_session() -> None:
    begun = {"version": 0, "text": asdict(TEXT)}
    m = at_vote()
    assert m.refused("p03", "edit-draft", item="i1", **begun).code == "draft_item_done"
    assert m.refused("p03", "edit-draft", item="i3", **begun).code == "draft_item_unfit"
    committee = meeting(kind="committee", items=AGENDA[:1]).gather().open()
    assert committee.refused("p03", "edit-draft", item="i1", **begun).code == "for_the_whole_cell"
    assert "edit-draft" not in committee.view("p03").may
    secret = hall("resolution", mode="in_room", contents=("state_secret",))
    assert secret.refused("p03", "edit-draft", item="i1", **begun).code == "secret_words"
    early = meeting(mode="in_room", items=(replace(AGENDA[1], contents=("state_secret",)),))
    with pytest.raises(Unlawful, match="secret_words"):
        circulate(early.state, "p01", "i2", TEXT)


def test_proposed_amendment_is_visible_to_all_without_changing_draft() -> None:
    m = amend(at_draft(), "p06")
    for viewer in ("p01", "p05", "guest"):
        [draft] = m.view(viewer).drafts
        [shown] = draft.amendments
        assert (draft.version, shown.name, shown.fate) == (1, "Đảng viên 06", "open")
        changed = [(run.kind, run.text) for run in shown.runs if run.kind != "kept"]
        assert changed == [("deleted", "500.000 đồng"), ("inserted", "2 ngày công")]
    assert m.refused("p01", "withdraw-amendment", amendment="a1").code == "amendment_of_another"
    m.give("p06", "withdraw-amendment", amendment="a1")
    assert m.refused("p01", "take-amendment", amendment="a1").code == "amendment_closed"


def test_amendment_is_proposed_by_present_member_or_via_secretary() -> None:
    m = at_draft().give("p05", "leave")
    body = {**seen(m), "action": "delete", "part": "levy"}
    assert m.refused("p05", "propose-amendment", **body).code == "not_checked_in"
    assert m.refused("p06", "propose-amendment", **body, person="p04").status == 403
    m.give("p03", "propose-amendment", **body, person="p04").give(
        "p04", "propose-amendment", **body
    )
    assert len(m.state.drafts["i2"].amendments) == 1
    assert "Đồng chí Đảng viên 04 đề nghị bỏ điểm 2" in m.view("p01").minutes_draft
    assert "Đồng chí Đảng viên 03 ghi giúp." in m.view("p01").minutes_draft
    holds(m.give("p03", "withdraw-amendment", amendment="a1"))


def test_amendments_per_member_are_limited() -> None:
    m = at_draft()
    more = {**seen(m), "action": "add", "text": "Thêm nữa"}
    for n in range(1, 21):
        amend(m, text=f"Góp {n} ngày công.")
        if n == 5:
            assert m.refused("p04", "propose-amendment", **more).code == "amendments_waiting"
        if n >= 5:
            m.give("p04", "withdraw-amendment", amendment=f"a{n - 4}")
    assert m.refused("p04", "propose-amendment", **more).code == "amendments_too_many"
    m.give("p05", "propose-amendment", **more)


def test_amendment_becomes_outdated_only_when_its_own_point_changes() -> None:
    m = at_draft()
    typed = {**seen(m), "action": "change", "text": "Lời của tôi."}
    m.give("p03", "edit-draft", **edited(m, "levy", LABOUR))
    assert m.refused("p05", "propose-amendment", **typed, part="levy").code == "draft_part_changed"
    m.give("p05", "propose-amendment", **typed, part="pipe")
    amend(m, "p06", "pipe", "Lắp xong 300 m.").give("p01", "take-amendment", amendment="a2")
    assert [shown.outdated for shown in m.view("p05").drafts[0].amendments] == [True, False]
    for command in ("take-amendment", "put-amendment"):
        assert m.refused("p01", command, amendment="a1").code == "amendment_outdated"
    assert m.view("p01").next.act.code == "set_aside_amendment"
    m.give("p03", "edit-draft", **edited(m, "pipe", "Lắp 300 m, theo lời tôi."), amendment="a1")
    minutes = m.view("p01").minutes_draft
    assert "Đã tiếp thu, có chỉnh lý, vào bản số 4." in minutes
    assert "Đã tiếp thu vào bản số 3. Nội dung này sau đó lại được sửa hoặc bỏ." in minutes
    holds(m)


def test_added_point_takes_place_of_its_deleted_predecessor() -> None:
    m = at_draft()
    m.give("p04", "propose-amendment", **seen(m), action="add", part="levy", text="Trồng cây.")
    m.give("p05", "propose-amendment", **seen(m), action="delete", part="levy")
    m.give("p03", "take-amendment", amendment="a2")
    assert m.view("p06").drafts[0].amendments[0].after == "pipe"
    m.give("p03", "take-amendment", amendment="a1")
    assert [part.id for part in current(m).parts] == ["pipe", "added-a1", "canal"]


def test_restoring_point_undoes_one_change_at_a_time() -> None:
    m = amend(at_draft()).give("p01", "take-amendment", amendment="a1")
    m.give("p03", "edit-draft", **edited(m, "levy", "Góp 3 ngày công."))
    assert m.refused("p01", "set-aside-amendment", amendment="a1").code == "draft_part_changed"
    m.give("p01", "restore-part", **seen(m), part="levy")
    assert (words(m, "levy"), m.view("p05").drafts[0].parts[1].changed_in) == (LABOUR, 2)
    m.give("p01", "restore-part", **seen(m), part="levy")
    [draft] = m.view("p05").drafts
    assert (words(m, "levy"), draft.amendments[0].fate) == (LEVY, "set_aside")
    assert draft.hash == draft.versions[0].hash
    holds(m)


def test_edited_task_shows_previous_assignee_and_deadline() -> None:
    m = at_draft()
    m.give("p03", "edit-draft", **with_task(m, person="p05", due="2026-12-30"))
    task = m.view("p06").drafts[0].tasks[0]
    assert (task.old_name, task.name) == ("Đảng viên 04", "Đảng viên 05")
    assert (task.old_due, task.due) == ("2026-12-20", "2026-12-30")


def test_withdrawn_draft_is_noted_in_minutes_and_allows_plain_motion() -> None:
    m = amend(at_draft()).give("p01", "withdraw-draft", item="i2")
    view = m.view("p01")
    assert (view.drafts, view.next.act.code) == ([], "propose_motion")
    assert "Đề nghị chưa được xem xét.\n\nChủ trì đã rút dự thảo (bản số 1)." in view.minutes_draft
    holds(m.give("p03", "edit-draft", item="i2", version=0, text=asdict(TEXT)))
    assert m.view("p05").drafts[0].version == 2


def test_unchanged_draft_view_is_not_rebuilt_or_resent() -> None:
    m = at_draft()
    before = m.view("p05")
    after = m.give("p04", "ask-floor").view("p06")
    assert after.drafts[0] is before.drafts[0]
    changed = m.give("p03", "edit-draft", **edited(m, "levy", LABOUR)).view("p06")
    patch = diff(after.model_dump(mode="json"), changed.model_dump(mode="json"))
    sent = json.dumps(patch["drafts"], ensure_ascii=False)
    assert ("2 ngày công" in sent, "Lắp xong" in sent) == (True, False)
