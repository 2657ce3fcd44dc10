"""Checks or imports an organisation's member list, in one transaction."""

from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256

from server.accounts.identity import access_grants, second_person
from server.accounts.identity.queries import approvals
from server.accounts.people.approvals import has_lapsed
from server.accounts.people.lists.offices import OfficeAnswer
from server.accounts.people.lists.organisation import (
    Organisation,
    Person,
    Source,
    read_organisation,
)
from server.accounts.people.lists.places import Place
from server.accounts.people.models import MemberKind
from server.base.errors import Refused
from server.base.texts import say
from server.ops.onboarding.bodies import BodyImport
from server.ops.onboarding.cells import Bodies, plan_cells
from server.ops.onboarding.matching import Directory, Line
from server.ops.onboarding.members import MemberPlan
from server.ops.onboarding.models import ListCounts, ListedCell
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.own_cell import write_own_cell
from server.ops.onboarding.proposing import EarlierProposals, Proposals
from server.ops.onboarding.queries import rosters
from server.ops.onboarding.queries.rosters import RosterWrites
from server.store.accounts import accounts
from server.store.bodies.tree import lock_tree, placements_on, tree_on
from server.store.caller import Actor
from server.store.database import Connection, Database

MAX_DURING_SESSION = 2000  # changed members; more would hold SQLite's only writer for seconds
LISTED_ROWS_PER_CHANGE = 10  # this many listed rows count as one change towards that limit
MAX_DESCRIBED = 3  # cells whose members and leaders the summary shows


@dataclass(frozen=True, slots=True)
class ListFile:
    """A member list to import. `kind` is the default for rows with no kind of membership."""

    name: str
    data: bytes
    kind: MemberKind | None = None
    offices: dict[str, OfficeAnswer] | None = None  # by unclear title
    cell_name: str = ""  # for rows that name no cell
    cell_id: str = ""  # set if a leader imports into their own cell, and not an administrator


def check_list(database: Database, actor: Actor, file: ListFile) -> Outcome:
    """Dry-runs the import of a member list and returns the outcome. Blocks."""
    run = _Import(database, actor, file)
    with suppress(_RollBack):
        database.write_blocking(run.try_writing)
    with database.translate_errors(writing=False), database.engine.connect() as conn:
        run.plan_members(conn)
    return run.outcome


def import_list(
    database: Database,
    actor: Actor,
    file: ListFile,
    expected: ListCounts | None = None,
    then: Callable[[Connection, Outcome], None] = lambda _conn, _outcome: None,
) -> tuple[Outcome, bool]:
    """Imports a member list. Returns the outcome and whether anything was written.

    Rolls back on any error, or if the counts differ from `expected`. `then` runs before the commit.
    """
    run = _Import(database, actor, file)

    def write(conn: Connection) -> None:
        run.write_directly(conn)
        run.plan_members(conn)
        if run.outcome.has_errors:
            raise _RollBack
        if expected is not None and expected != ListCounts(**run.outcome.counts):
            run.outcome.notes.insert(0, say("list.changed_since"))
            raise _RollBack
        run.write_members(conn)
        then(conn, run.outcome)

    try:
        database.write_blocking(write)
    except _RollBack:
        return run.outcome, False
    return run.outcome, True


class _RollBack(Exception):
    """Aborts the transaction of a dry run or of an import that cannot be applied."""


