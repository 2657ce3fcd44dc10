"""Reads the months of one body and of all below it."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property

from server.base.names import title_order
from server.base.shortening import shorten
from server.base.tree import Cell, Placements, Tree
from server.oversight.monthly.attribution import (
    KnownCell,
    PlacementHistory,
    cell_rows,
    session_rows,
    trend_counts,
)
from server.oversight.monthly.calendar import first_day, last_day, month_span, shifted
from server.oversight.monthly.figures import (
    MAX_NAME,
    LowerBody,
    MonthCell,
    MonthCounts,
    MonthFigures,
    MonthTrend,
    count,
    total,
)
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.rows import PeerRow
from server.store.oversight import monthly_summaries, months
from server.store.oversight.monthly_summaries import StoredSummary

EARLIER_MONTHS = 3


@dataclass(frozen=True)
class LoadedMonth:
    """Complete for the body that it was loaded for, and for those below it."""

    month: str
    tree: Tree
    local: Mapping[str, Sequence[MonthCell]]  # of the cells that report to this installation
    sums: Mapping[str, MonthCounts]  # of those cells
    summaries: Sequence[StoredSummary]  # in the order of signing
    remote: frozenset[str]  # bodies that work on another installation

    def exists(self, body_id: str) -> bool:
        return body_id == self.tree.root or body_id in self.tree.parents

    def newest_summary(self, body_id: str) -> StoredSummary | None:
        return self._newest.get(body_id)

    def received(self, body_id: str) -> Sequence[StoredSummary]:
        """The summaries from other installations that count for this body."""
        return self._received.get(body_id, ())

    def counts(self, body_id: str) -> MonthCounts:
        """With all below it."""
        bodies = self.tree.subtree([body_id])
        missing = sum(one in self.remote and not self.received(one) for one in bodies)
        here = (self.sums[one] for one in bodies if one in self.sums)
        carried = (MonthCounts(**sent.counts) for one in bodies for sent in self.received(one))
        return total([MonthCounts(bodies_missing=missing), *here, *carried])

    def trend(self, body_id: str) -> MonthTrend | None:
        """None for a month of which nothing is known."""
        counts = self.counts(body_id)
        return MonthTrend.from_row(counts, month=self.month) if counts.cells else None

    def lacks_summary(self, body_id: str) -> bool:
        """Whether the body has something to report and has signed nothing."""
        if not self.exists(body_id) or self.newest_summary(body_id):
            return False
        counts = self.counts(body_id)
        return bool(counts.cells or counts.bodies_missing)

    def differs_from_summary(self, body_id: str) -> bool:
        """Whether any sum is no longer the one that the body signed last."""
        signed = self.newest_summary(body_id)
        return signed is not None and MonthCounts(**signed.counts) != self.counts(body_id)

    def needs_correction(self, body_id: str) -> bool:
        """Whether reports have come or moved away, or a lower summary has come, since it signed."""
        if (signed := self.newest_summary(body_id)) is None:
            return False
        then, now = MonthCounts(**signed.counts), self.counts(body_id)
        return now.sessions != then.sessions or now.bodies_missing < then.bodies_missing

    def children(self, body_id: str) -> list[str]:
        """By name. The bodies below one on another installation are counted in its summary."""
        found = self.tree.children(body_id)
        if body_id in self.remote:
            found = [one for one in found if self.counts(one).cells]
        return sorted(found, key=lambda one: (title_order(self.tree.bodies[one].name), one))

    def below(self, body_id: str) -> list[str]:
        """At any depth, each after its parent."""
        return [one for child in self.children(body_id) for one in (child, *self.below(child))]

    def own_cells(self, body_id: str) -> list[MonthCell]:
        found = self.local.get(body_id, ())
        return sorted(found, key=lambda one: (title_order(one.name), one.peer_id, one.cell_id))

    @cached_property
    def _newest(self) -> dict[str, StoredSummary]:
        return {one.body_id: one for one in self.summaries}

    @cached_property
    def _received(self) -> dict[str, list[StoredSummary]]:
        found = defaultdict[str, list[StoredSummary]](list)
        for one in {one.body_id: one for one in self.summaries if one.peer_id}.values():
            found[self.tree.heir(one.body_id)].append(one)
        return found


def load_months(
    conn: Connection, body_id: str, month: str, today: date, earlier: int = EARLIER_MONTHS
) -> list[LoadedMonth]:
    """The month, then earlier ones. Those have no rows, and only the sums of a trend."""
    wanted = [shifted(month, -back) for back in range(earlier + 1)]
    ends = {one: min(last_day(one), today) for one in wanted}
    trees = {one: _tree_of(conn, one, ends[one]) for one in wanted}
    paired = peers.peers(conn)
    unplaced = Placements(trees[month].root, {}, {one.id: one.body_id for one in paired})
    history = PlacementHistory(months.cell_periods(conn), unplaced)
    known = _known_cells(conn, paired)
    if body_id != unplaced.root:
        bodies = {one for tree in trees.values() for one in _with_merged(tree, body_id)}
        known = {cell: one for cell, one in known.items() if history.bodies_of(cell) & bodies}
    signed = monthly_summaries.of_months(conn, wanted)
    remote = {one.body_id for one in paired if one.kind == "lower_committee" and one.confirmed_at}

    def load(one: str) -> LoadedMonth:
        span = months.Span(*month_span(one), {cell[1] for cell in known})
        frame, local = (one, ends[one], trees[one], history, known), dict[str, list[MonthCell]]()
        if one == month:
            facts = months.petitions(conn, span), months.disputes(conn, span)
            local = cell_rows(*frame, session_rows(months.sessions(conn, span), *facts))
            sums = {body: count(cells) for body, cells in local.items()}
        else:
            sums = trend_counts(*frame, months.meetings(conn, span))
        summaries = [each for each in signed if each.month == one]
        return LoadedMonth(one, trees[one], local, sums, summaries, frozenset(remote))

    with months.joining_by_key(conn):
        return [load(one) for one in wanted]


def carried_cells(conn: Connection, loaded: LoadedMonth, body_id: str) -> list[MonthCell]:
    """The rows that came with the summaries of this body itself."""
    stored = (monthly_summaries.cells_of(conn, one.id) for one in loaded.received(body_id))
    return [MonthCell(**cell) for cells in stored for cell in cells]


def trends(loaded: Sequence[LoadedMonth], body_id: str) -> list[MonthTrend]:
    return [trend for one in loaded if (trend := one.trend(body_id))]


def load_figures(conn: Connection, loaded: Sequence[LoadedMonth], body_id: str) -> MonthFigures:
    """Everything that a summary of the first of these months carries."""
    month, lower = loaded[0], list[MonthCell]()
    for one in month.below(body_id):
        lower += [*month.own_cells(one), *carried_cells(conn, month, one)]
    return MonthFigures(
        counts=month.counts(body_id),
        earlier=trends(loaded[1:], body_id),
        bodies=[_lower_body(month, one) for one in month.children(body_id)],
        own_cells=[*month.own_cells(body_id), *carried_cells(conn, month, body_id)],
        lower_cells=lower,
    )


def _lower_body(month: LoadedMonth, body_id: str) -> LowerBody:
    signed = month.newest_summary(body_id)
    return LowerBody(
        name=shorten(month.tree.bodies[body_id].name, MAX_NAME),
        counts=month.counts(body_id),
        summary_number=signed.number if signed else "",
    )


def _tree_of(conn: Connection, month: str, end: date) -> Tree:
    """The tree at the month's end, with the bodies that ended in it without a successor."""
    tree = tree_on(conn, end)
    parents = dict(tree.parents)
    for body in tree.bodies.values():
        if body.until and first_day(month) < body.until <= end and not body.successor_id:
            before = tree_on(conn, body.until - timedelta(days=1))
            parents[body.id] = tree.heir(before.parents.get(body.id, tree.root))
    return replace(tree, parents=parents)


def _with_merged(tree: Tree, body_id: str) -> set[str]:
    subtree = tree.subtree([body_id])
    return {one for one in tree.bodies if tree.heir(one) in subtree}


def _known_cells(conn: Connection, paired: Sequence[PeerRow]) -> dict[Cell, KnownCell]:
    """A cell is expected to report from its first session or its registration, until its
    installation is removed or no longer serves it."""
    by_id, registered = {one.id: one for one in paired}, months.registration_times(conn)
    found: dict[Cell, KnownCell] = {}
    for one in months.meeting_cells(conn):
        cell = one.peer_id, one.cell_id
        since = min(one.first, found[cell].since if cell in found else one.first)
        found[cell] = KnownCell(one.name, min(since, registered.get(cell, since)), one.last)
    served = months.served_cells(conn)
    listing = {peer_id for peer_id, _ in served}
    for cell in {*served, *(one for one in found if one[0] not in listing)}:
        if peer := by_id.get(cell[0]):
            met = found.get(cell)
            since = met.since if met else registered.get(cell, peer.enrolled_at)
            name = served.get(cell, met.name if met else "")
            found[cell] = KnownCell(name, since, peer.removed_at)
    return found
