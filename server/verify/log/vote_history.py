"""Reads from a log who took part in each vote, and how. It checks nothing: `session` does."""

from collections.abc import Mapping, Sequence

from server.verify.chain import VerifiedEntry
from server.verify.log.drops import Drops
from server.verify.log.held_vote import Cast, Data, HeldVote
from server.verify.log.history import History
from server.verify.log.people import AttendanceChecker
from server.verify.log.vote_presence import (
    callers_kept_out,
    end_voting,
    follow_links,
    linked_members,
    take_as_leaving,
    trying_to_attend,
)
from voting.ballot import Choice
from voting.electorate import Base, voting_base
from voting.threshold import Threshold


def read_history(log: Sequence[VerifiedEntry]) -> History:
    """Reads attendance and votes from a log, without checking them.

    Raises one of `DATA_ERRORS` if the entries contradict each other.
    """
    first = log[0].data or {}
    history = History(log, AttendanceChecker(first), dict(first))
    history.roll.attempts.read_recoveries(log)
    heads = [entry.hash for entry in log]
    proposals: dict[str, Data] = {}
    key_seqs: dict[str, int] = {}  # the entry that first certified each device key
    check_in_seqs: dict[str, int] = {}  # each member's last
    drops = Drops()
    for entry in log:
        if (data := entry.data) is None:
            continue
        history.roll.read(entry, heads)
        drops.follow(entry, history.roll)
        if entry.type == "checkpointed" and data.get("media") is not None:
            history.media = data["media"]
        if entry.type not in ("ballot-cast", "box-ballot"):
            for vote in history.votes.values():
                follow_links(history, vote, entry)
        if entry.type == "checked-in":
            check_in_seqs[data["person"]] = entry.seq
        match entry.type:
            case "rescheduled" | "summons-amended":
                history.terms |= {name: value for name, value in data.items() if value}
            case "device-certified":
                key_seqs.setdefault(data["key_id"], entry.seq)
            case "account-recovered":
                history.recoveries.append(entry)
            case "removed" | "standing-noted" if data.get("standing") != "as_convened":
                history.put_out.setdefault(data["person"], []).append(entry)
            case "readmitted" | "item-reopened" | "item-added":
                history.corrections.append(entry)
            case "hand-lowered" if data["person"] in history.roll.present:
                history.corrections.append(entry)
            case "left" if entry.actor != data["person"]:
                history.noted_gone[data["person"]] = entry
            case "left" if history.has_fair_time:  # an earlier note is not the cause of this
                history.noted_gone.pop(data["person"], None)
            case "checked-in" if data.get("all_along") and history.has_fair_time:
                _note_missed_by_roll(history, data["person"], entry.seq)
            case "motion-proposed":
                proposals[data["motion"]] = data
            case "vote-opened":
                history.votes[data["motion"]] = _open_vote(
                    history, entry, proposals[data["motion"]]
                )
            case "check-in-struck" if data["person"] not in history.roll.present:
                marked_seq = check_in_seqs.get(data["person"], entry.seq)
                history.struck.append((data["person"], range(marked_seq, entry.seq)))
                history.missed_by_roll.pop(data["person"], None)
            case "roll-call-finished":
                base, present_without_callers = _without_callers(history.roll)
                history.roll_voters = base.members
                if history.roll.callers:
                    history.roll_without_callers = base, present_without_callers
            case "ballot-cast":
                _add_open_ballot(history, entry.seq, data["ballot"], key_seqs)
            case "box-ballot":
                _add_box_ballot(history, history.votes[data["motion"]], data["ballot"], key_seqs)
            case _ if data.get("motion") in history.votes:
                _update_vote(history.votes[data["motion"]], entry, data, history)
            case _:
                pass
    for drop in drops.all:
        if drop.is_leaving and history.has_fair_time:
            for vote in history.announced:
                take_as_leaving(history, vote, drop)
    return history


