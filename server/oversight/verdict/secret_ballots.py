"""Compares the secret votes that the committee's server counted with the reported log."""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from server.base.texts import say
from server.base.times import stamp_vi
from server.secret_ballots.protocol import BoxCount
from server.secret_ballots.queries import committee_boxes
from server.secret_ballots.tables import CommitteeBox
from server.store.core import CoreServices
from server.store.tables.oversight import InboxRow
from server.verify.answers import Ground, Outside, ground
from server.verify.chain import VerifiedEntry
from server.verify.log.amendments import listed_names
from server.verify.malformed import DATA_ERRORS
from voting import belenios
from voting.translatable import join, transform


async def count_grounds(
    services: CoreServices, row: InboxRow, log: Sequence[VerifiedEntry]
) -> Outside:
    boxes = await services.database.read(committee_boxes.of_session, row.peer_id, row.session_id)
    return Outside(grounds=tuple(compare_counts(log, boxes)))


def compare_counts(log: Sequence[VerifiedEntry], boxes: Sequence[CommitteeBox]) -> Iterator[Ground]:
    """Compares the secret ballot results that the committee decrypted with the reported log.

    The committee gives the last share, so it has every result that the cell can have seen. A lost
    response followed by a void looks like a hidden result, so that is only a doubt. The lawfulness
    check reports a logged count that was voided or never announced.
    """
    agreed = 0
    for box in boxes:
        if box.counted_at is None:
            continue
        entries = {
            row.type: row for row in log if row.data and row.data.get("motion") == box.motion
        }
        counted = entries.get("box-counted")
        voided = entries.get("vote-voided")
        own = BoxCount.model_validate_json(box.answer)
        logged = (counted and counted.data) or {}
        if counted and (logged.get("tally"), logged.get("result")) != (own.tally, own.result):
            code = "changed"
        elif not counted:
            code = "voided" if voided else "unannounced"
        else:
            agreed += 1
            continue
        params = {"at": stamp_vi(box.counted_at), "figures": _figures(log, box, own.result)}
        about = voided or counted
        yield ground(f"committee_report.box_{code}", about.seq if about else None, **params)
    if agreed:
        yield ground("committee_report.box_same", count=agreed)


def _figures(log: Sequence[VerifiedEntry], box: CommitteeBox, result: str) -> str:
    slip = box.read_slip()
    names = {}
    with suppress(*DATA_ERRORS):  # other checks report malformed data
        names = listed_names(log)
    columns = [transform(say(f"ballots.column.{column}"), str.lower) for column in slip.columns]
    rows = [
        join(map(join, zip(columns, map(str, marks), strict=True)), ", ")
        for marks in belenios.sheet(slip, result, 0, 0).marks
    ]
    named = (
        join([f"{names.get(person, person)}:", row])
        for person, row in zip(slip.names, rows, strict=False)
    )
    return join(named, "; ") or rows[0]
