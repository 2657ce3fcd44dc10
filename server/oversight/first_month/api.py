"""Handlers for a new cell's first month, which lasts until its first report arrives."""

from functools import cache
from itertools import islice

from server.accounts.people import first_answers
from server.accounts.people.models import FirstAnswersBody, RulesInForce
from server.base.errors import NotFound
from server.base.names import committee_heading
from server.base.tree import Cell
from server.federation.queries import register
from server.http.call import Call
from server.oversight.dispatches.sender import Sender
from server.oversight.enrolment.devices import enrolled_devices
from server.oversight.first_month import queries
from server.oversight.first_month.models import FirstMonth, FirstMonths, SentAuthorisation
from server.store.database import Connection
from server.store.federation.permits import permits_of

MAX_LISTED = 3


async def list_first_months(call: Call) -> FirstMonths:
    """Lists the officer's first few new cells that have a step left."""

    def read(conn: Connection) -> FirstMonths:
        sender = Sender(conn, call)
        addressees = sender.addressees().cells
        names = {(to.peer_id, to.cell_id): to.name for to in addressees if to.cell_id}
        reported = queries.with_report(conn, names)
        progress = _Progress(conn, sender)
        months = (progress.of(cell, name) for cell, name in names.items() if cell not in reported)
        unfinished = (month for month in months if not month.is_finished())
        listed = list(islice(unfinished, MAX_LISTED + 1))
        return FirstMonths(cells=listed[:MAX_LISTED], more=len(listed) > MAX_LISTED)

    return await call.services.database.read(read)


async def show_first_month(call: Call) -> FirstMonth:
    cell = call.path["peer_id"], call.path["cell_id"]

    def read(conn: Connection) -> FirstMonth:
        sender = Sender(conn, call, cell)
        name = sender.followed([cell]).get(cell)
        if name is None:
            raise NotFound
        return _Progress(conn, sender).of(cell, name)

    return await call.services.database.read(read)


async def show_questions(call: Call) -> RulesInForce:
    """Returns the first questions that the body has not answered, with their rules."""
    read = call.services.database.read
    return await read(first_answers.unanswered, call.actor.today, call.path["body_id"])


async def answer_questions(call: Call[FirstAnswersBody]) -> RulesInForce:
    """Records the answers as binding rulings, and returns the questions that remain."""
    body_id = call.path["body_id"]

    def write(conn: Connection) -> None:
        issuer = committee_heading(Sender(conn, call).name_of(body_id))
        first_answers.record(conn, call.actor, body_id, issuer, call.body)

    await call.services.database.write(write)
    return await show_questions(call)


class _Progress:
    """Reads how far an officer's cells are, within one transaction."""

    def __init__(self, conn: Connection, sender: Sender) -> None:
        self._conn = conn
        self._sender = sender
        self._today = sender.call.actor.today
        self._open_questions = cache(self._count_open_questions)

    def of(self, cell: Cell, name: str) -> FirstMonth:
        body_id = self._sender.scope.placements.body_of(cell)
        members = register.members_of(self._conn, *cell)
        return FirstMonth(
            peer_id=cell[0],
            cell_id=cell[1],
            cell_name=name,
            body_id=body_id,
            body_name=committee_heading(self._sender.name_of(body_id)),
            open_questions=self._open_questions(body_id),
            authorisation=self._authorisation(cell),
            members=len(members),
            enrolled=len(enrolled_devices(self._conn, *cell)),
        )

    def _count_open_questions(self, body_id: str) -> int:
        """Counts those with a choice, or else the fixed ones that still wait for a document."""
        rules = first_answers.unanswered(self._conn, self._today, body_id).rules
        return sum(rule.open_to != "confirmation" for rule in rules) or len(rules)

    def _authorisation(self, cell: Cell) -> SentAuthorisation | None:
        for permit in reversed(permits_of(self._conn, *cell)):
            until = permit.issued.until
            if not permit.revoked and until and self._today <= until:
                return SentAuthorisation(number=permit.issued.number, until=until)
        return None
