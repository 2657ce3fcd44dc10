"""Assesses a session's lawfulness: permit, eligibility to meet online, notice and quorum."""

from collections.abc import Collection, Iterator
from datetime import date, datetime, timedelta

from server.verify.answers import Ground, ground
from server.verify.catalogue import Text, phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.history import History
from server.verify.log.laws import under_law
from server.verify.log.session import VIETNAM
from server.verify.log.sites import MAIN
from server.verify.log.sittings import EarlierSittings
from server.verify.log.vote_history import read_history
from server.verify.log.waits import BRIEF
from server.verify.log.working_time import WorkingTime, is_step, minutes_without_quorum
from server.verify.values import parse_log_time
from server.verify.verdict.media import media_grounds
from server.verify.verdict.telephone import telephone_grounds
from voting.electorate import voting_base
from voting.eligibility import Circumstance, MemberCircumstance, is_hindered
from voting.kinds import ONE_ROOM, held_under, least_minutes
from voting.rules import RuleSet, rules_of_log

FAR_TOO_EARLY = timedelta(hours=1)  # before the time in the summons
A_LITTLE_LATE = timedelta(hours=3)  # an opening this late may fall on the next day
_HOURS_FROM_MINUTES = 180  # a length of at least this many minutes is stated in hours
_NO_WORK = ("left", "floor-ended", "chair-asked")


def session_grounds(history: History) -> Iterator[Ground]:
    terms = history.terms
    rules = held_under(rules_of_log(terms["rules"]), terms.get("kind", "monthly"), terms["mode"])
    if terms["mode"] == ONE_ROOM:
        yield ground("session.permit_unneeded")
    else:
        yield _permit_ground(history, rules)
        yield _eligibility_ground(history, rules)
    yield from _notice_grounds(history, rules)
    yield from _quorum_grounds(history, rules)
    yield from telephone_grounds(history, rules)
    yield from _ending_grounds(history, rules)
    if earlier := EarlierSittings(history.log[0].data or {}).rows:
        yield ground("sittings.stated", n=len(earlier) + 1)
    for number, sitting in enumerate(earlier, 1):
        if sitting["lacks_media"]:
            yield ground("sittings.lacks_media", n=number)
    yield from media_grounds(history, rules)


def attendance(history: History) -> tuple[int, int]:
    """Returns how many members attended, and how many were expected, at any sitting."""
    rules = rules_of_log(history.terms["rules"])
    roll = history.roll
    earlier = EarlierSittings(history.log[0].data or {})
    expected = {
        roll.member_ids[key]: person
        for key, person in roll.people.items()
        if person.as_attendee(rules).expected
    }
    attended_ids = {member_id for member_id, person in expected.items() if person.attended}
    return len(attended_ids | earlier.attended), len(expected.keys() | earlier.expected)


def _most_voters(history: History) -> tuple[int, int] | None:
    """Returns the peak number of voters present, at roll call or a vote, and the total eligible."""
    roll = history.first("roll-call-finished")
    if roll is None or roll.data is None:
        return None
    counts = [(_truly_present(history, roll, history.roll_voters), int(roll.data["base"]))]
    for vote in history.votes.values():
        present = _truly_present(history, vote.opening, vote.base.members)
        counts.append((present, max(vote.base.size, counts[0][1])))
    return max(counts, key=lambda count: count[0])


def _truly_present(history: History, count: VerifiedEntry, voters: Collection[str]) -> int:
    """Returns an entry's count of voters, with the later corrections of the roll."""
    struck = {person for person, seqs in history.struck if count.seq in seqs}
    missed = {person for person, seq in history.missed_by_roll.items() if count.seq < seq}
    logged_count = int((count.data or {})["present"])
    return logged_count - len(struck.intersection(voters)) + len(missed.intersection(voters))


def _starts_at(history: History) -> datetime:
    return datetime.fromisoformat(history.terms["starts_at"])


def _permit_ground(history: History, rules: RuleSet) -> Ground:
    permit = history.terms["authorisation"]
    if not (permit["number"] and permit["valid_until"]):
        is_required = rules.flag("online.authorisation_required")
        return ground("session.permit_missing" if is_required else "session.permit_optional", 1)
    opening = history.first("opened")
    last_valid_day = date.fromisoformat(permit["valid_until"])
    citation = {"number": permit["number"], "until": f"{last_valid_day:%d/%m/%Y}"}
    if opening and last_valid_day < opening.time.astimezone(VIETNAM).date():
        return ground("session.permit_expired", opening.seq, **citation)
    return ground("session.permit_cited", 1, **citation, issuer=permit["issuer"])


