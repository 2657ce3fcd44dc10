"""Assesses a session's lawfulness: permit, eligibility to meet online, notice and quorum."""

from collections.abc import Iterator
from datetime import date, datetime, timedelta

from server.verify.answers import Ground, ground
from server.verify.catalogue import Text, phrase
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
        yield ground("session.permit_unneeded")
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
    if not (permit["number"] and permit["valid_until"]):
        required = rules.flag("online.authorisation_required")
        return ground("session.permit_missing" if required else "session.permit_optional", 1)
    opened = history.first("opened")
    until = date.fromisoformat(permit["valid_until"])
    cited = {"number": permit["number"], "until": f"{until:%d/%m/%Y}"}
    if opened and until < opened.time.astimezone(VIETNAM).date():
        return ground("session.permit_expired", opened.seq, **cited)
    return ground("session.permit_cited", 1, **cited, issuer=permit["issuer"])


def _eligibility(history: History, rules: RuleSet) -> Ground:
    claim = history.terms["eligibility"]
    people = history.roll.people
    claimed = claim["cannot_meet"]
    needed = claim["needed"]
    share = {"claimed": claimed, "members": claim["denominator"], "needed": needed}
    if claimed < needed:
        return ground("session.ineligible", 1, **share)
    roster = (
        MemberCircumstance(history.roll.convened[row["id"]], Circumstance(row["circumstance"]))
        for row in history.terms["roster"]
    )
    hindered = eligibility(roster, rules).cannot_meet_members
    came = sum(people[person].attended and people[person].in_room for person in hindered)
    if not came:
        return ground("session.eligible", 1, **share)
    if claimed - came >= needed:
        return ground("session.still_eligible", 1, **share, came=came)
    left = max(claimed - came, 0)
    return ground("session.eligibility_contradicted", 1, **share, came=came, left=left)


def _notice(history: History, rules: RuleSet) -> Iterator[Ground]:
    """Yields findings on the notice period (never a fault), late documents and the start."""
    starts_at = _starts_at(history)
    summons = [entry for entry in history.log if entry.type in ("convened", "rescheduled")][-1]
    ahead = starts_at - summons.time
    lead = timedelta(days=rules.number("materials.lead_days"))
    key = "session.notice" if ahead >= lead else "session.short_notice"
    yield ground(key, summons.seq, what=phrase(f"session.{summons.type}"), when=_notice_text(ahead))
    added = (
        row.data["document"] for row in history.log if row.type == "document-added" and row.data
    )
    if late := sum(bool(doc.get("late_reason")) for doc in (*history.terms["documents"], *added)):
        yield ground("session.documents_late", count=late)
    opened = history.first("opened")
    missed = sum(
        not (person.attended or person.excused or person.barred or person.standing.exempt)
        for person in history.roll.people.values()
    )
    if opened and missed and starts_at - opened.time > FAR_TOO_EARLY:
        early = rough_length(starts_at - opened.time)
        yield ground("session.opened_early", opened.seq, length=early, missed=missed)
    elif opened and missed and history.end and history.end.time < starts_at:
        yield ground("session.ended_early", opened.seq, missed=missed)
    if opened and opened.time - starts_at > A_LITTLE_LATE:
        summoned, met = (at.astimezone(VIETNAM).date() for at in (starts_at, opened.time))
        if met > summoned:
            key = "session.opened_late" if missed else "session.opened_late_with_all"
            yield ground(key, opened.seq, summoned=f"{summoned:%d/%m/%Y}", met=f"{met:%d/%m/%Y}")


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
    return ground("session.minutes_quorum_low", approval.seq, present=present, base=base.size)


def _quorum(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (counts := _most_voters(history)) is None:
        return
    present, base = counts
    if 2 * present > base:
        good = ground("session.quorum", present=present, base=base)
        yield _approval_without_quorum(history, rules) or good
    elif roll := history.first("roll-call-finished"):
        key = "session.quorum_low" if history.first("closed") else "session.quorum_never"
        yield ground(key, roll.seq, present=present, base=base)


def _ending(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (end := history.end) is None:
        yield ground("session.unfinished")
    elif end.type != "closed":
        reason = str((end.data or {}).get("reason", "")).rstrip(". ")
        how = end.type if history.first("opened") or end.type == "adjourned" else "cancelled"
        yield ground(f"session.{how}", end.seq, reason=reason and f": “{reason}”")
    elif (length := working_time(history)) is not None:
        if (end.data or {}).get("leaderless_since"):
            yield ground("session.closed_leaderless", end.seq)
        least = least_minutes(history.terms.get("kind", "monthly"), rules)
        if (minutes := length // timedelta(minutes=1)) < least:
            last = _approval(history) or end
            yield ground("session.short", last.seq, minutes=minutes, least=least)


def working_time(history: History) -> timedelta | None:
    """Returns a closed session's length without recesses and the time it was left open."""
    if (end := history.first("closed")) is None or history.first("opened") is None:
        return None
    leaderless = (end.data or {}).get("leaderless_since")
    approval = _approval(history) or end
    afterwards = history.log[approval.seq : end.seq]
    end = approval
    for entry in afterwards:
        acted = is_step(entry, history.roll.people) and entry.type not in _NO_WORK
        works = not leaderless if entry.type == "closed" else acted
        if works and entry.time - end.time <= CLOSING_WORDS:
            end = entry
    time = WorkingTime()
    for entry in history.log[: end.seq]:
        time.follow(entry, history.roll.people)
    return time.until(end.time)


def _notice_text(ahead: timedelta) -> Text:
    if ahead < timedelta(minutes=1):
        return phrase("session.no_notice")
    return phrase("session.ahead", length=rough_length(ahead))


def rough_length(length: timedelta) -> Text:
    minutes = length // timedelta(minutes=1)
    if length.days:
        return phrase("session.days", n=length.days)
    if minutes >= 180:
        return phrase("session.hours", n=minutes // 60)
    seconds = max(length.seconds, 1) if length else 0
    return phrase("session.minutes" if minutes else "session.seconds", n=minutes or seconds)
