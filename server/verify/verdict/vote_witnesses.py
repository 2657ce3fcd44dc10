"""Finds where the ballots of one vote came from, and whether its result needs unconfirmed ones.

The "carriers" of a result are the members on whom it depends: those in favour of a motion that
passed, the other voters of one that failed, the voters of a secret vote on devices, or the
counters of a vote on paper.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import dataclass
from typing import Any

from server.verify.answers import Ground, Presence, Statement, Tone, VoteWitnesses, ground
from server.verify.catalogue import phrase
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from server.verify.log.session_times import Span, clip_spans, merge_spans, span_of
from server.verify.log.sites import MAIN
from server.verify.recording.manifest import is_voice, person_of
from server.verify.verdict.recoveries import recovered_ballot_grounds
from voting.ballot import Choice
from voting.decision import DecisionKind
from voting.electorate import Exclusion
from voting.kinds import ONE_ROOM
from voting.paper import CONFIRMATIONS

ROOM = "room"  # the meeting room's own device
AROUND_A_VOTE = 120  # seconds
STATE_SECRET = "state_secret"  # among an item's declared contents
_FOR_ABSENCE = (Exclusion.ABSENT, Exclusion.EXCUSED_THROUGHOUT)


@dataclass(frozen=True, slots=True)
class WeighedVote:
    figures: VoteWitnesses
    grounds: tuple[Ground, ...]
    vote: HeldVote
    carriers: int  # the members among whom `figures.confirmed` counts
    wanted: int  # how many of the carriers must confirm


class Recorded:
    """Who was seen or heard in a recording: by its `examined` content, else by its manifest."""

    def __init__(
        self, manifest: Sequence[Mapping[str, Any]], examined: Mapping[str, Presence]
    ) -> None:
        segments = [record for record in manifest if record["type"] == "segment"]
        self.known = bool(manifest or examined)
        self.examined = any(seen != Presence(None, None) for seen in examined.values())
        self.seen = {
            person_of(segment)
            for segment in segments
            if segment["kind"] == "video" and segment.get("source") == "camera"
        }
        self.heard = {person_of(segment) for segment in segments if is_voice(segment)}
        self.discounted = False  # a track turned out to be blank or repeated
        for person, presence in examined.items():
            self._apply_detection(self.seen, person, presence.seen)
            self._apply_detection(self.heard, person, presence.heard)
        spans_by_device = defaultdict[str, list[Span]](list)
        for segment in segments:
            if person_of(segment) == ROOM:
                spans_by_device[segment["participant"].partition(".")[2]].append(span_of(segment))
        self._rooms = {device: merge_spans(spans) for device, spans in spans_by_device.items()}

    def _apply_detection(self, people: set[str], person: str, is_detected: bool | None) -> None:
        """Corrects the manifest's `people` by the examined content. None means not examined."""
        if is_detected:
            people.add(person)
        elif is_detected is not None and person in people:
            self.discounted = True
            people.discard(person)

    def shows(self, person: str) -> bool:
        return person in self.seen or person in self.heard

    def sites_shown(self, vote: HeldVote) -> set[str]:
        """Returns the sites of which a room device was recorded around the vote."""
        if not self.shows(ROOM):
            return set()
        if not self._rooms:  # only the examined content is known, which names no device
            return {MAIN, *vote.sites.names}
        begin = vote.opening.time.timestamp() - AROUND_A_VOTE
        end = vote.last.time.timestamp() + AROUND_A_VOTE
        devices = (device for device, spans in self._rooms.items() if clip_spans(spans, begin, end))
        return set(map(vote.sites.of_device, devices))


