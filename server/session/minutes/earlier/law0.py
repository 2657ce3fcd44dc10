"""Generates the minutes in the first release's wording, for logs marked `law: 0`.

Old logs are verified against this text. Never change it: it must reproduce, letter by letter, the
text that those cells agreed to.
"""

from collections.abc import Iterable

from server.base.times import clock_vi, date_vi
from server.session.log.attendance import AttendanceCounts, count_attendance
from server.session.log.state import (
    Attendance,
    Item,
    ItemStage,
    Member,
    Motion,
    MotionStage,
    Place,
    State,
)
from voting.ballot import Choice
from voting.tally import Tally

_KIND_VI = {"opinion": "Ý kiến", "reserved": "Bảo lưu ý kiến", "task": "Giao việc"}


def first_version_minutes(state: State) -> str:
    """Returns the minutes so far, as plain text in the first release's wording."""
    parts = [
        _heading(state),
        _attendance(state),
        _course(state),
        _items(state),
        _ending(state),
    ]
    return "\n\n".join("\n".join(part) for part in parts if part) + "\n"


def _heading(state: State) -> list[str]:
    convening = state.convened
    opened_at = state.opened_at
    manner = "trực tuyến" if convening.mode == "online" else "trực tuyến kết hợp tại phòng họp"
    permit = state.authorisation
    return [
        "BIÊN BẢN",
        convening.title,
        f"{convening.cell_name}, {convening.committee}",
        "",
        f"Thời gian bắt đầu: {clock_vi(opened_at)} ngày {date_vi(opened_at)}." if opened_at else "",
        f"Địa điểm: {state.place}. Hình thức: {manner}.",
        f"Căn cứ họp trực tuyến: văn bản số {permit.number} của {permit.issuer}.",
        f"Điều kiện họp trực tuyến: {state.eligibility.sentence}.",
        f"Chủ trì: đồng chí {_name_with_title(state.members[state.chair])}.",
        f"Thư ký: đồng chí {state.name(state.secretary)}." if state.secretary else "",
        *_former_holder_lines(state, "Trước đó chủ trì", state.chairs, state.chair),
        *_former_holder_lines(state, "Trước đó ghi biên bản", state.secretaries, state.secretary),
    ]


def _former_holder_lines(
    state: State, label: str, holders: Iterable[str], current_holder: str | None
) -> list[str]:
    former_holders = [
        f"đồng chí {state.name(person)}" for person in _unique(holders) if person != current_holder
    ]
    return [f"{label}: {'; '.join(former_holders)}."] if former_holders else []


def _name_with_title(member: Member) -> str:
    line = member.line
    return f"{line.name}, {line.title}" if line.title else line.name


def _attendance(state: State) -> list[str]:
    if not state.roll_seq:
        return []
    sums = count_attendance(state)
    lines = [
        "THÀNH PHẦN",
        f"Tổng số {sums.members} đảng viên: {sums.official} chính thức, "
        f"{sums.probationary} dự bị; {sums.exempt} đồng chí được miễn sinh hoạt{_guests(sums)}.",
        f"Có mặt: {sums.attended} đồng chí.",
    ]
    if sums.absent_with_reason:
        names = (_name_with_reason(state.members[p]) for p in sums.absent_with_reason)
        lines.append(f"Vắng có lý do: {len(sums.absent_with_reason)}: {'; '.join(names)}.")
    if sums.absent:
        names = (state.name(p) for p in sums.absent)
        lines.append(f"Vắng không lý do: {len(sums.absent)}: {'; '.join(names)}.")
    if sums.uncalled:
        names = (state.name(p) for p in sums.uncalled)
        lines.append(f"Chưa điểm danh: {len(sums.uncalled)}: {'; '.join(names)}.")
    if state.roll:
        present_count, base = state.roll
        lines.append(
            f"Khi điểm danh xong, {present_count}/{base} đảng viên có quyền biểu quyết có mặt."
        )
    lines += [line for m in state.members.values() for line in _member_remarks(state, m)]
    return lines


def _guests(sums: AttendanceCounts) -> str:
    return f"; {sums.guests} đồng chí từ nơi khác đến sinh hoạt tạm thời" if sums.guests else ""


def _name_with_reason(member: Member) -> str:
    return f"{member.line.name} ({member.reason})" if member.reason else member.line.name


def _member_remarks(state: State, member: Member) -> list[str]:
    """Returns the lines on a member's late arrival, leaving, moves, vouching or removal."""
    name = member.line.name
    lines = []
    if member.vouched:
        lines.append(
            f"Đồng chí {name} không xác thực được trên máy; chủ trì và thư ký cùng xác nhận."
        )
    if state.came_late(member):
        lines.append(f"Đồng chí {name} đến lúc {clock_vi(member.intervals[0].start)}.")
    lines += [
        f"Đồng chí {name} rời buổi họp lúc {clock_vi(absence.start)}, trở lại lúc "
        f"{clock_vi(absence.end or absence.start)}."
        for absence in member.returns
    ]
    for move in member.moves:
        new_place = "tại phòng họp" if move.place is Place.IN_ROOM else "trực tuyến"
        old_place = "trực tuyến" if move.place is Place.IN_ROOM else "tại phòng họp"
        lines.append(f"Đồng chí {name} dự {old_place}, từ {clock_vi(move.at)} dự {new_place}.")
    if member.attendance is Attendance.LEFT and member.since:
        reason_clause = f", {member.reason.rstrip('. ')}" if member.reason else ""
        lines.append(f"Đồng chí {name} rời buổi họp lúc {clock_vi(member.since)}{reason_clause}.")
    if member.attendance is Attendance.REMOVED and member.since:
        lines.append(
            f"Đồng chí {name} bị mời ra khỏi phòng họp lúc {clock_vi(member.since)}: "
            f"{_with_full_stop(member.reason)}"
        )
    return lines


