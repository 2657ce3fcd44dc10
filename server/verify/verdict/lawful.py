"""Assesses a session's lawfulness: permit, eligibility to meet online, notice and quorum."""

from collections.abc import Iterator
from datetime import date, datetime, timedelta

from server.verify.answers import Ground
from server.verify.chain import VerifiedEntry
from server.verify.log.session import VIETNAM
from server.verify.log.vote_history import History, read_history
from server.verify.log.working_time import WorkingTime, is_step
from server.verify.verdict.telephone import telephone_grounds
from voting.attendance import attendance_figure
from voting.electorate import voting_base
from voting.eligibility import Circumstance, MemberCircumstance, eligibility
from voting.kinds import ONE_ROOM, held_under, least_minutes
from voting.rules import RuleSet, rules_of_log

FAR_TOO_EARLY = timedelta(hours=1)  # before the time in the summons
A_LITTLE_LATE = timedelta(hours=3)  # an opening this late may fall on the next day
CLOSING_WORDS = timedelta(minutes=15)  # a later close was forgotten, and does not add time
_NO_WORK = ("left", "floor-ended", "chair-asked")


def session_grounds(history: History) -> Iterator[Ground]:
    terms = history.terms
    rules = held_under(rules_of_log(terms["rules"]), terms.get("kind", "monthly"), terms["mode"])
    if terms["mode"] == ONE_ROOM:
        yield Ground("good", "permit_unneeded", "Họp tập trung nên không cần văn bản cho phép.")
    else:
        yield _permit(history, rules)
        yield _eligibility(history, rules)
    yield from _notice(history, rules)
    yield from _quorum(history, rules)
    yield from telephone_grounds(history, rules)
    yield from _ending(history, rules)


def attendance(history: History) -> tuple[int, int]:
    """Returns how many members attended, and how many were expected."""
    rules = rules_of_log(history.terms["rules"])
    return attendance_figure(person.as_attendee(rules) for person in history.roll.people.values())


def _most_voters(history: History) -> tuple[int, int] | None:
    """Returns the peak number of voters present, at roll call or a vote, and the total eligible."""
    roll = history.first("roll-call-finished")
    if roll is None or roll.data is None:
        return None
    counts = [(int(roll.data["present"]), int(roll.data["base"]))]
    for vote in history.votes.values():
        present = int((vote.opening.data or {})["present"])
        counts.append((present, max(vote.base.size, counts[0][1])))
    return max(counts, key=lambda count: count[0])


def _starts_at(history: History) -> datetime:
    return datetime.fromisoformat(history.terms["starts_at"])


def _permit(history: History, rules: RuleSet) -> Ground:
    permit = history.terms["authorisation"]
    if not permit["number"]:
        required = rules.flag("online.authorisation_required")
        sentence = "Nhật ký không nêu văn bản cho phép họp trực tuyến."
        return Ground("doubt" if required else "info", "permit_missing", sentence, 1)
    opened, until = history.first("opened"), date.fromisoformat(permit["valid_until"])
    if opened and until < opened.time.astimezone(VIETNAM).date():
        sentence = (
            f"Văn bản cho phép số {permit['number']} hết hạn ngày {until:%d/%m/%Y}, trước buổi họp."
        )
        return Ground("doubt", "permit_expired", sentence, opened.seq)
    sentence = (
        f"Chi bộ nêu văn bản cho phép số {permit['number']} của {permit['issuer']}, có hạn đến "
        f"{until:%d/%m/%Y}; chưa đối chiếu với bản lưu của cấp trên."
    )
    return Ground("info", "permit_cited", sentence, 1)


def _eligibility(history: History, rules: RuleSet) -> Ground:
    claim, people = history.terms["eligibility"], history.roll.people
    claimed, needed = claim["cannot_meet"], claim["needed"]
    share = f"{claimed}/{claim['denominator']} đồng chí không thể họp tập trung"
    if claimed < needed:
        return Ground("bad", "ineligible", f"Chỉ {share}, cần {needed} mới được họp trực tuyến.", 1)
    roster = (
        MemberCircumstance(history.roll.convened[row["id"]], Circumstance(row["circumstance"]))
        for row in history.terms["roster"]
    )
    hindered = eligibility(roster, rules).cannot_meet_members
    came = sum(people[person].attended and people[person].in_room for person in hindered)
    if not came:
        return Ground("good", "eligible", f"{share}, cần {needed}: đủ điều kiện họp trực tuyến.", 1)
    sentence = f"Chi bộ khai {share}, nhưng {came} người trong số đó dự tại phòng họp"
    if claimed - came >= needed:
        return Ground("info", "eligible", f"{sentence}; số còn lại vẫn đủ điều kiện.", 1)
    left = f"Còn {max(claimed - came, 0)}, trong khi cần {needed} mới được họp trực tuyến."
    return Ground("doubt", "eligibility_contradicted", f"{sentence}. {left}", 1)


