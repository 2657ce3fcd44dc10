"""Checks the permit cited in a log against those this committee issued. Pure."""

from collections.abc import Iterator, Sequence

from server.store.federation.dispatch_models import Dispatch
from server.store.federation.permits import same_number
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from voting.kinds import ONE_ROOM


def check_permit(log: Sequence[VerifiedEntry], sent: Sequence[Dispatch]) -> Iterator[Finding]:
    """Checks that the log's permit to meet online expires no later than the one we issued.

    `sent` went to any cell of that installation. `permit_grounds` reports an unknown number.
    """
    first = log[0].data or {}
    appointed = (entry.data or {} for entry in log if entry.type in ("convened", "rescheduled"))
    cited = [data["authorisation"] for data in appointed if data.get("authorisation")]
    if not cited or not cited[-1]["number"] or first.get("mode") == ONE_ROOM:
        return
    number = cited[-1]["number"]
    to_cell = (permit for permit in sent if permit.cell_id == first.get("cell_id"))
    matching = (permit for permit in to_cell if same_number(permit.number, str(number)))
    until = max((permit.until for permit in matching if permit.until), default=None)
    if until is None:
        return
    if cited[-1]["valid_until"] > until.isoformat():
        yield finding("committee_register.permit_longer", number=number, until=f"{until:%d/%m/%Y}")
    else:
        yield finding("committee_register.permit_ours", number=number)
