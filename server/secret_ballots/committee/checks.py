"""The committee's checks as a trustee, against the log that it countersigned. Pure.

A check raises a refusal, or ValueError and the like for a log that no session would write.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from server.base.errors import BadInput, Conflict
from server.federation.protocol.models import KeyPayload
from server.secret_ballots.protocol import BoxElection
from server.session.log import events as log_events
from server.session.log.box_state import BoxAddress
from server.session.log.chain import Entry, hash_payload
from server.session.log.events_box import CELL_TRUSTEE
from server.session.log.state import standing
from voting import belenios
from voting.ballot import PURPOSE, Ballot
from voting.box_limits import fewest_ballots, most_voters
from voting.decision import Content, DecisionKind, decision_rule, device_bars
from voting.electorate import Exclusion, exclusion_always
from voting.errors import BoxInvalid
from voting.rules import RuleSet
from voting.signing import PublicKey

ENDINGS = frozenset({"closed", "adjourned", "abandoned"})
KIND_OF_SLIP = {"election": DecisionKind.ELECT_COMMITTEE, "classes": DecisionKind.CLASSIFY_MEMBER}
AWAY = (Exclusion.ABSENT, Exclusion.EXCUSED_THROUGHOUT)


@dataclass(frozen=True, slots=True)
class Request:
    """A ballot box request from the session log, with its motion."""

    address: BoxAddress
    event: log_events.BoxRequested
    motion: log_events.MotionProposed

    @property
    def kind(self) -> DecisionKind:
        return DecisionKind(self.motion.decision)

    @property
    def description(self) -> str:
        at = self.address
        return belenios.description(at.installation, at.session, at.motion, self.motion.hash)


def _require(holds: object, code: str = "box_log_unusable", **params: str | int) -> None:
    if not holds:
        raise BadInput(code, **params)


@dataclass(frozen=True, slots=True)
class CountersignedLog:
    """The log headers that the committee countersigned, with some unvalidated events."""

    headers: Sequence[Mapping[str, Any]]
    events: Sequence[log_events.LoggedEvent]

    def each[E](self, kind: type[E]) -> Iterator[tuple[int, E]]:
        """Yields the events of one class in log order, each with its sequence number."""
        return ((entry.seq, entry.event) for entry in self.events if isinstance(entry.event, kind))

    def hash_at(self, seq: int) -> str | None:
        return str(self.headers[seq - 1]["hash"]) if 1 <= seq <= len(self.headers) else None

    @property
    def convened(self) -> log_events.Convened:
        first = self.events[0].event
        if not isinstance(first, log_events.Convened):
            raise ValueError("a log begins with its convening")
        return first

    @property
    def roster(self) -> tuple[log_events.RosterLine, ...]:
        amended_rosters = [event.roster for _, event in self.each(log_events.SummonsAmended)]
        return amended_rosters[-1] if amended_rosters else self.convened.roster

    def device_key(self, person: str, device: str, seq: int) -> PublicKey | None:
        """Returns a person's device key if it was certified and unrevoked before entry `seq`."""
        key = None
        for entry in self.events:
            if entry.seq >= seq:
                break
            match entry.event:
                case log_events.DeviceCertified() as new if (new.person, new.key_id) == (
                    person,
                    device,
                ):
                    key = PublicKey.from_text(new.spki)
                case log_events.DeviceKeyRevoked() as old if old.key_id == device:
                    return None
        return key if key and key.key_id == device else None


def read_request(log: CountersignedLog, installation: str, session: str, box: str) -> Request:
    """Returns a ballot box's logged key request; refuses one that is invalid or obsolete."""
    requests = [entry for _, entry in log.each(log_events.BoxRequested)]
    [event] = (entry for entry in requests if entry.box == box)
    [motion] = (new for _, new in log.each(log_events.MotionProposed) if new.motion == event.motion)
    if (
        [entry for entry in requests if entry.motion == event.motion][-1] is not event
        or any(voided.motion == event.motion for _, voided in log.each(log_events.VoteVoided))
        or any(header["type"] in ENDINGS for header in log.headers)
    ):
        raise Conflict("box_over")
    request = Request(BoxAddress(installation, session, event.motion, box), event, motion)
    board = set(event.board)
    _require(
        log.convened.installation == installation
        and box == belenios.box_id(installation, session, event.motion, event.attempt)
        and event.format == belenios.FORMAT
        and KIND_OF_SLIP.get(event.slip.form, request.kind) is request.kind
        and len(board) == len(event.board) >= event.threshold == belenios.threshold(len(board))
        and board <= {line.id for line in log.roster}
    )
    return request