def weigh_vote(
    history: History,
    vote: HeldVote,
    recorded: Recorded,
    direct: Mapping[str, Statement],
    is_legacy: bool,
) -> WeighedVote:
    """Assesses a result by the statements that members made directly (`direct`, by member).

    `is_legacy` is true if an earlier release asked for the confirmations.
    """
    support = _Support(history, vote, direct, is_legacy)
    ballots = _Ballots(
        history=history, vote=vote, recorded=recorded, direct=set(direct), vouched=support.vouched
    )
    # Where nobody is shown their choice, members can still confirm that they themselves voted.
    hides_choices = vote.secret or STATE_SECRET in support.contents
    confirming_members = set(direct) if hides_choices else support.vouched
    recovery_grounds = recovered_ballot_grounds(history, vote, confirming_members)
    grounds = (*recovery_grounds, *ballots.grounds(), *support.grounds())
    missing = support.missing
    in_favour = ballots.in_favour
    tone: Tone = "open" if missing else "good"
    label = _label(vote, support)
    figures = VoteWitnesses(
        motion=vote.proposal["motion"],
        seq=vote.last.seq,
        title=vote.title,
        at=vote.last.time,
        outcome="passed" if ballots.passed else "rejected",
        secret=vote.secret,
        by_name=bool(vote.for_names),
        base=ballots.base,
        needed=ballots.needed,
        in_favour=(vote.secret_in_favour or 0) if vote.secret else len(in_favour),
        signed=len(in_favour - ballots.hands - ballots.callers),
        by_telephone=len(in_favour & ballots.callers),
        telephone_ballots=len(ballots.callers),
        by_hand=len(in_favour & ballots.hands),
        replaced=len(vote.replaced),
        unseen=len(in_favour & ballots.unseen),
        confirmed=len(support.carriers & support.vouched),
        missing=missing,
        unable=len(support.unable),
        confirmable=support.confirmable,
        stands_without_doubtful=not ballots.decided_by(ballots.doubtful),
        stands_on_confirmed=not missing,
        tone="doubt" if any(row.tone == "doubt" for row in grounds) else tone,
        label=phrase(f"vote_witnesses.label_{label}", missing=missing),
    )
    confirmations_needed = support.wanted(support.vouched)
    return WeighedVote(
        figures=figures,
        grounds=grounds,
        vote=vote,
        carriers=len(support.carriers),
        wanted=confirmations_needed,
    )


def _label(vote: HeldVote, support: _Support) -> str:
    """Returns the last part of the text code that sums up how far a vote is confirmed."""
    if support.missing:
        return "missing" if support.confirmable else "unconfirmable"
    if vote.secret:
        return "counted"
    return "passed" if vote.result["passed"] else "rejected"


def _vote_ground(vote: HeldVote, name: str, seq: int = 0, **params: object) -> Ground:
    return ground(f"vote_witnesses.{name}", seq or vote.last.seq, title=vote.title, **params)


def _besides_confirmed(people: Set[str], confirmed: Set[str]) -> str:
    """Says how many of these people's ballots a count leaves out, if any."""
    count = len(people & confirmed)
    return phrase("vote_witnesses.besides_confirmed", count=count) if count else ""


def _in_favour(vote: HeldVote) -> set[str]:
    return {member for member, cast in vote.counted.items() if cast.choice is Choice.APPROVE}


def _counters(history: History, vote: HeldVote) -> set[str]:
    """Returns those who signed the final figures of a paper count."""
    signers = set[str]()
    for entry in history.log[vote.opening.seq : vote.last.seq]:
        if entry.type == "count-confirmed":
            signers.add(entry.actor)
        elif entry.type in ("count-entered", "sheet-photographed"):
            signers.clear()
    return signers


