"""Counts how much the entries of people add to a session's log and to its documents."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import IntEnum

from server.session.log import events
from server.session.log.events import Event, LoggedEvent


class Account(IntEnum):
    """What an entry is for. Each has its own limit, so that no lesser use blocks a greater."""

    DISCUSSION = 1
    DECISIONS = 2
    COURSE = 3  # what a session needs to begin, and to end what it has begun


_DECISIONS = (
    *(events.Convened, events.SecretaryNamed, events.RollCallStarted, events.RollCallFinished),
    *(events.AgendaApproved, events.ItemStarted, events.ChairAsked, events.KeptOpen),
    *(events.DeviceCertified, events.DeviceKeyRevoked, events.CheckedIn, events.CheckInStruck),
    *(events.Vouched, events.CallAdmitted, events.CallVouched, events.TelephonesHeld),
    *(events.MarkedAbsent, events.Left, events.Removed, events.Readmitted, events.StandingNoted),
    *(events.ScoreClaimed, events.ScoreAgreed, events.GuestAnswered, events.ChairHanded),
    *(events.AmendmentSetAside, events.DraftWithdrawn),  # a vote may have to wait for these
    *events.VoteEvent.__args__,
    *events.BoxEvent.__args__,
)
_COURSE = (
    *(events.Opened, events.Resumed, events.ChairTaken, events.ChairAnswered),
    *(events.VoteClosed, events.BoxClosed, events.VoteAnnounced, events.CountAnnounced),
    *(events.VoteVoided, events.MinutesRead, events.MinutesAgreed),
    *(events.Closed, events.Adjourned, events.Abandoned, events.ReportCorrected),
)
# These belong to the course only with a short text.
_CONCLUSIONS = (events.ItemFinished, events.ItemPostponed, events.Concluded)
_SHORT_TEXT_BYTES = 3000  # in documents: about 500 characters
# No document prints these, or only as a part of the vote that is counted at its opening.
_UNPRINTED = (
    *(events.BallotCast, events.BoxBallot, events.HandEntered, events.HandStruck),
    *(events.SlipShown, events.SlipHidden, events.BoxShare, events.SheetPhotographed),
    *(events.CountConfirmed, events.DeviceCertified, events.CommentsReceived),
    *(events.MessageSaid, events.MinutesRead, events.TextPrepared),
)
_ATTENDANCE = (events.CheckedIn, events.SummonsAmended)  # a line is printed, not their payload

_HEADER_BYTES = 450  # of a line of the log
_LINE_BYTES = 300  # that a document needs for one line, besides its words
_TEXT_COPIES = 4  # in a document's data, its text and the text that was read out
_MOTION_COPIES = 40  # a motion is also in the manifest and the live status, which are far smaller
_VOTER_BYTES = 150
_VOTE_BYTES = 10_000


@dataclass(frozen=True, slots=True)
class Size:
    """Bytes in the log, and an upper estimate of those in one file of a document."""

    log: int = 0
    documents: int = 0

    def __add__(self, other: Size) -> Size:
        return Size(self.log + other.log, self.documents + other.documents)


@dataclass(frozen=True, slots=True)
class Usage:
    """`shares` is by account, actor, and whether the actor did it in an office."""

    totals: Mapping[Account, Size] = field(default_factory=dict)
    shares: Mapping[tuple[Account, str, bool], Size] = field(default_factory=dict)
    drafts: Mapping[str, int] = field(default_factory=dict)  # the largest version's size, by item


def account_of(logged: LoggedEvent) -> Account:
    if isinstance(logged.event, _CONCLUSIONS):
        is_short = _printed_bytes(logged.body) <= _SHORT_TEXT_BYTES
        return Account.COURSE if is_short else Account.DISCUSSION
    if isinstance(logged.event, _COURSE):
        return Account.COURSE
    return Account.DECISIONS if isinstance(logged.event, _DECISIONS) else Account.DISCUSSION


def usage_after(usage: Usage, logged: LoggedEvent, in_office: bool, members: int) -> Usage:
    """Adds an entry of a session that has this many members."""
    event = logged.event
    if logged.actor in (events.SYSTEM, events.RECORDER, events.UPPER):
        return usage
    drafts = usage.drafts
    printed = _document_bytes(event, logged.body, members)
    if isinstance(event, events.DraftRevised):  # documents print one version of each draft
        largest = drafts.get(event.item, 0)
        drafts = {**drafts, event.item: max(largest, printed)}
        printed = _LINE_BYTES + max(0, printed - largest)
    size = Size(_log_bytes(logged.body), printed)
    account = account_of(logged)
    share = (account, logged.actor, in_office)
    return Usage(
        totals={**usage.totals, account: usage.totals.get(account, Size()) + size},
        shares={**usage.shares, share: usage.shares.get(share, Size()) + size},
        drafts=drafts,
    )


def _log_bytes(body: str) -> int:
    """The payload is a JSON string in its line, so its quotes and backslashes are escaped."""
    return _HEADER_BYTES + len(body.encode()) + body.count('"') + body.count("\\")


def _document_bytes(event: Event, body: str, members: int) -> int:
    match event:
        case _ if isinstance(event, _UNPRINTED):
            return 0
        case _ if isinstance(event, _ATTENDANCE):
            return _LINE_BYTES
        case events.VoteOpened():
            return _VOTE_BYTES + _VOTER_BYTES * members
        case events.TextPresented(parts=parts):
            return _printed_bytes(body) + _LINE_BYTES * len(parts)
        case events.MotionProposed(text=text):
            return _printed_bytes(body) + _MOTION_COPIES * len(text.encode())
        case _:
            return _printed_bytes(body)


def _printed_bytes(body: str) -> int:
    """Each new line of a text may be a paragraph, and HTML spells out some signs."""
    lines = 1 + body.count("\\n")
    signs = sum(map(body.count, ("&", "<", ">", "'", '\\"')))
    return _LINE_BYTES * lines + _TEXT_COPIES * (len(body.encode()) + 5 * signs)