def _note_missed_by_roll(history: History, person: str, seq: int) -> None:
    """The member was there from the roll call on, but could take part in no vote so far."""
    history.missed_by_roll[person] = seq
    for vote in history.votes.values():
        if vote.state != "open":
            vote.missed_by_roll |= {person}
            vote.hindered |= {person}


def _open_vote(history: History, opening: VerifiedEntry, proposal: Data) -> HeldVote:
    data = opening.data or {}
    in_room = (person for person in history.roll.present if history.roll.people[person].in_room)
    return HeldVote(
        proposal=proposal,
        opening=opening,
        base=Base(tuple(data["base"]), (), tuple(data.get("if_voting", ()))),
        threshold=Threshold(data["threshold"]),
        secret=bool(data.get("slip")),
        last=opening,
        terms=history.terms,
        here_at_opening=frozenset(history.roll.present),
        in_room_at_opening=frozenset(in_room if history.has_fair_time else ()),
        trying_at_opening=trying_to_attend(history, opening.time),
        callers=history.roll.callers,
        callers_kept_out=callers_kept_out(history),
        turned_away_earlier=callers_kept_out(history).difference(history.roll.telephones.calls),
        linked_since=dict.fromkeys(linked_members(history), opening.time),
    )


def _add_open_ballot(history: History, seq: int, ballot: Data, key_seqs: Mapping[str, int]) -> None:
    vote = history.votes[ballot["motion"]]
    key = ballot["device"]
    is_new_key = key_seqs[key] > vote.opening.seq
    cast = Cast(Choice(ballot["choice"]), seq, key, is_new_key)
    vote.casts.setdefault(ballot["member"], []).append(cast)
    _note_recovered_voter(history, vote, ballot["member"], key_seqs[key])


def _add_box_ballot(
    history: History, vote: HeldVote, ballot: Data, key_seqs: Mapping[str, int]
) -> None:
    member = ballot["member"]
    key_seq = key_seqs[ballot["device"]]
    vote.box_voters.add(member)
    if key_seq > vote.opening.seq:
        vote.box_new_keys.add(member)
    else:
        vote.box_new_keys.discard(member)
    _note_recovered_voter(history, vote, member, key_seq)


def _note_recovered_voter(history: History, vote: HeldVote, person: str, key_seq: int) -> None:
    earlier_recoveries = (entry for entry in history.recoveries if entry.seq < key_seq)
    if any((entry.data or {})["person"] == person for entry in earlier_recoveries):
        vote.recovered_voters.add(person)


def _without_callers(roll: AttendanceChecker) -> tuple[Base, set[str]]:
    standings = [person.standing for person in roll.people.values()]
    base = voting_base(standings, roll.present, roll.telephones.rules, came=roll.came)
    return base, set(roll.present) - roll.callers


def _update_vote(vote: HeldVote, entry: VerifiedEntry, data: Data, history: History) -> None:
    match entry.type:
        case "hand-entered" | "telephone-ballot":
            is_call = entry.type == "telephone-ballot"
            cast = Cast(Choice(data["choice"]), entry.seq, by_telephone=is_call)
            vote.casts.setdefault(data["person"], []).append(cast)
        case "hand-struck":
            vote.casts[data["person"]] = [
                old for old in vote.casts[data["person"]] if not old.by_hand
            ]
        case "box-share" if data["trustee"] in history.roll.people:
            vote.opened_by.append(data["trustee"])
        case "count-entered" | "box-counted":
            vote.sheet = data["sheet"]
            votes_in_favour = [int(row[0]) for row in vote.sheet["marks"]]
            if (vote.opening.data or {})["slip"]["form"] == "question":
                vote.secret_in_favour = votes_in_favour[0]
            else:
                vote.for_names = sorted(votes_in_favour, reverse=True)
        case "vote-closed" | "vote-voided":
            if vote.state == "open":
                end_voting(vote, entry.time, history)
            vote.state = "closed" if entry.type == "vote-closed" else "voided"
            vote.last = entry
        case "vote-announced" | "count-announced":
            vote.state = "announced"
            vote.last = entry
        case _:
            pass