class _Support:
    """Whether a result survives every unconfirmed ballot going the other way."""

    def __init__(
        self, history: History, vote: HeldVote, direct: Mapping[str, Statement], is_legacy: bool
    ) -> None:
        self.vote = vote
        base = set(vote.base.members)
        cast = set(vote.counted)
        contents_by_item = {item["id"]: item.get("contents", ()) for item in history.terms["items"]}
        self.contents = contents_by_item.get(vote.proposal["item"], ())
        exclusions = (vote.opening.data or {})["excluded"]
        absentees = {member for member, reason in exclusions if reason in _FOR_ABSENCE}
        # Their ballots would have enlarged the base.
        self.uncounted = set() if vote.secret else absentees | (set(vote.base.if_voting) - cast)
        if vote.secret:
            self.carriers = set(vote.box_voters) if vote.on_devices else _counters(history, vote)
        elif vote.result["passed"]:
            self.carriers = _in_favour(vote)
        else:
            self.carriers = base - self.uncounted - _in_favour(vote)
        non_voters = (base | absentees) - cast - vote.secret_voters
        answers = {
            member: s.votes.get(vote.opening.time, s.other_votes) for member, s in direct.items()
        }
        asked_members = self._members_asked(cast, non_voters, is_legacy)
        self.unable = {member for member in non_voters if answers.get(member) == "unable"}
        self.vouched = {member for member in asked_members if answers.get(member) == "confirmed"}
        awaited_members = {
            member for member in asked_members if answers.get(member, "withheld") == "withheld"
        }
        self.confirmable = not self._shortfall(self.vouched | awaited_members)
        self.missing = (
            self._fewest_confirmations(awaited_members)
            if self.confirmable
            else self._shortfall(self.vouched)
        )

    def _members_asked(self, cast: set[str], non_voters: set[str], is_legacy: bool) -> set[str]:
        """Returns the members whose statement shows their part in this vote."""
        vote = self.vote
        if vote.secret:
            return set() if vote.on_devices or is_legacy else self.carriers
        if is_legacy:
            is_plain_decision = vote.proposal["decision"] in (
                DecisionKind.ORDINARY,
                DecisionKind.RESOLUTION,
            )
            return (
                cast
                if is_plain_decision and not (vote.proposal.get("matter") or self.contents)
                else set()
            )
        return (non_voters - vote.put_out) | (set() if STATE_SECRET in self.contents else cast)

    def wanted(self, vouched: set[str]) -> int:
        """Returns how many of those who carry the result must confirm their part."""
        vote = self.vote
        if vote.on_paper:
            return CONFIRMATIONS
        base = int(vote.result["base"]) + len(self.uncounted - vouched)
        votes_needed = vote.threshold.needed(base)
        return max(1, votes_needed if vote.result["passed"] else base - votes_needed + 1)

    def _shortfall(self, vouched: set[str]) -> int:
        return max(0, self.wanted(vouched) - len(self.carriers & vouched))

    def _fewest_confirmations(self, awaited_members: set[str]) -> int:
        """Returns the fewest further confirmations that settle the result.

        Carriers are tried first, because their confirmations reduce the shortfall most.
        """
        order = [*awaited_members & self.carriers, *awaited_members & self.uncounted]
        sizes = range(len(order) + 1)
        return next(n for n in sizes if not self._shortfall(self.vouched.union(order[:n])))

    def grounds(self) -> Iterator[Ground]:
        vote = self.vote
        if self.unable:
            # The first answer already reports those whom the chair or a rule kept out.
            already_reported = vote.put_out | vote.callers_kept_out | vote.callers_barred
            decides = not self.unable <= already_reported and vote.could_change(self.unable)
            if decides:
                is_lost = not (vote.result["passed"] or vote.for_names)
                outcome = phrase("votes.lost" if is_lost else "votes.decided")
                yield _vote_ground(vote, "unable_decided", count=len(self.unable), outcome=outcome)
                return
            yield _vote_ground(vote, "unable", count=len(self.unable))
        if vote.on_devices:
            yield _vote_ground(vote, "box_unconfirmable")
        elif not self.confirmable:
            is_state_secret = STATE_SECRET in self.contents and not vote.secret
            yield _vote_ground(vote, "state_secret" if is_state_secret else "not_shown")


