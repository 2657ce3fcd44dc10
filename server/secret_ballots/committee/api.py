"""The committee's server as trustee of a cell's secret vote: handlers and key erasure."""

import json
import os
from collections.abc import Callable, Collection
from dataclasses import asdict
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

import structlog

from server.base.errors import BadInput, Conflict, NotFound
from server.base.keys import Keyring
from server.base.model import Done
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.federation.committee.inbox import ENDED
from server.http.call import Call
from server.secret_ballots import protocol
from server.secret_ballots.committee import checks
from server.secret_ballots.committee.checks import CountersignedLog, read_countersigned
from server.secret_ballots.queries import ballots, committee_boxes, secrets
from server.secret_ballots.tables import CommitteeBox
from server.session.log.events_box import COMMITTEE_TRUSTEE, BoxClosed
from server.store.accounts.rulings import rules_of_cell
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys, peers
from server.verify.malformed import DATA_ERRORS
from voting import belenios
from voting.errors import BoxInvalid, VotingError
from voting.rules import RuleSet
from voting.signing import PublicKey

PART = COMMITTEE_TRUSTEE  # also the name of our key part among a box's secrets
MAX_BOXES = 300  # in one session
UNWITNESSED_BALLOTS = 600  # ballots accepted before their log entries are countersigned
logger = structlog.get_logger()
MAX_AGE = timedelta(hours=24)


async def make_key(call: Call[protocol.BoxEntries]) -> protocol.BoxKey:
    """Creates the committee's part of a ballot box's key, if its rules allow the logged vote."""
    database = call.services.database
    log = await _verified_log(call, protocol.KEY_ENTRIES)
    request = await _run_log_check(checks.read_request, log, *_subject(call))
    rules = await database.read(_rules, call, call.now)
    await _run_log_check(checks.require_allowed, log, request, rules)
    secret, key = belenios.make_key(os.urandom)
    new_box = CommitteeBox(
        id=request.address.box,
        peer_id=request.address.installation,
        session_id=request.address.session,
        motion=request.address.motion,
        stage="keying",
        created_at=call.now,
        public_key=key,
        description=request.description,
        slip=json.dumps(asdict(request.event.slip)),
    )
    row, replaced = await database.write(_store_key, call.services.keys, new_box, secret)
    if replaced:
        await database.clear_journal()
    return protocol.BoxKey(key=row.public_key)


def _store_key(
    conn: Connection, keys: Keyring, new_box: CommitteeBox, secret: str
) -> tuple[CommitteeBox, bool]:
    """Stores a box's key unless it has one. Returns (box, whether an earlier key was erased)."""
    peers.followed_row(conn, new_box.peer_id, new_box.session_id)  # locks the session
    if old := committee_boxes.get(conn, new_box.id):
        _part(conn, keys, old)
        return old, False
    session_boxes = committee_boxes.of_session(conn, new_box.peer_id, new_box.session_id)
    if len(session_boxes) >= MAX_BOXES:
        raise Conflict("box_too_many")
    earlier_attempts = [box for box in session_boxes if box.motion == new_box.motion]
    if any(box.stage == "counted" for box in earlier_attempts):
        raise Conflict("box_counted")
    erased = [void_box(conn, box.id) for box in earlier_attempts]
    committee_boxes.add(conn, new_box)
    secrets.put(conn, keys, new_box.session_id, new_box.id, PART, secret, new_box.created_at)
    return new_box, any(erased)


async def sign_election(call: Call[protocol.BoxElection]) -> protocol.TrusteeSignature:
    """Signs a box's election parameters after the other trustees, and never a second version."""
    database = call.services.database
    keys = call.services.keys
    body = call.body
    secret = await database.read(lambda conn: _part(conn, keys, _own_box(conn, call)))
    log = await _verified_log(call, protocol.KEY_ENTRIES)
    request = await _run_log_check(checks.read_request, log, *_subject(call))
    await _run_log_check(checks.check_election, log, request, body, secret, await _cell_keys(call))

    def write(conn: Connection) -> None:
        row = _own_box(conn, call, lock=True)
        _part(conn, keys, row)
        if row.election and (row.election, row.trustees) != (body.election, body.trustees):
            raise Conflict("box_key_differs")
        committee_boxes.change(
            conn, row.id, stage="signed", election=body.election, trustees=body.trustees
        )

    await database.write(write)
    device = keys.seal.key_id
    statement = request.address.key_statement(body.election, body.trustees, PART, device)
    return protocol.TrusteeSignature(
        trustee=PART, device=device, signature=keys.seal.sign(statement)
    )