class _Import:
    """One run of an import: the parsed list, the planned writes and the outcome so far."""

    def __init__(self, database: Database, actor: Actor, file: ListFile) -> None:
        installation = database.write_blocking(accounts.installation_row)
        self._at_committee = installation is not None and installation.kind == "committee"
        self._actor = actor
        self._file = file
        self._sqlite = database.sqlite
        self._organisation: Organisation = read_organisation(
            file.data,
            actor.today,
            file.kind,
            officers=self._at_committee and not file.cell_id,
            answers=file.offices,
            cell_name=file.cell_name,
        )
        organisation = self._organisation
        self.outcome = Outcome(
            organisation.findings,
            organisation.notes,
            Counter(),
            organisation.asks_kind,
            organisation.unclear_offices,
        )
        self.outcome.asks_cell = organisation.asks_cell
        self.outcome.counts["passed"] = organisation.passed
        self._writes = RosterWrites()
        self._to_decide = Counter[str]()
        self._audit: list[tuple[str, str | None]] = []

    def try_writing(self, conn: Connection) -> None:
        self.write_directly(conn)
        raise _RollBack

    def write_directly(self, conn: Connection) -> None:
        """Writes what needs no plan: a leader's own members, or an administrator's bodies."""
        if self._file.cell_id:
            write_own_cell(conn, self._actor, self._file.cell_id, self._organisation, self.outcome)
        else:
            self._write_bodies(conn)

    def _write_bodies(self, conn: Connection) -> None:
        """Stores an imported list's Party bodies and officers, validated as if typed by hand."""
        lock_tree(conn)
        bodies = BodyImport(conn, self._actor, self._organisation, self.outcome)
        today = self._actor.today
        if not bodies.managed.bodies:
            self.outcome.refuse(Source(), Refused("forbidden").message)
        else:
            bodies.write_bodies()
        if self._at_committee:
            bodies.write_officers()
        elif self.outcome.counts["bodies"]:
            self.outcome.notes.append(say("list.choose_committee"))
        names = {body.id: body.name for body in tree_on(conn, today).bodies.values()}
        self._bodies = Bodies(bodies.ids, names, placements_on(conn, today), bodies.manages)

    def plan_members(self, conn: Connection) -> None:
        if self._at_committee or self._file.cell_id or not self._organisation.places:
            return
        actor = self._actor
        outcome = self.outcome
        writes = self._writes
        bodies = self._bodies
        stored_rosters = rosters.read_rosters(conn)
        cells = plan_cells(self._organisation, bodies, stored_rosters, actor, outcome, writes)
        if len(cells) <= MAX_DESCRIBED:
            outcome.cells = [
                _describe_cell(cell.name, self._people_at(place)) for place, cell in cells.items()
            ]
        proposals = Proposals(_earlier_proposals(conn, actor), actor, outcome, writes)
        managed_cell_ids = {
            cell.id for cell in stored_rosters.cells if bodies.manages(bodies.of_cell(cell.id))
        }
        plan = MemberPlan(
            directory=Directory(stored_rosters),
            manages_cell=managed_cell_ids.__contains__,
            actor=actor,
            outcome=outcome,
            writes=writes,
            proposals=proposals,
        )
        plan.plan(
            [Line(row, cells[row.place]) for row in self._organisation.people if row.place in cells]
        )
        self._audit = plan.audit
        self._to_decide = proposals.to_decide
        workload = max(len(writes), len(self._organisation.people) // LISTED_ROWS_PER_CHANGE)
        is_large = workload > MAX_DURING_SESSION
        if self._sqlite and is_large and rosters.is_session_running(conn):
            outcome.add("error", Source(), "during_session")

    def _people_at(self, place: Place) -> list[Person]:
        return [person for person in self._organisation.people if person.place == place]

    def write_members(self, conn: Connection) -> None:
        actor = self._actor
        rosters.write_rosters(conn, self._writes, actor.now)
        rosters.write_audit(conn, actor, "member.change", self._audit)
        importer_name = accounts.name_of(conn, actor.account_id)
        for proposal_count in set(self._to_decide.values()):
            recipients = [
                decider for decider, count in self._to_decide.items() if count == proposal_count
            ]
            words = {"by": importer_name, "n": str(proposal_count), "link": second_person.PAGE}
            access_grants.notify_accounts(conn, "list_proposes", recipients, words, actor.now)
        digest = sha256(self._file.data).hexdigest()[:16]
        summary = ", ".join(describe_counts(ListCounts(**self.outcome.counts)))
        actor.audit(conn, "list.import", f"{self._file.name} (SHA-256 {digest}): {summary}")


def _describe_cell(name: str, people: list[Person]) -> ListedCell:
    members = [person for person in people if not person.has_left]
    kinds = Counter(person.details["kind"] for person in members)
    return ListedCell(
        name=name,
        official=kinds["official"],
        probationary=kinds["probationary"],
        secretary=next((person.name for person in members if person.office == "secretary"), ""),
        deputies=[person.name for person in members if person.office == "deputy"],
    )


def describe_counts(counts: ListCounts) -> list[str]:
    """Returns the non-zero counts of an import as readable phrases."""
    return [say(f"list.count.{name}", n=n) for name, n in counts.model_dump().items() if n]


def _earlier_proposals(conn: Connection, actor: Actor) -> EarlierProposals:
    proposal_rows = approvals.find(conn, kind="listed", state="waiting")
    # Proposals of the same author, time and cell lapse together, so one of each is checked.
    batches = {(row.asked_by, row.asked_at, row.cell_id): row for row in proposal_rows}
    lapsed_batches = {key for key, row in batches.items() if has_lapsed(conn, row, actor.now)}
    lapsed_ids = {
        row.id
        for row in proposal_rows
        if (row.asked_by, row.asked_at, row.cell_id) in lapsed_batches
    }
    return EarlierProposals(
        waiting=[row for row in proposal_rows if row.id not in lapsed_ids],
        lapsed=[row for row in proposal_rows if row.id in lapsed_ids],
        refused=approvals.find(conn, kind="listed", state="refused"),
        deciders=lambda cell_id, about: second_person.deciders(
            conn, cell_id, actor.account_id, about
        ),
    )
