"""Session commands for counting paper ballots: entering, photographing and signing the tally."""

import base64
import hashlib
import io
from typing import Annotated, Literal

from pydantic import Field

from server.base.model import Model
from server.session.law.context import CommandContext, Events, motion_of
from server.session.law.devices import require_not_revoked
from server.session.law.refusal import Unlawful
from server.session.law.requests import MotionCommand
from server.session.log import events
from server.session.log.decided import board_of, in_room, paper_result
from server.session.log.state import Motion, MotionStage, State
from voting.matter import Purpose
from voting.paper import CONFIRMATIONS, Sheet, Slip, mismatches
from voting.signing import PublicKey

MAX_PHOTO_BYTES = 300_000  # the web client compresses to this size, at which a page is legible
MAX_PHOTOS = 60  # in a session: its report must still be deliverable
MAX_PHOTO_TAKES = 5  # of one sheet
SIDES = range(200, 4001)  # pixels

Papers = Annotated[int, Field(strict=True, ge=0, le=100_000)]


class CountSheet(Model):
    """`marks` has a row for each name of the slip (one for a question), and its columns."""

    issued: Papers
    returned: Papers
    valid: Papers
    invalid: Papers
    marks: list[list[Papers]]

    def counted(self) -> Sheet:
        marks = tuple(map(tuple, self.marks))
        return Sheet(
            issued=self.issued,
            returned=self.returned,
            valid=self.valid,
            invalid=self.invalid,
            marks=marks,
        )


class EnterCount(MotionCommand):
    sheet: CountSheet


class PhotographSheet(MotionCommand):
    jpeg: str  # base64


class CountStatement(Model):
    """RFC 8785 canonical JSON of exactly these fields is what the device signs."""

    purpose: Literal["count"]
    installation: str
    session: str
    motion: str
    names: list[str]  # of the slip's rows
    sheet: CountSheet
    photo: str  # SHA-256
    member: str
    device: str
    seen_seq: int
    seen_head: str


class ConfirmCount(MotionCommand):
    statement: CountStatement
    signature: str


def barred_from_counting(state: State, motion: Motion) -> tuple[str, ...]:
    """Returns who may not count this vote: those it names, except in the rating of members."""
    matter = motion.matter
    if matter is None or matter.purpose is Purpose.CLASSIFY:
        return ()
    return matter.names if state.rules.flag("paper.board_impartial") else ()


def counters(state: State, motion: Motion) -> tuple[str, ...]:
    """Returns the counting board members who are in the room and not named in this vote."""
    free = set(in_room(state)) - set(barred_from_counting(state, motion))
    return tuple(person for person in board_of(state) if person in free)


def require_board(state: State, motion: Motion) -> None:
    board = counters(state, motion)
    if len(board) < CONFIRMATIONS:
        raise Unlawful("board_missing", needed=CONFIRMATIONS)
    keys = {p: state.members[p].certificates for p in board}
    without = [state.name(p) for p in board if all(key.revoked_at for key in keys[p])]
    if len(board) - len(without) < CONFIRMATIONS:
        raise Unlawful("board_without_devices", needed=CONFIRMATIONS, names=", ".join(without))


def may_count(context: CommandContext) -> bool:
    motion = context.state.pending
    closed = motion is not None and motion.on_paper and motion.stage is MotionStage.CLOSED
    board = motion.counting.board if motion and closed else ()
    return context.actor in board and context.actor in in_room(context.state)


def _counted(context: CommandContext[MotionCommand]) -> tuple[Motion, Slip]:
    """Returns the motion and ballot that the actor is counting on paper. Raises Unlawful."""
    motion = motion_of(context.state, context.body.motion)
    if motion.slip is None or motion.box or motion.stage is not MotionStage.CLOSED:
        raise Unlawful("nothing_to_count")
    if not may_count(context):
        raise Unlawful("not_board")
    return motion, motion.slip