async def receive_ballots(call: Call[protocol.SentBallots]) -> protocol.BallotsHeld:
    """Verifies and stores a cell's encrypted ballots, so the count need not check their proofs."""
    database = call.services.database
    row = await database.read(_own_box, call)
    if row.stage != "counted":
        await database.read(_signed_part, call.services.keys, row)
    stored_hashes = await database.read(ballots.hashes, row.id)
    sent_ballots = {belenios.digest(text): text for text in call.body.ballots}
    new_ballots = {
        digest: text for digest, text in sent_ballots.items() if digest not in stored_hashes
    }
    if row.stage == "counted" or not new_ballots:
        return protocol.BallotsHeld(hashes=sorted(stored_hashes))
    if len(stored_hashes) + len(new_ballots) > UNWITNESSED_BALLOTS:
        headers = await _headers(call)
        logged_ballot_count = sum(header["type"] == "box-ballot" for header in headers)
        if len(stored_hashes) + len(new_ballots) > UNWITNESSED_BALLOTS + logged_ballot_count:
            raise Conflict("headers_missing", seq=len(headers))
    for (
        digest,
        text,
    ) in new_ballots.items():  # singly, so that countersigning gets its turn in the pool
        await in_thread_pool(_check_ballot, row, digest, text)

    def write(conn: Connection) -> set[str]:
        if _own_box(conn, call, lock=True).stage == "signed":
            for digest, text in new_ballots.items():
                ballots.add(conn, row.session_id, row.id, digest, text, call.now)
        return ballots.hashes(conn, row.id)

    return protocol.BallotsHeld(hashes=sorted(await database.write(write)))


def _check_ballot(row: CommitteeBox, digest: str, text: str) -> None:
    try:
        belenios.check_ballot(_signed_box(row), text)
    except VotingError:
        raise BadInput("box_ballot_invalid", ballot=digest) from None


@lru_cache(maxsize=32)
def _signed_box(row: CommitteeBox) -> belenios.Box:
    return belenios.read_box(row.id, row.description, row.read_slip(), row.election, row.trustees)


async def count(call: Call[protocol.BoxEntries]) -> protocol.BoxCount:
    """Decrypts a box's tally as the countersigned log defines it. Repeats get the same answer."""
    database = call.services.database
    keys = call.services.keys
    row = await database.read(_own_box, call)
    log = await _verified_log(call, protocol.COUNT_ENTRIES)
    if row.stage == "counted":
        if sum(closed.box == row.id for _, closed in log.each(BoxClosed)) != 1:
            raise Conflict("box_counted")  # the log has gone on to ask for another sum
    else:
        answer, counted = await _count(call, row, log)

        def write(conn: Connection) -> CommitteeBox:
            locked_row = _own_box(conn, call, lock=True)
            if locked_row.stage == "counted":
                return locked_row
            _part(conn, keys, locked_row)
            stored = {"answer": answer.model_dump_json(), "counted_at": call.now}
            committee_boxes.change(conn, row.id, stage="counted", **stored)
            ballots.keep_counted(conn, row.id, counted, row.read_slip().form)
            secrets.drop(conn, row.id)
            return _own_box(conn, call)

        row = await database.write(write)
    await database.clear_journal()
    return protocol.BoxCount.model_validate_json(row.answer)


async def _count(
    call: Call[protocol.BoxEntries], row: CommitteeBox, log: CountersignedLog
) -> tuple[protocol.BoxCount, list[str]]:
    """Computes our decryption share and the result. Also returns the counted ballots' hashes."""
    database = call.services.database
    seal = call.services.keys.seal
    secret = await database.read(_signed_part, call.services.keys, row)
    texts = await database.read(ballots.of_box, row.id)
    rules = await database.read(_rules, call, row.created_at)
    cell_keys = await _cell_keys(call)

    def work() -> tuple[protocol.BoxCount, list[str]]:
        request = checks.read_request(log, *_subject(call))
        box = _signed_box(row)
        counted = checks.counted_ballots(log, request, box, texts, rules)
        tally = belenios.add_up(box, (texts[digest] for digest in counted))
        shares = checks.other_shares(log, request, box, tally, cell_keys)
        share = belenios.make_share(box, tally, secret, os.urandom)
        shares[belenios.COMMITTEE] = share
        try:
            result = belenios.result(box, tally, shares, len(counted))
        except BoxInvalid:  # a share can have valid proofs and still give no number
            raise BadInput("box_sum_differs") from None
        text = request.address.share_statement(belenios.digest(tally), share, PART, seal.key_id)
        answer = protocol.BoxCount(
            tally=tally, share=share, device=seal.key_id, signature=seal.sign(text), result=result
        )
        return answer, counted

    return await _run_log_check(work)