def require_allowed(log: CountersignedLog, request: Request, rules: RuleSet) -> None:
    """Refuses a secret vote that the committee's own rules forbid, whatever the log cites."""
    items = (item for item in log.convened.items if item.id == request.motion.item)
    contents = {Content(name) for item in items for name in item.contents}
    if log.convened.kind == "congress":
        contents.add(Content.CONGRESS)
    if device_bars(request.kind, contents, rules):
        raise Conflict("box_not_allowed")
    _require(most_voters(request.event.slip, rules) >= fewest_ballots(0, rules))


def check_election(
    log: CountersignedLog,
    request: Request,
    body: BoxElection,
    secret: str,
    cell_keys: Sequence[PublicKey],
) -> None:
    """Checks election parameters: our key part, the ballot's options, the others' signatures."""
    event = request.event
    try:
        box = belenios.read_box(
            event.box, request.description, event.slip, body.election, body.trustees
        )
        valid = box.owner_of(secret) == belenios.COMMITTEE and box.board == len(event.board)
    except BoxInvalid:
        valid = False
    _require(valid, "box_key_differs")
    signature_by_trustee = {entry.trustee: entry for entry in body.signatures}
    for trustee in (CELL_TRUSTEE, *event.board):
        _require(trustee in signature_by_trustee, "box_signature", trustee=trustee)
        entry = signature_by_trustee[trustee]
        key = _trustee_key(log, trustee, entry.device, len(log.headers) + 1, cell_keys)
        text = request.address.key_statement(body.election, body.trustees, trustee, entry.device)
        _require(key and key.verify(text, entry.signature), "box_signature", trustee=trustee)


def _trustee_key(
    log: CountersignedLog, trustee: str, device: str, seq: int, cell_keys: Sequence[PublicKey]
) -> PublicKey | None:
    if trustee == CELL_TRUSTEE:
        return next((key for key in cell_keys if key.key_id == device), None)
    return log.device_key(trustee, device, seq)


def counted_ballots(
    log: CountersignedLog,
    request: Request,
    box: belenios.Box,
    texts: Mapping[str, str],
    rules: RuleSet,
) -> list[str]:
    """Checks the logged ballots against the verified `texts`; returns each voter's last hash."""
    motion = request.address.motion
    [keyed] = (event for _, event in log.each(log_events.BoxKeyed) if event.box == box.id)
    _require((keyed.election, keyed.trustees) == (box.election, box.trustees), "box_key_differs")
    [(opened_seq, opened)] = (
        (n, ev) for n, ev in log.each(log_events.VoteOpened) if ev.motion == motion
    )
    [(closed_seq, closed)] = (
        (n, ev) for n, ev in log.each(log_events.BoxClosed) if ev.motion == motion
    )
    _require(opened.box == closed.box == box.id and opened.slip == box.slip)
    _check_base(log, opened_seq, opened, rules)
    last: dict[str, Ballot] = {}
    owners: dict[str, str] = {}
    for seq, cast in log.each(log_events.BoxBallot):
        if motion not in (cast.motion, cast.ballot["motion"]):
            continue
        ballot = _signed_ballot(log, request, seq, cast)
        previous_ballot = last.pop(ballot.member, None)
        _require(
            ballot.member in opened.base
            and opened_seq <= ballot.seen_seq < seq < closed_seq
            and (previous_ballot is None or previous_ballot.counter < ballot.counter),
            "box_ballot_unlawful",
            seq=seq,
        )
        _require(ballot.choice in texts, "box_ballot_missing", seq=seq, ballot=ballot.choice)
        credential = belenios.credential_of(texts[ballot.choice])
        owner = owners.setdefault(credential, ballot.member)
        _require(owner == ballot.member, "box_ballot_copied", seq=seq)
        _require(credential == cast.credential, "box_ballot_unlawful", seq=seq)
        last[ballot.member] = ballot
    counted_ballots = [(person, ballot.choice) for person, ballot in last.items()]
    if differing := set(counted_ballots) ^ set(closed.counted):
        raise BadInput("box_list_differs", person=min(differing)[0])
    votes_needed = decision_rule(request.kind, rules).threshold.needed(len(set(opened.base)))
    if len(counted_ballots) < fewest_ballots(votes_needed, rules):
        raise Conflict("box_too_few")
    return [digest for _, digest in counted_ballots]


