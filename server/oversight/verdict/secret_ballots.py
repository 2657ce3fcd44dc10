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
    agreeing_count = 0
    for box in boxes:
        if box.counted_at is None:
            continue
        entries = {
            row.type: row for row in log if row.data and row.data.get("motion") == box.motion
        }
        count_entry = entries.get("box-counted")
        void_entry = entries.get("vote-voided")
        our_count = BoxCount.model_validate_json(box.answer)
        if count_entry is None:
            code = "voided" if void_entry else "unannounced"
        elif _states_count(count_entry, our_count):
            agreeing_count += 1
            continue
        else:
            code = "changed"
        params = {"at": stamp_vi(box.counted_at), "figures": _figures(log, box, our_count.result)}
        cited_entry = void_entry or count_entry
        cited_seq = cited_entry.seq if cited_entry else None
        yield ground(f"committee_report.box_{code}", cited_seq, **params)
    if agreeing_count:
        yield ground("committee_report.box_same", count=agreeing_count)


def _states_count(entry: VerifiedEntry, count: BoxCount) -> bool:
    data = entry.data or {}
    return (data.get("tally"), data.get("result")) == (count.tally, count.result)


def _figures(log: Sequence[VerifiedEntry], box: CommitteeBox, result: str) -> str:
    """Describes a result: the count in each column, for each person if the slip names any."""
    slip = box.read_slip()
    names = {}
    with suppress(*DATA_ERRORS):  # other checks report malformed data
        names = listed_names(log)
    columns = [transform(say(f"ballots.column.{column}"), str.lower) for column in slip.columns]
    rows = [
        join(map(join, zip(columns, map(str, marks), strict=True)), ", ")
        for marks in belenios.sheet(slip, result, 0, 0).marks
    ]
    named_rows = (
        join([f"{names.get(person, person)}:", row])
        for person, row in zip(slip.names, rows, strict=False)
    )
    return join(named_rows, "; ") or rows[0]
