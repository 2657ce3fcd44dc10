"""Validates the log events of an encrypted vote: its key, ballots and decryption shares.

Each function returns the events to append, none if the log has them, or raises Unlawful. Proofs are
not checked here: the caller checks them before, and the verifier afterwards. The same holds for
signatures by installation keys that the log does not contain.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from server.session.law import votes
from server.session.law.context import Events, motion_of, present_member
from server.session.law.devices import require_not_revoked
from server.session.law.refusal import Unlawful
from server.session.log import events
from server.session.log.box_state import Box, BoxAddress, BoxStage, text_digest
from server.session.log.decided import box_is_live
from server.session.log.state import Motion, State
from voting import belenios
from voting.ballot import Rejected, accept_encrypted
from voting.errors import VotingError
from voting.paper import mismatches
from voting.signing import PublicKey

MAX_BALLOTS_EACH = 10  # each is checked by two servers and stored until the count


def address_of(state: State, motion: Motion, box: Box) -> BoxAddress:
    return BoxAddress(state.convened.installation, state.session, motion.id, box.id)


def _box(state: State, motion_id: str, box_id: str) -> tuple[Motion, Box]:
    motion = motion_of(state, motion_id)
    if motion.box is None or motion.box.id != box_id:
        raise Unlawful("box_replaced")
    return motion, motion.box


def _require_live(state: State, motion: Motion) -> None:
    if not box_is_live(state, motion):
        raise Unlawful("box_replaced")


def keyed_events(state: State, event: events.BoxKeyed) -> Events:
    motion, box = _box(state, event.motion, event.box)
    if (box.election, box.trustees) == (event.election, event.trustees) and box.keyed_seq:
        return []
    _require_live(state, motion)
    if box.stage is not BoxStage.KEYING:
        raise Unlawful("box_keyed_already")
    if sorted(signed.trustee for signed in event.signatures) != sorted(box.all_trustees):
        raise Unlawful("box_signatures_missing")
    for signed in event.signatures:
        require_key_signature(state, motion.id, event.election, event.trustees, signed)
    if len({signed.device for signed in event.signatures if signed.trustee in box.board}) < len(
        box.board
    ):
        raise Unlawful("box_same_device")
    return [event]


def require_key_signature(
    state: State, motion_id: str, election: str, trustees: str, signed: events.KeySignature
) -> None:
    motion = motion_of(state, motion_id)
    if (box := motion.box) is None:
        raise Unlawful("box_replaced")
    address = address_of(state, motion, box)
    statement = address.key_statement(election, trustees, signed.trustee, signed.device)
    _require_signed(state, box, statement, signed.signature)


def _require_signed(state: State, box: Box, statement: Mapping[str, str], signature: str) -> None:
    trustee = statement["trustee"]
    device = statement["device"]
    if trustee in box.board:
        certificate = state.members[trustee].certificate(device)
        if certificate is None:
            raise Unlawful("device_not_certified")
        require_not_revoked(certificate)
        key = PublicKey(certificate.spki)
    elif trustee not in box.all_trustees:
        raise Unlawful("not_board")
    elif (trustee, device) == (events.CELL_TRUSTEE, state.convened.seal_key):
        key = PublicKey.from_text(state.convened.seal_spki)
    else:
        return
    if not key.verify(statement, signature):
        raise Unlawful("box_signature_invalid")


def ballot_events(
    state: State,
    person: str,
    statement: Mapping[str, Any],
    signature: str,
    credential: str,
    now: datetime,
) -> Events:
    """Validates an encrypted ballot and returns its event. `credential` is its public key."""
    signed, motion, key = votes.read_ballot(state, person, statement, signature)
    if (box := motion.box) is None:
        raise Unlawful("vote_on_paper" if motion.slip else "box_not_secret")
    verdict = accept_encrypted(signed, state.ledger, votes.as_opened(state, motion), key, now)
    if isinstance(verdict, Rejected):
        raise Unlawful(f"ballot_{verdict.code.value}")
    if verdict.repeated:
        return []
    # A copy of another's ballot would add that choice to the sum twice, and so reveal it.
    if box.credentials.get(credential, person) != person:
        raise Unlawful("box_ballot_copied")
    if person in box.ballots and box.ballots[person].number >= MAX_BALLOTS_EACH:
        raise Unlawful("box_ballots_too_many", most=MAX_BALLOTS_EACH)
    fields = signed.ballot.to_statement()
    return [
        events.BoxBallot(
            motion=motion.id,
            ballot=fields,
            signature=signature,
            hash=verdict.ballot_hash,
            credential=credential,
        )
    ]


def share_events(state: State, event: events.BoxShare) -> Events:
    """Validates a decryption share and returns its event; none for a repeated or surplus share.

    The order is the cell, enough vote counters, then the committee, which learns the result first.
    """
    motion, box = _box(state, event.motion, event.box)
    trustee = event.trustee
    address = address_of(state, motion, box)
    statement = address.share_statement(event.tally, event.share, trustee, event.device)
    _require_signed(state, box, statement, event.signature)
    if any(share.tally != event.tally for share in box.shares.values()):
        raise Unlawful("box_sum_differs")
    enough = len(box.opened_by) >= box.threshold
    if trustee in box.shares or (trustee in box.board and enough):
        return []
    _require_live(state, motion)
    if box.stage not in (BoxStage.CLOSED, BoxStage.COUNTING):
        raise Unlawful("vote_not_closed")
    after_cell = trustee == events.CELL_TRUSTEE or events.CELL_TRUSTEE in box.shares
    if not after_cell or (trustee == events.COMMITTEE_TRUSTEE and not enough):
        raise Unlawful("box_share_early")
    if trustee in box.board:
        present_member(state, trustee)
        if any(box.shares[other].device == event.device for other in box.opened_by):
            raise Unlawful("box_same_device")
    return [event]


def counted_events(state: State, event: events.BoxCounted) -> Events:
    motion, box = _box(state, event.motion, event.box)
    if box.stage is BoxStage.COUNTED and motion.counting.sheet == event.sheet:
        return []
    _require_live(state, motion)
    if (last := box.shares.get(events.COMMITTEE_TRUSTEE)) is None:
        raise Unlawful("box_share_early")
    if text_digest(event.tally) != last.tally:
        raise Unlawful("box_sum_differs")
    voters = len(motion.counting.voters)
    try:
        sheet = belenios.sheet(box.slip, event.result, voters, len(box.ballots))
    except VotingError:
        raise Unlawful("box_result_unfit") from None
    if sheet != event.sheet or any(mismatches(box.slip, sheet, voters)):
        raise Unlawful("box_result_unfit")
    return [event]
