"""Where the ballots of one vote came from, and whether its result needs unconfirmed ones."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.verify.answers import Ground, Presence, Statement, Tone, VoteWitnesses, ground
from server.verify.catalogue import phrase
from server.verify.log.session_times import Span, clip_spans, merge_spans, span_of
from server.verify.log.vote_history import HeldVote, History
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
    wanted: int  # of them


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
            for people, detected in ((self.seen, presence.seen), (self.heard, presence.heard)):
                if detected is not None:
                    self.discounted |= not detected and person in people
                    (people.add if detected else people.discard)(person)
        self._room: list[Span] = merge_spans(
            span_of(segment) for segment in segments if person_of(segment) == ROOM
        )

    def shows(self, person: str) -> bool:
        return person in self.seen or person in self.heard

    def shows_room(self, begin: datetime, end: datetime) -> bool:
        window = begin.timestamp() - AROUND_A_VOTE, end.timestamp() + AROUND_A_VOTE
        return self.shows(ROOM) and (not self._room or bool(clip_spans(self._room, *window)))


def weigh_vote(
    history: History,
    vote: HeldVote,
    recorded: Recorded,
    direct: Mapping[str, Statement],
    earlier: bool,
) -> WeighedVote:
    """Assesses a result by its `direct` witnesses. `earlier`: an earlier release asked them."""
    support = _Support(history, vote, direct, earlier)
    ballots = _Ballots(
        history=history, vote=vote, recorded=recorded, direct=set(direct), vouched=support.vouched
    )
    # Where nobody is shown their choice, members can still confirm that they themselves voted.
    hides_choices = vote.secret or STATE_SECRET in support.contents
    confirmed = set(direct) if hides_choices else support.vouched
    recovered = recovered_ballot_grounds(history, vote, confirmed)
    grounds = (*recovered, *ballots.grounds(), *support.grounds())
    missing = support.missing
    in_favour = ballots.in_favour
    tone: Tone = "open" if missing else "good"
    label = "counted" if vote.secret else "passed" if ballots.passed else "rejected"
    if missing:
        label = "missing" if support.confirmable else "unconfirmable"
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
    wanted = support.wanted(support.vouched)
    return WeighedVote(
        figures=figures, grounds=grounds, vote=vote, carriers=len(support.carriers), wanted=wanted
    )


def _about(vote: HeldVote, name: str, seq: int = 0, **params: object) -> Ground:
    return ground(f"vote_witnesses.{name}", seq or vote.last.seq, title=vote.title, **params)


def _in_favour(vote: HeldVote) -> set[str]:
    return {who for who, cast in vote.counted.items() if cast.choice is Choice.APPROVE}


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
        self, history: History, vote: HeldVote, direct: Mapping[str, Statement], earlier: bool
    ) -> None:
        self.vote = vote
        base = set(vote.base.members)
        cast = set(vote.counted)
        declared = {item["id"]: item.get("contents", ()) for item in history.terms["items"]}
        self.contents = declared.get(vote.proposal["item"], ())
        excluded = (vote.opening.data or {})["excluded"]
        away = {who for who, why in excluded if why in _FOR_ABSENCE}
        # Their ballots would have enlarged the base.
        self.uncounted = set() if vote.secret else away | (set(vote.base.if_voting) - cast)
        if vote.secret:
            self.carriers = set(vote.box_voters) if vote.on_devices else _counters(history, vote)
        elif vote.result["passed"]:
            self.carriers = _in_favour(vote)
        else:
            self.carriers = base - self.uncounted - _in_favour(vote)
        silent = (base | away) - cast - vote.secret_voters
        said = {who: s.votes.get(vote.opening.time, s.other_votes) for who, s in direct.items()}
        asked = self._asked(cast, silent, earlier)
        self.unable = {who for who in silent if said.get(who) == "unable"}
        self.vouched = {who for who in asked if said.get(who) == "confirmed"}
        awaited = {who for who in asked if said.get(who, "withheld") == "withheld"}
        self.confirmable = not self._shortfall(self.vouched | awaited)
        self.missing = self._fewest(awaited) if self.confirmable else self._shortfall(self.vouched)

    def _asked(self, cast: set[str], silent: set[str], earlier: bool) -> set[str]:
        """Returns the members whose statement shows their part in this vote."""
        vote = self.vote
        if vote.secret:
            return set() if vote.on_devices or earlier else self.carriers
        if earlier:
            things = vote.proposal["decision"] in (DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
            return cast if things and not (vote.proposal.get("matter") or self.contents) else set()
        return (silent - vote.put_out) | (set() if STATE_SECRET in self.contents else cast)

    def wanted(self, vouched: set[str]) -> int:
        """Returns how many of those who carry the result must confirm their part."""
        vote = self.vote
        if vote.secret and not vote.on_devices:
            return CONFIRMATIONS
        base = int(vote.result["base"]) + len(self.uncounted - vouched)
        needed = vote.threshold.needed(base)
        return max(1, needed if vote.result["passed"] else base - needed + 1)

    def _shortfall(self, vouched: set[str]) -> int:
        return max(0, self.wanted(vouched) - len(self.carriers & vouched))

    def _fewest(self, awaited: set[str]) -> int:
        """Returns the fewest further confirmations that settle it. A carrier's weighs most."""
        order = [*awaited & self.carriers, *awaited & self.uncounted]
        sizes = range(len(order) + 1)
        return next(n for n in sizes if not self._shortfall(self.vouched.union(order[:n])))

    def grounds(self) -> Iterator[Ground]:
        vote = self.vote
        if self.unable:
            # The first answer already reports those whom the chair or a rule kept out.
            known = vote.put_out | vote.callers_kept_out | vote.callers_barred
            decides = not self.unable <= known and vote.could_change(self.unable)
            if decides:
                lost = not (vote.result["passed"] or vote.for_names)
                outcome = phrase("votes.lost" if lost else "votes.decided")
                yield _about(vote, "unable_decided", count=len(self.unable), outcome=outcome)
                return
            yield _about(vote, "unable", count=len(self.unable))
        if vote.on_devices:
            yield _about(vote, "box_unconfirmable")
        elif not self.confirmable:
            hidden = STATE_SECRET in self.contents and not vote.secret
            yield _about(vote, "state_secret" if hidden else "not_shown")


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
        self.passed = bool(vote.result["passed"])
        self.base = int(vote.result["base"])
        self.needed = int(vote.result["needed"])
        self.changed = {who: cast for who, cast in vote.replaced.items() if who not in vouched}
        counted = vote.counted
        self.cast = len(counted)
        self.in_favour = _in_favour(vote)
        self.hands = {who for who, cast in counted.items() if cast.by_hand}
        self.callers = {who for who, cast in counted.items() if cast.by_telephone}
        self.room_recorded = recorded.shows_room(vote.opening.time, vote.last.time)
        self.room_expected = recorded.known and history.terms["mode"] != ONE_ROOM
        covered = vote.in_room | self.hands if self.room_recorded else frozenset()
        self.unseen = {
            who for who in counted if recorded.known and not recorded.shows(who)
        } - covered
        self.bare_hands = {who for who in self.hands - covered if not recorded.shows(who)}
        self.new_keys = vote.only_from_new_key - direct
        unvouched = (self.unseen | self.bare_hands | self.callers) - direct
        recovered = vote.recovered_voters - direct
        self.doubtful = unvouched | self.new_keys | self.changed.keys() | recovered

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
            yield _about(vote, "box", count=len(vote.box_voters), base=self.base)
        elif vote.secret:
            yield _about(vote, "paper")
        if new := sorted(vote.box_new_keys - self.direct):
            yield _about(vote, "box_new_key", count=len(new), names=self.history.names(new))
        if vote.replaced:
            yield self._replaced()
        if self.new_keys and self.decided_by(self.new_keys):
            yield self._share("new_key", self.new_keys, True)
        if self.hands:
            yield self._hands()
        if self.callers:
            yield self._by_telephone()
        if (unseen := self.unseen - self.direct) - self.hands:
            decides = self.decided_by(unseen)
            yield self._share("unseen_decided" if decides else "unseen", unseen, decides)

    def _by_telephone(self) -> Ground:
        if self.decided_by(self.callers - self.direct):
            return self._share("telephone_decided", self.callers, True)
        decides = self.decided_by(self.callers)
        return self._share("telephone_confirmed" if decides else "telephone", self.callers, decides)

    def _replaced(self) -> Ground:
        vote = self.vote
        unconfirmed = self.changed
        if vote.count(unconfirmed).passed == self.passed:
            name = "replaced" if unconfirmed else "replaced_confirmed"
            return _about(vote, name, count=len(vote.replaced))
        counted = [vote.counted[who] for who in unconfirmed]
        new = all(cast.new_key for cast in counted)
        device = phrase("vote_witnesses.key_made_in_vote" if new else "vote_witnesses.other_device")
        names = self.history.names(sorted(unconfirmed))
        return _about(vote, "replaced_decided", counted[0].seq, device=device, names=names)

    def _hands(self) -> Ground:
        decides = self.decided_by(self.bare_hands - self.direct)
        if self.room_recorded:
            name = "hands_recorded"
        elif self.room_expected:
            name = "hands_decided" if decides else "hands_unrecorded"
        else:
            name = "hands_unconfirmed" if decides else "hands"
        return self._share(name, self.hands, decides)

    def _share(self, name: str, people: set[str], decides: bool) -> Ground:
        deciding = "fails_without" if self.passed else "decisive"
        effect = phrase(f"vote_witnesses.{deciding if decides else 'stands_without'}")
        return _about(self.vote, name, count=len(people), cast=self.cast, effect=effect)