async def void(call: Call[protocol.BoxRequest]) -> Done:
    """Voids a ballot box by erasing our key part. An unknown box is ignored."""

    def write(conn: Connection) -> bool:
        try:
            return void_box(conn, _own_box(conn, call).id)
        except NotFound:
            return False

    if await call.services.database.write(write):
        await call.services.database.clear_journal()
    return Done()


def _subject(call: Call[Any]) -> tuple[str, str, str]:
    """Returns the installation, the session and the box that a request is about."""
    return call.peer_id, call.body.session_id, call.path["box"]


def _own_box(conn: Connection, call: Call[Any], lock: bool = False) -> CommitteeBox:
    """Returns the calling peer's ballot box. Raises NotFound if it is missing or another's."""
    row = committee_boxes.get(conn, call.path["box"], lock)
    if row is None or (row.peer_id, row.session_id, row.id) != _subject(call):
        raise NotFound("box_part_gone")
    return row


def _part(conn: Connection, keys: Keyring, row: CommitteeBox) -> str:
    if row.stage == "counted":
        raise Conflict("box_counted")
    if (secret := secrets.get(conn, keys, row.id, PART)) is None:
        raise Conflict("box_part_gone")
    return secret


def _signed_part(conn: Connection, keys: Keyring, row: CommitteeBox) -> str:
    secret = _part(conn, keys, row)
    if row.stage != "signed":
        raise Conflict("box_key_differs")
    return secret


def _rules(conn: Connection, call: Call[Any], at: datetime) -> RuleSet:
    """Returns the rules of the Party body above the cell, ignoring the cell's own overrides."""
    peer_id, session_id, _ = _subject(call)
    session = peers.followed_row(conn, peer_id, session_id)
    assert session is not None
    return rules_of_cell(conn, (peer_id, session.cell_id), at.astimezone(VIETNAM).date())


async def _cell_keys(call: Call[Any]) -> list[PublicKey]:
    spkis = await call.services.database.read(peer_keys.keys_of, _subject(call)[0])
    return [PublicKey.from_text(spki) for spki in spkis]


async def _headers(call: Call[Any]) -> list[dict[str, Any]]:
    def read(conn: Connection) -> list[dict[str, Any]]:
        return [
            json.loads(text)
            for text in committee_boxes.countersigned_headers(conn, *_subject(call)[:2])
        ]

    return await call.services.database.read(read)


async def _verified_log(call: Call[Any], types: Collection[str]) -> CountersignedLog:
    return await _run_log_check(read_countersigned, await _headers(call), call.body.entries, types)


async def _run_log_check[**P, T](work: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
    """Runs a check in a thread, converting errors from a malformed log to BadInput."""
    try:
        return await in_thread_pool(work, *args, **kwargs)
    except DATA_ERRORS as error:
        logger.warning("box_log_unusable", error=type(error).__name__)
        raise BadInput("box_log_unusable") from None


def void_box(conn: Connection, box: str) -> bool:
    """Voids an uncounted box, erasing its key part and ballots. Returns whether it did."""
    row = committee_boxes.get(conn, box, lock=True)
    if row is None or row.stage not in committee_boxes.WITH_PART:
        return False
    committee_boxes.change(conn, box, stage="void")
    secrets.drop(conn, box)
    ballots.drop_box(conn, box)
    return True


async def erase_abandoned_parts(services: CoreServices) -> None:
    """Erases the key parts of uncounted boxes that are too old or whose session has ended."""
    database = services.database
    if boxes := await database.read(committee_boxes.abandoned, ENDED, services.clock() - MAX_AGE):
        await database.write(lambda conn: [void_box(conn, box) for box in boxes])
        await database.clear_journal()