def enter_count(context: CommandContext[EnterCount]) -> Events:
    motion, slip = _counted(context)
    sheet = context.body.sheet.counted()
    voters = len(motion.counting.voters)
    blank_is_valid = not context.state.convened.under_law(6)
    if wrong := next(mismatches(slip, sheet, voters, blank_is_valid=blank_is_valid), None):
        name = "" if wrong.row is None else context.state.name(slip.names[wrong.row])
        raise Unlawful(f"count_{wrong.code}", found=wrong.found, limit=wrong.limit, name=name)
    return [] if sheet == motion.counting.sheet else [events.CountEntered(motion.id, sheet)]


def photograph_sheet(context: CommandContext[PhotographSheet]) -> Events:
    body = context.body
    motion, _ = _counted(context)
    digest = hashlib.sha256(_picture(body.jpeg)).hexdigest()
    if digest == motion.counting.photo:
        return []
    countings = [vote.counting for vote in context.state.motions.values()]
    if any(count.photo == digest for count in countings):
        raise Unlawful("photo_of_another")
    if motion.counting.photos >= MAX_PHOTO_TAKES or sum(c.photos for c in countings) >= MAX_PHOTOS:
        raise Unlawful("photos_too_many", each=MAX_PHOTO_TAKES, most=MAX_PHOTOS)
    return [events.SheetPhotographed(motion.id, digest, body.jpeg)]


def _picture(text: str) -> bytes:
    from PIL import Image

    unfit = Unlawful(
        "photo_unfit", kilobytes=MAX_PHOTO_BYTES // 1000, least=SIDES[0], most=SIDES[-1]
    )
    try:
        data = base64.b64decode(text, validate=True)
        with Image.open(io.BytesIO(data), formats=["JPEG"]) as picture:
            if len(data) > MAX_PHOTO_BYTES or any(side not in SIDES for side in picture.size):
                raise unfit
            picture.draft("L", (1, 1))  # decoding at 1/8 scale is enough to detect damage
            picture.load()
    except ValueError, OSError, Image.DecompressionBombError:
        raise unfit from None
    return data


def confirm_count(context: CommandContext[ConfirmCount]) -> Events:
    body = context.body
    state = context.state
    statement = body.statement
    motion, slip = _counted(context)
    counting = motion.counting
    _require_entered(motion)
    about = (statement.installation, statement.session, statement.motion, tuple(statement.names))
    if (
        about != (state.convened.installation, state.session, motion.id, slip.names)
        or (statement.sheet.counted(), statement.photo) != (counting.sheet, counting.photo)
        or statement.seen_seq < counting.changed_seq
    ):
        raise Unlawful("count_changed")
    certificate = state.members[context.actor].certificate(statement.device)
    if statement.member != context.actor or certificate is None:
        raise Unlawful("device_not_certified")
    require_not_revoked(certificate)
    if state.ledger.head_hash(statement.seen_seq) != statement.seen_head:
        raise Unlawful("history_differs")
    if not PublicKey(certificate.spki).verify(statement.model_dump(), body.signature):
        raise Unlawful("count_signature_invalid")
    if context.actor in counting.confirmed:
        return []
    if statement.device in counting.confirmed.values():
        raise Unlawful("count_same_device")
    return [events.CountConfirmed(motion.id, context.actor, statement.model_dump(), body.signature)]


def _require_entered(motion: Motion) -> None:
    if motion.counting.sheet is None:
        raise Unlawful("count_not_entered")
    if not motion.counting.photo:
        raise Unlawful("count_not_photographed")


def require_confirmed(state: State, motion: Motion) -> None:
    board = motion.counting.board
    able = {*in_room(state), *motion.counting.confirmed}
    gone = [state.name(person) for person in board if person not in able]
    if len(board) - len(gone) < CONFIRMATIONS:
        raise Unlawful("board_gone", needed=CONFIRMATIONS, names=", ".join(gone))
    _require_entered(motion)
    if (count := len(motion.counting.confirmed)) < CONFIRMATIONS:
        raise Unlawful("count_not_confirmed", found=count, needed=CONFIRMATIONS)


def announcement(state: State, motion: Motion) -> events.CountAnnounced:
    result = paper_result(state, motion)
    assert result is not None
    return events.CountAnnounced(
        motion=motion.id,
        base=result.base,
        needed=result.needed,
        verdicts=result.verdicts,
        passed=result.passed,
        sentence=result.sentence_vi,
    )