def _eligibility_ground(history: History, rules: RuleSet) -> Ground:
    claim = history.terms["eligibility"]
    claimed_count = claim["cannot_meet"]
    needed_count = claim["needed"]
    share = {"claimed": claimed_count, "members": claim["denominator"], "needed": needed_count}
    if claimed_count < needed_count:
        return ground("session.ineligible", 1, **share)
    roster = (
        MemberCircumstance(history.roll.convened[row["id"]], Circumstance(row["circumstance"]))
        for row in history.terms["roster"]
    )
    hindered_members = {entry.standing.member for entry in roster if is_hindered(entry, rules)}
    # Sitting at another site does not show that a member could have come to the meeting room.
    unlisted = (person for person in hindered_members if history.roll.sites.of(person) == MAIN)
    in_room_count = sum(_sat_in_room(history, person) for person in unlisted)
    if not in_room_count:
        return ground("session.eligible", 1, **share)
    if claimed_count - in_room_count >= needed_count:
        return ground("session.still_eligible", 1, **share, came=in_room_count)
    remaining_count = max(claimed_count - in_room_count, 0)
    return ground(
        "session.eligibility_contradicted", 1, **share, came=in_room_count, left=remaining_count
    )


def _sat_in_room(history: History, person_id: str) -> bool:
    """Sessions of earlier laws keep their verdict, which goes by a member's last place."""
    person = history.roll.people[person_id]
    if under_law(history.terms, 5):
        return person.sat_in_hall
    return person.attended and person.in_room


def _notice_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    """Yields findings on the notice period (never a fault), late documents and the start."""
    starts_at = _starts_at(history)
    summons = [entry for entry in history.log if entry.type in ("convened", "rescheduled")][-1]
    notice = starts_at - summons.time
    lead_days = rules.number("materials.lead_days")
    words = {"what": phrase(f"session.{summons.type}"), "when": _notice_text(notice)}
    is_continued = bool(history.terms.get("sittings"))  # a session may go on the next day
    if is_continued or notice >= timedelta(days=lead_days):
        yield ground("session.notice", summons.seq, **words)
    else:
        yield ground("session.short_notice", summons.seq, **words, days=lead_days)
    earlier = EarlierSittings(history.log[0].data or {})
    if earlier.rows and earlier.first_lead("announced_at") < timedelta(days=lead_days):
        yield ground("sittings.short_notice", days=lead_days)
    if late_count := _late_document_count(history):
        yield ground("session.documents_late", count=late_count)
    yield from _start_grounds(history, starts_at)


def _late_document_count(history: History) -> int:
    added_documents = (
        row.data["document"] for row in history.log if row.type == "document-added" and row.data
    )
    documents = (*history.terms["documents"], *added_documents)
    return sum(bool(document.get("late_reason")) for document in documents)


def _start_grounds(history: History, starts_at: datetime) -> Iterator[Ground]:
    """Reports a session that was held well before the time in its summons, or on a later day."""
    opening = history.first("opened")
    absent_count = sum(
        not (person.attended or person.excused or person.barred or person.standing.exempt)
        for person in history.roll.people.values()
    )
    if opening and absent_count and starts_at - opening.time > FAR_TOO_EARLY:
        time_ahead = rough_length(starts_at - opening.time)
        yield ground("session.opened_early", opening.seq, length=time_ahead, missed=absent_count)
    elif opening and absent_count and history.end and history.end.time < starts_at:
        yield ground("session.ended_early", opening.seq, missed=absent_count)
    if opening and opening.time - starts_at > A_LITTLE_LATE:
        summoned_day, meeting_day = (
            at.astimezone(VIETNAM).date() for at in (starts_at, opening.time)
        )
        if meeting_day > summoned_day:
            key = "session.opened_late" if absent_count else "session.opened_late_with_all"
            yield ground(
                key, opening.seq, summoned=f"{summoned_day:%d/%m/%Y}", met=f"{meeting_day:%d/%m/%Y}"
            )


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


def _quorum_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (counts := _most_voters(history)) is None:
        return
    present, base = counts
    if 2 * present > base:
        quorum_ground = ground("session.quorum", present=present, base=base)
        yield _approval_without_quorum(history, rules) or quorum_ground
    elif roll := history.first("roll-call-finished"):
        key = "session.quorum_low" if history.first("closed") else "session.quorum_never"
        yield ground(key, roll.seq, present=present, base=base)