def _course(state: State) -> list[str]:
    if not state.items:
        return []
    lines = ["CHƯƠNG TRÌNH", *(f"{i.line.number}. {i.line.title}." for i in state.items.values())]
    if state.agenda_approved_at:
        lines.append(f"Chương trình được thông qua lúc {clock_vi(state.agenda_approved_at)}.")
    return lines


def _items(state: State) -> list[str]:
    started_items = [i for i in state.items.values() if i.stage is not ItemStage.WAITING]
    if not started_items:
        return []
    lines = ["DIỄN BIẾN"]
    for item in started_items:
        lines += _item(state, item)
    return lines


def _item(state: State, item: Item) -> list[str]:
    line = item.line
    postponement = f"để sau. Lý do: {_with_full_stop(item.postponed_why)}"
    if item.stage is ItemStage.POSTPONED and item.started_at is None:
        return [f"Mục {line.number}. {line.title}: {postponement}"]
    start = f" ({clock_vi(item.started_at)})" if item.started_at else ""
    lines = [f"Mục {line.number}. {line.title}{start}."]
    speakers = _unique(t.person for t in state.turns if t.item == line.id)
    if speakers:
        lines.append(f"Phát biểu: {'; '.join(state.name(p) for p in speakers)}.")
    lines += [_note(state, n.kind, n.person, n.text) for n in state.notes if n.item == line.id]
    for motion in state.motions_on(line.id):
        lines += _motion(state, motion)
    if item.conclusion:
        lines.append(f"Kết luận mục {line.number}: {item.conclusion}")
    if item.stage is ItemStage.POSTPONED:
        lines.append(f"Mục {line.number} {postponement}")
    return lines


def _with_full_stop(words: str) -> str:
    """Appends a full stop to typed text that lacks final punctuation."""
    return words if words.rstrip()[-1:] in (".", "!", "?", "…", "") else words.rstrip() + "."


def _unique(names: Iterable[str]) -> list[str]:
    return list(dict.fromkeys(names))


def _note(state: State, kind: str, person: str | None, text: str) -> str:
    if kind == "conclusion":
        return f"Kết luận: {text}"
    person_clause = f" của đồng chí {state.name(person)}" if person and kind != "task" else ""
    if kind == "task" and person:
        person_clause = f" đồng chí {state.name(person)}"
    return f"{_KIND_VI[kind]}{person_clause}: {text}"


def _motion(state: State, motion: Motion) -> list[str]:
    attempt_note = f" (lần {motion.attempt})" if motion.attempt > 1 else ""
    if motion.stage is MotionStage.VOID:
        reason = _with_full_stop(motion.void_reason)
        wording = f"Biểu quyết{attempt_note}: “{motion.text}”. Đã hủy. Lý do: {reason}"
        return [wording, *_objections(state, motion)]
    result = motion.result
    if not isinstance(result, Tally):
        return []
    lines = [
        f"Biểu quyết{attempt_note} công khai: “{motion.text}”.",
        f"Tổng số đảng viên được tính: {result.base}. Tán thành: {result.approve}. "
        f"Không tán thành: {result.disapprove}. Không có ý kiến: {result.abstain}. "
        f"Chưa biểu quyết: {result.not_voted}.",
        f"Kết quả: {result.sentence_vi}.",
    ]
    opponents = [v.member for v in result.by_member if v.choice is Choice.DISAPPROVE]
    if opponents:
        lines.append(f"Không tán thành: {'; '.join(state.name(p) for p in opponents)}.")
    return [*lines, *_objections(state, motion)]


def _objections(state: State, motion: Motion) -> list[str]:
    return [
        f"Đồng chí {state.name(person)} có ý kiến trước khi công bố: {text}"
        for person, text in motion.objections
    ]


def _ending(state: State) -> list[str]:
    lines = []
    if state.conclusion:
        lines += ["KẾT LUẬN CỦA CHỦ TRÌ", state.conclusion]
    speakers = _unique(t.person for t in state.turns if t.item is None)
    if speakers:
        lines.append(f"Phát biểu ngoài các mục: {'; '.join(state.name(p) for p in speakers)}.")
    general_notes = [n for n in state.notes if n.item is None]
    lines += [_note(state, n.kind, n.person, n.text) for n in general_notes]
    for pause in state.recesses:
        end_clause = f" đến {clock_vi(pause.end)}" if pause.end else ""
        lines.append(f"Tạm nghỉ từ {clock_vi(pause.start)}{end_clause}.")
    for gap in state.recorder.gaps:
        end_clause = f"đến {clock_vi(gap.end)}" if gap.end else "và chưa trở lại"
        lines.append(f"Máy ghi gián đoạn từ {clock_vi(gap.start)} {end_clause}.")
    return lines