def _check_base(
    log: CountersignedLog, seq: int, opened: log_events.VoteOpened, rules: RuleSet
) -> None:
    """Checks that a vote's list of voters has only eligible members and omits only those away."""
    noted = {
        note.person: note.standing for at, note in log.each(log_events.StandingNoted) if at < seq
    }
    reasons = {
        line.id: exclusion_always(standing(line), rules)
        for line in log.roster
        if noted.get(line.id, "as_convened") == "as_convened"
    }
    eligible = {person for person, why in reasons.items() if why in (None, Exclusion.EXEMPT)}
    exempt = {line.id for line in log.roster if line.exempt}
    absentees = {person for person, why in opened.excluded if why in AWAY}
    _require(eligible - exempt - absentees <= set(opened.base) <= eligible, "box_base_differs")


def _signed_ballot(
    log: CountersignedLog, request: Request, seq: int, cast: log_events.BoxBallot
) -> Ballot:
    ballot = Ballot.from_statement(cast.ballot)
    at = request.address
    key = log.device_key(ballot.member, ballot.device, seq)
    ballot_subject = ballot.installation, ballot.session, ballot.motion, ballot.motion_hash
    _require(
        ballot.purpose == PURPOSE
        and ballot_subject == (at.installation, at.session, at.motion, request.motion.hash)
        and log.hash_at(ballot.seen_seq) == ballot.seen_head
        and key
        and key.verify(cast.ballot, cast.signature),
        "box_ballot_unlawful",
        seq=seq,
    )
    return ballot


def other_shares(
    log: CountersignedLog,
    request: Request,
    box: belenios.Box,
    tally: str,
    cell_keys: Sequence[PublicKey],
) -> dict[int, str]:
    """Verifies and returns the cell's and vote counters' decryption shares, by trustee number."""
    board = request.event.board
    digest = belenios.digest(tally)
    owners = {CELL_TRUSTEE: belenios.CELL} | {p: belenios.BOARD + i for i, p in enumerate(board)}
    shares = {}
    for seq, event in log.each(log_events.BoxShare):
        if event.box != box.id or event.trustee not in owners:
            continue
        first = owners[event.trustee] not in shares
        _require(first and event.tally == digest, "box_sum_differs", trustee=event.trustee)
        key = _trustee_key(log, event.trustee, event.device, seq, cell_keys)
        text = request.address.share_statement(digest, event.share, event.trustee, event.device)
        _require(key and key.verify(text, event.signature), "box_signature", trustee=event.trustee)
        try:
            belenios.check_share(box, tally, owners[event.trustee], event.share)
        except BoxInvalid:
            raise BadInput("box_sum_differs", trustee=event.trustee) from None
        shares[owners[event.trustee]] = event.share
    if belenios.CELL not in shares or len(shares) - 1 < box.threshold:
        raise Conflict("box_shares_missing")
    return shares


def read_countersigned(
    headers: Sequence[Mapping[str, Any]], payloads: Sequence[KeyPayload], types: Collection[str]
) -> CountersignedLog:
    """Verifies and parses the payload of every countersigned entry of these types.

    Raises Conflict or BadInput, or ValueError or similar for a malformed payload.
    """
    if not headers or any(payload.seq > len(headers) for payload in payloads):
        raise Conflict("headers_missing", seq=len(headers))
    by_seq = {payload.seq: payload for payload in payloads}
    logged = []
    for header in headers:
        if header["type"] not in types:
            continue
        if (payload := by_seq.get(header["seq"])) is None:
            raise Conflict("box_entry_missing", seq=header["seq"])
        if hash_payload(payload.salt, payload.body) != header["payload_hash"]:
            raise BadInput("box_entry_differs", seq=header["seq"])
        logged.append(Entry(**header, salt=payload.salt, body=payload.body).logged())
    return CountersignedLog(headers, logged)