class _Ballots:
    """The ballots that the log and the recording leave in doubt."""

    def __init__(
        self,
        history: History,
        vote: HeldVote,
        recorded: Recorded,
        direct: set[str],
        vouched: set[str],
    ) -> None:
        self.history = history
        self.vote = vote
        self.direct = direct
        self.vouched = vouched
        self.passed = bool(vote.result["passed"])
        self.base = int(vote.result["base"])
        self.needed = int(vote.result["needed"])
        self.changed = {
            member: cast for member, cast in vote.replaced.items() if member not in vouched
        }
        counted_ballots = vote.counted
        self.cast = len(counted_ballots)
        self.in_favour = _in_favour(vote)
        self.hands = {member for member, cast in counted_ballots.items() if cast.by_hand}
        self.callers = {member for member, cast in counted_ballots.items() if cast.by_telephone}
        shown_sites = recorded.sites_shown(vote)
        seen_in_room = {
            member for member in vote.in_room | self.hands if vote.sites.of(member) in shown_sites
        }
        self.unrecorded_hands = self.hands - seen_in_room
        self.is_any_room_recorded = bool(shown_sites)
        self.room_expected = recorded.known and history.terms["mode"] != ONE_ROOM
        self.unseen = {
            member for member in counted_ballots if recorded.known and not recorded.shows(member)
        } - seen_in_room
        self.bare_hands = {member for member in self.unrecorded_hands if not recorded.shows(member)}
        self.new_keys = vote.only_from_new_key - direct
        unvouched_voters = (self.unseen | self.bare_hands | self.callers) - direct
        recovered_voters = vote.recovered_voters - direct
        self.doubtful = unvouched_voters | self.new_keys | self.changed.keys() | recovered_voters

    def decided_by(self, people: set[str]) -> bool:
        """Whether the result could flip if these people's ballots were forged."""
        if self.vote.secret:
            return False
        if self.passed:
            return len(self.in_favour - people) < self.needed
        return len(self.in_favour | people) >= self.needed

    def grounds(self) -> Iterator[Ground]:
        vote = self.vote
        if vote.on_devices:
            yield _vote_ground(vote, "box", count=len(vote.box_voters), base=self.base)
        elif vote.secret:
            yield _vote_ground(vote, "paper")
        if new_key_voters := sorted(vote.box_new_keys - self.direct):
            yield _vote_ground(
                vote,
                "box_new_key",
                count=len(new_key_voters),
                names=self.history.names(new_key_voters),
                besides=_besides_confirmed(vote.box_new_keys, self.direct),
            )
        if vote.replaced:
            yield self._replaced_ballots_ground()
        if self.new_keys and self.decided_by(self.new_keys):
            besides = _besides_confirmed(vote.only_from_new_key, self.direct)
            yield self._share_ground("new_key", self.new_keys, True, besides=besides)
        if self.hands:
            yield self._hands_ground()
        if self.callers:
            yield self._telephone_ground()
        if (unseen := self.unseen - self.direct) - self.hands:
            decides = self.decided_by(unseen)
            name = "unseen_decided" if decides else "unseen"
            besides = _besides_confirmed(self.unseen, self.direct)
            yield self._share_ground(name, unseen, decides, besides=besides)

    def _telephone_ground(self) -> Ground:
        if self.decided_by(self.callers - self.direct):
            return self._share_ground("telephone_decided", self.callers, True)
        decides = self.decided_by(self.callers)
        return self._share_ground(
            "telephone_confirmed" if decides else "telephone", self.callers, decides
        )

    def _replaced_ballots_ground(self) -> Ground:
        vote = self.vote
        unconfirmed_ballots = self.changed
        if not unconfirmed_ballots:
            return _vote_ground(vote, "replaced_confirmed", count=len(vote.replaced))
        if vote.count(unconfirmed_ballots).passed == self.passed:
            besides = _besides_confirmed(vote.replaced.keys(), self.vouched)
            return _vote_ground(vote, "replaced", count=len(unconfirmed_ballots), besides=besides)
        counted_ballots = [vote.counted[member] for member in unconfirmed_ballots]
        all_keys_new = all(cast.new_key for cast in counted_ballots)
        device = phrase(
            "vote_witnesses.key_made_in_vote" if all_keys_new else "vote_witnesses.other_device"
        )
        names = self.history.names(sorted(unconfirmed_ballots))
        return _vote_ground(
            vote, "replaced_decided", counted_ballots[0].seq, device=device, names=names
        )

    def _hands_ground(self) -> Ground:
        decides = self.decided_by(self.bare_hands - self.direct)
        if not self.unrecorded_hands:
            name = "hands_recorded"
        elif self.room_expected:
            name = "hands_decided" if decides else "hands_unrecorded"
        else:
            name = "hands_unconfirmed" if decides else "hands"
        place = "place" if self.is_any_room_recorded else "room"
        unrecorded = phrase(f"vote_witnesses.{place}_unrecorded", count=len(self.unrecorded_hands))
        return self._share_ground(name, self.hands, decides, unrecorded=unrecorded)

    def _share_ground(self, name: str, people: set[str], decides: bool, **more: Any) -> Ground:
        effect_code = "fails_without" if self.passed else "decisive"
        effect = phrase(f"vote_witnesses.{effect_code if decides else 'stands_without'}")
        return _vote_ground(
            self.vote, name, count=len(people), cast=self.cast, effect=effect, **more
        )
