"""Where the ballots of one vote came from, and whether its result needs the doubtful ones."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.verify.answers import Ground, Presence, Tone, VoteWitnesses
from server.verify.log.session_times import Span, clip_spans, merge_spans, span_of
from server.verify.log.vote_history import HeldVote, History
from server.verify.recording.manifest import person_of
from voting.ballot import Choice
from voting.decision import DecisionKind
from voting.kinds import ONE_ROOM
from voting.threshold import Threshold

ROOM = "room"  # the meeting room's own device
AROUND_A_VOTE = 120  # seconds


@dataclass(frozen=True, slots=True)
class WeighedVote:
    figures: VoteWitnesses
    grounds: tuple[Ground, ...]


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
        self.heard = {person_of(segment) for segment in segments if segment["kind"] == "audio"}
        for person, presence in examined.items():
            for people, detected in ((self.seen, presence.seen), (self.heard, presence.heard)):
                if detected is not None:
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
    history: History, vote: HeldVote, recorded: Recorded, direct: Collection[str]
) -> WeighedVote:
    """Assesses whether enough voters (`direct`) vouched for a result on their own devices."""
    ballots = _Ballots(history, vote, recorded, set(direct))
    grounds = tuple(ballots.grounds())
    confirmed, wanted = ballots.confirmations()
    missing = max(0, wanted - confirmed)
    tone: Tone = "open" if missing else "good"
    label = "Vẫn thông qua" if ballots.passed else "Vẫn không thông qua"
    if vote.on_devices and vote.for_names:
        label = "Đủ xác nhận"
    if missing:
        label = f"Còn thiếu {missing}"
    if any(ground.tone == "doubt" for ground in grounds):
        tone = "doubt"
    in_favour = ballots.in_favour
    figures = VoteWitnesses(
        motion=vote.proposal["motion"],
        seq=vote.last.seq,
        title=vote.title,
        at=vote.last.time,
        outcome="passed" if ballots.passed else "rejected",
        secret=vote.secret,
        base=ballots.base,
        needed=ballots.needed,
        in_favour=(vote.secret_in_favour or 0) if vote.secret else len(in_favour),
        signed=len(in_favour - ballots.hands - ballots.callers),
        by_telephone=len(in_favour & ballots.callers),
        telephone_ballots=len(ballots.callers),
        by_hand=len(in_favour & ballots.hands),
        replaced=len(vote.replaced),
        unseen=len(in_favour & ballots.unseen),
        confirmed=confirmed,
        missing=missing,
        stands_without_doubtful=not ballots.decided_by(ballots.doubtful),
        stands_on_confirmed=not missing,
        tone=tone,
        label=label,
    )
    return WeighedVote(figures, grounds)


def _choice_shown(history: History, vote: HeldVote) -> bool:
    proposal = vote.proposal
    declared = {item["id"]: item.get("contents", ()) for item in history.terms["items"]}
    about = bool(proposal.get("matter")), proposal["decision"], declared.get(proposal["item"], ())
    return choice_is_shown(vote.secret, *about)


class _Ballots:
    def __init__(
        self, history: History, vote: HeldVote, recorded: Recorded, direct: set[str]
    ) -> None:
        self.history, self.vote, self.direct = history, vote, direct
        self.passed = bool(vote.result["passed"])
        self.base, self.needed = int(vote.result["base"]), int(vote.result["needed"])
        self.one_room = history.terms["mode"] == ONE_ROOM
        self.choice_shown = _choice_shown(history, vote)
        # Whoever was not shown their choice again has not vouched for it.
        self.changed = {
            who: cast
            for who, cast in vote.replaced.items()
            if not (self.choice_shown and who in direct)
        }
        counted = vote.counted
        self.in_favour = {who for who, cast in counted.items() if cast.choice is Choice.APPROVE}
        self.hands = {who for who, cast in counted.items() if cast.by_hand}
        self.callers = {who for who, cast in counted.items() if cast.by_telephone}
        self.room_recorded = recorded.shows_room(vote.opening.time, vote.last.time)
        self.room_unknown = not recorded.known and not self.one_room
        covered = vote.in_room | self.hands if self.room_recorded else frozenset()
        self.unseen = {
            who for who in counted if recorded.known and not recorded.shows(who)
        } - covered
        self.bare_hands = {who for who in self.hands - covered if not recorded.shows(who)}
        self.new_keys = vote.only_from_new_key - direct
        unvouched = (self.unseen | self.bare_hands | self.callers) - direct
        self.doubtful = unvouched | self.new_keys | self.changed.keys()

    def decided_by(self, people: set[str]) -> bool:
        """Whether the result could flip if these people's ballots were forged."""
        if self.vote.secret:
            return False
        if self.passed:
            return len(self.in_favour - people) < self.needed
        return len(self.in_favour | people) >= self.needed

    def confirmations(self) -> tuple[int, int]:
        """Returns how many voters vouched for the result by device, and how many must."""
        if self.vote.secret:  # nobody's choice is known, so a majority must vouch for the count
            voters = self.vote.secret_voters & set(self.vote.base.members)
            majority = Threshold.MORE_THAN_HALF.needed(self.base)
            return len(voters & self.direct), max(1, min(majority, len(voters)))
        if self.passed:
            return len(self.in_favour & self.direct), self.needed
        others = {vote.member for vote in self.vote.count().by_member} - self.in_favour
        return len(others & self.direct), self.base - self.needed + 1

    def grounds(self) -> Iterator[Ground]:
        if self.vote.on_devices:
            yield from self._in_box()
            return
        if self.vote.secret:
            yield self._ground("info", "secret", "bỏ phiếu kín, số liệu do ban kiểm phiếu ký.")
            return
        if self.direct and not self.choice_shown:
            sentence = "đảng viên chỉ xác nhận việc dự và kết quả, không xem lại phiếu của mình."
            yield self._ground("info", "result_only", sentence)
        if self.vote.replaced:
            yield self._replaced()
        if self.new_keys and self.decided_by(self.new_keys):
            sentence = (
                f"{len(self.new_keys)} phiếu đến từ máy mới vào trong lúc biểu quyết, như khi đổi "
                f"máy hoặc vào muộn; {self._without(True)}."
            )
            yield self._ground("open", "new_key", sentence)
        if self.hands:
            yield self._hands()
        if self.callers:
            yield self._by_telephone()
        if unseen := self.unseen - self.hands - self.direct:
            decides = self.decided_by(self.unseen - self.direct)
            sentence = (
                f"{len(unseen)}/{len(self.vote.counted)} phiếu là của người không có hình, tiếng "
                f"trong bản ghi; {self._without(decides)}."
            )
            yield self._ground("open" if decides else "info", "unseen", sentence)

    def _by_telephone(self) -> Ground:
        decides = self.decided_by(self.callers)
        sentence = (
            f"{len(self.callers)}/{len(self.vote.counted)} phiếu qua cuộc gọi điện thoại, không ký "
            f"trên máy riêng; {self._without(decides)}."
        )
        tone: Tone = "open" if self.decided_by(self.callers - self.direct) else "info"
        return self._ground(tone, "telephone_decided" if decides else "telephone", sentence)

    def _in_box(self) -> Iterator[Ground]:
        voters = self.vote.box_voters
        sentence = f"bỏ phiếu kín trên máy, {len(voters)}/{self.base} đồng chí bỏ phiếu."
        yield self._ground("info", "secret", sentence)
        if new := self.vote.box_new_keys - self.direct:
            sentence = (
                f"{len(new)} phiếu kín đến từ máy mới vào trong lúc bỏ phiếu, như khi đổi máy hoặc "
                f"vào muộn ({self.history.names(sorted(new))}); nên hỏi trực tiếp."
            )
            yield self._ground("open", "new_key", sentence)

    def _replaced(self) -> Ground:
        vote, unconfirmed = self.vote, self.changed
        if vote.count(unconfirmed).passed == self.passed:
            why = "kết quả không vì thế mà đổi" if unconfirmed else "chính người đó đã xác nhận"
            sentence = f"{len(vote.replaced)} phiếu được chọn lại từ máy khác; {why}."
            return self._ground("info", "replaced", sentence)
        counted = [vote.counted[who] for who in unconfirmed]
        new = all(cast.new_key for cast in counted)
        sentence = (
            f"{'khóa máy tạo trong lúc biểu quyết' if new else 'một máy khác'} đã đảo phiếu của "
            f"đồng chí {self.history.names(sorted(unconfirmed))} và làm đổi kết quả. "
            "Có thể chính người đó đổi máy rồi chọn lại; nên hỏi trực tiếp."
        )
        return self._ground("doubt", "replaced_decided", sentence, counted[0].seq)

    def _hands(self) -> Ground:
        share = f"{len(self.hands)}/{len(self.vote.counted)} ý kiến do thư ký ghi"
        if self.room_recorded:
            return self._ground("info", "hands", f"{share}; có bản ghi phòng họp.")
        decides = self.decided_by(self.bare_hands - self.direct)
        if self.one_room or self.room_unknown:
            sentence = f"{share}; {self._without(decides)}." if decides else f"{share}."
            return self._ground("open" if decides else "info", "hands", sentence)
        sentence = f"{share}, phòng họp không được ghi lại"
        if decides:
            return self._ground("doubt", "hands_decided", f"{sentence}; {self._without(True)}.")
        return self._ground("info", "hands", f"{sentence}; kết quả không chỉ dựa vào đó.")

    def _without(self, decides: bool) -> str:
        if not decides:
            return "bỏ số này kết quả vẫn vậy"
        return "bỏ số này thì không đủ để thông qua" if self.passed else "số này quyết định kết quả"

    def _ground(self, tone: Tone, code: str, sentence: str, seq: int = 0) -> Ground:
        return Ground(tone, code, f"“{self.vote.title}”: {sentence}", seq or self.vote.last.seq)


def choice_is_shown(
    secret_ballot: bool, has_matter: bool, decision: str, contents: Collection[str]
) -> bool:
    """Whether a member who confirms the session is shown their own choice in this vote.

    Not for secret ballots, state secrets or matters about people: a confirmation then covers only
    taking part and the announced result. `contents` is the agenda item's declared content.
    """
    about_things = decision in (DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
    return about_things and not (secret_ballot or has_matter or contents)