def _notice(history: History, rules: RuleSet) -> Iterator[Ground]:
    """Yields findings on the notice period (never a fault), late documents and the start."""
    starts_at = _starts_at(history)
    summons = [entry for entry in history.log if entry.type in ("convened", "rescheduled")][-1]
    ahead, lead = starts_at - summons.time, timedelta(days=rules.number("materials.lead_days"))
    what = "Triệu tập" if summons.type == "convened" else "Báo đổi lịch"
    when = f"trước giờ họp {_duration(ahead)}" if ahead.total_seconds() >= 60 else "sát giờ họp"
    yield Ground("good" if ahead >= lead else "info", "notice", f"{what} {when}.", summons.seq)
    added = (
        row.data["document"] for row in history.log if row.type == "document-added" and row.data
    )
    if late := sum(bool(doc.get("late_reason")) for doc in (*history.terms["documents"], *added)):
        yield Ground("info", "documents_late", f"{late} tài liệu gửi muộn, có nêu lý do.")
    opened = history.first("opened")
    missed = sum(
        not (person.attended or person.excused or person.barred or person.standing.exempt)
        for person in history.roll.people.values()
    )
    if opened and missed and starts_at - opened.time > FAR_TOO_EARLY:
        sentence = (
            f"Khai mạc sớm hơn giờ triệu tập {_duration(starts_at - opened.time)}; "
            f"{missed} đồng chí không dự."
        )
        yield Ground("doubt", "opened_early", sentence, opened.seq)
    if opened and opened.time - starts_at > A_LITTLE_LATE:
        summoned, met = (at.astimezone(VIETNAM).date() for at in (starts_at, opened.time))
        if met > summoned:
            sentence = (
                f"Triệu tập ngày {summoned:%d/%m/%Y} nhưng khai mạc ngày {met:%d/%m/%Y}; "
                "nhật ký không ghi việc báo đổi sang ngày này."
            )
            yield Ground("doubt" if missed else "info", "opened_late", sentence, opened.seq)


def _approval(history: History) -> VerifiedEntry | None:
    """Returns the approval of the minutes, unless they were read again or an item was reopened."""
    types = ("minutes-agreed", "minutes-read", "item-reopened")
    last = next((entry for entry in reversed(history.log) if entry.type in types), None)
    return last if last and last.type == "minutes-agreed" else None


def _approval_without_quorum(history: History, rules: RuleSet) -> Ground | None:
    if (approval := _approval(history)) is None:
        return None
    roll = read_history(history.log[: approval.seq]).roll
    standings = [person.standing for person in roll.people.values()]
    base = voting_base(standings, roll.present, rules, came=roll.came)
    present = len(set(roll.present).intersection(base.members))
    if 2 * present > base.size:
        return None
    sentence = (
        f"Khi thông qua biên bản chỉ có mặt {present} trong {base.size} đồng chí được biểu quyết, "
        "chưa quá nửa."
    )
    return Ground("doubt", "minutes_quorum_low", sentence, approval.seq)


def _quorum(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (counts := _most_voters(history)) is None:
        return
    present, base = counts
    share = f"{present} trong {base} đồng chí được biểu quyết có mặt cùng lúc"
    if 2 * present > base:
        good = Ground("good", "quorum", f"{share}, đủ tỷ lệ.")
        yield _approval_without_quorum(history, rules) or good
    else:
        closed = history.first("closed") is not None
        yield Ground("doubt" if closed else "info", "quorum_low", f"Chỉ {share}, chưa quá nửa.")


def _ending(history: History, rules: RuleSet) -> Iterator[Ground]:
    end, opened = history.end, history.first("opened")
    if end is None:
        yield Ground("open", "unfinished", "Buổi họp chưa kết thúc.")
    elif end.type != "closed":
        how = "đã hoãn" if end.type == "adjourned" else "dừng giữa chừng"
        reason = str((end.data or {}).get("reason", "")).rstrip(". ")
        why = f": “{reason}”" if reason else ""
        yield Ground("open", "unfinished", f"Buổi họp {how}{why}.", end.seq)
    elif opened:
        if (end.data or {}).get("leaderless_since"):
            sentence = "Biên bản đã thông qua; buổi họp được đóng sau khi chủ trì rời đi."
            yield Ground("info", "closed_leaderless", sentence, end.seq)
        least = least_minutes(history.terms.get("kind", "monthly"), rules)
        if (length := _working_time(history, end)) < timedelta(minutes=least):
            sentence = f"Họp {_duration(length)}, ngắn hơn mức {least} phút."
            yield Ground("info", "short", sentence, end.seq)


def _working_time(history: History, end: VerifiedEntry) -> timedelta:
    """Returns a closed session's length without recesses and the time it was left open."""
    leaderless, approval = (end.data or {}).get("leaderless_since"), _approval(history) or end
    afterwards, end = history.log[approval.seq : end.seq], approval
    for entry in afterwards:
        acted = is_step(entry, history.roll.people) and entry.type not in _NO_WORK
        works = not leaderless if entry.type == "closed" else acted
        if works and entry.time - end.time <= CLOSING_WORDS:
            end = entry
    time = WorkingTime()
    for entry in history.log[: end.seq]:
        time.follow(entry, history.roll.people)
    return time.until(end.time)


def _duration(length: timedelta) -> str:
    minutes = max(1, int(length.total_seconds() // 60))
    if length.days:
        return f"{length.days} ngày"
    return f"{minutes // 60} giờ" if minutes >= 180 else f"{minutes} phút"