def _ending_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (end := history.end) is None:
        yield ground("session.unfinished")
    elif end.type != "closed":
        reason = str((end.data or {}).get("reason", "")).rstrip(". ")
        ending = end.type if history.first("opened") or end.type == "adjourned" else "cancelled"
        reason_suffix = f": “{reason}”" if reason else ""
        if final_restart(history):
            reason_suffix = phrase("session.after_outage")
        yield ground(f"session.{ending}", end.seq, reason=reason_suffix)
    elif (length := working_time(history)) is not None:
        if final_restart(history):
            yield ground("session.closed_after_outage", end.seq)
        elif (end.data or {}).get("leaderless_since"):
            yield ground("session.closed_leaderless", end.seq)
        minimum_minutes = least_minutes(history.terms.get("kind", "monthly"), rules)
        if (minutes := length // timedelta(minutes=1)) < minimum_minutes:
            last = _approval(history) or end
            earlier = EarlierSittings(history.log[0].data or {})
            uncounted = uncounted_text(earlier.minutes_without_quorum + minutes_without_quorum(end))
            figures = {"minutes": minutes, "least": minimum_minutes}
            if minutes + outage_minutes(history) >= minimum_minutes:
                yield ground("session.short_by_outage", last.seq, **figures, uncounted=uncounted)
                return
            outage = phrase("session.outage_uncounted") if _had_outage(history, last) else ""
            yield ground("session.short", last.seq, **figures, uncounted=uncounted, outage=outage)


def _had_outage(history: History, last: VerifiedEntry) -> bool:
    """Whether the server was down for long between the opening and this entry."""
    opening = history.first("opened") or last
    return any(
        entry.time - parse_log_time(entry.data["since"]) >= BRIEF
        for entry in history.log[opening.seq : last.seq]
        if entry.type == "server-restarted" and entry.data
    )


def uncounted_text(minutes: int) -> str:
    return phrase("session.uncounted", n=minutes) if minutes else ""


def final_restart(history: History) -> VerifiedEntry | None:
    """Returns the restart after which the session ended for lack of a chair, if it did."""
    end = history.end
    if end is None or not (leaderless_since := (end.data or {}).get("leaderless_since")):
        return None
    since = parse_log_time(leaderless_since)
    opening = history.first("opened")
    restarts = (
        entry
        for entry in history.log[opening.seq if opening else 0 : end.seq]
        if entry.type == "server-restarted" and entry.data
        if parse_log_time(entry.data["since"]) <= since <= entry.time + BRIEF
    )
    return next(restarts, None)


def working_time(history: History) -> timedelta | None:
    """Returns a closed session's length without recesses and time left open or without a quorum.

    The session's earlier sittings count too.
    """
    if (end := history.first("closed")) is None or history.first("opened") is None:
        return None
    time, ended_at = _time_to_end(history, end)
    uncounted = timedelta(minutes=minutes_without_quorum(end))
    return EarlierSittings(history.log[0].data or {}).worked + time.until(ended_at) - uncounted


def outage_minutes(history: History) -> int:
    """Returns the minutes that outages took from a closed session, and that excuse its length."""
    first = history.log[0].data or {}
    # Sessions of earlier laws keep their verdict.
    if (end := history.first("closed")) is None or not under_law(first, 5):
        return 0
    time, ended_at = _time_to_end(history, end)
    return EarlierSittings(first).outage_minutes + time.outage_minutes(ended_at)


def _time_to_end(history: History, end: VerifiedEntry) -> tuple[WorkingTime, datetime]:
    """Follows the log to the end of the work, which is the approval of the minutes.

    Each later step extends it only if it follows soon, so a session that nobody closed for hours
    does not count as long.
    """
    rules = rules_of_log(history.terms["rules"])
    longest_pause = timedelta(minutes=rules.number("closing.words_minutes"))
    leaderless = (end.data or {}).get("leaderless_since")
    approval = _approval(history) or end
    later_entries = history.log[approval.seq : end.seq]
    end = approval
    for entry in later_entries:
        is_member_step = is_step(entry, history.roll.people) and entry.type not in _NO_WORK
        is_work = not leaderless if entry.type == "closed" else is_member_step
        if is_work and entry.time - end.time <= longest_pause:
            end = entry
    time = WorkingTime()
    for entry in history.log[: end.seq]:
        time.follow(entry, history.roll.people)
    return time, end.time


def _notice_text(notice: timedelta) -> Text:
    if notice < timedelta(minutes=1):
        return phrase("session.no_notice")
    return phrase("session.ahead", length=rough_length(notice))


def rough_length(length: timedelta) -> Text:
    minutes = length // timedelta(minutes=1)
    if length.days:
        return phrase("session.days", n=length.days)
    if minutes >= _HOURS_FROM_MINUTES:
        return phrase("session.hours", n=minutes // 60)
    seconds = max(length.seconds, 1) if length else 0
    return phrase("session.minutes" if minutes else "session.seconds", n=minutes or seconds)
