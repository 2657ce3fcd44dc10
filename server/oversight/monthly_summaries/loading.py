"""Loads the monthly statistics of a Party body and of those below it."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cached_property

from server.base.names import title_order
from server.base.tree import Cell, Placements, Tree
from server.base.user_text import shorten
from server.oversight.monthly_summaries import queries
from server.oversight.monthly_summaries.attribution import (
    KnownCell,
    PlacementHistory,
    cell_rows,
    session_rows,
    trend_counts,
)
from server.oversight.monthly_summaries.figures import (
    MAX_NAME,
    LowerBody,
    MonthCell,
    MonthCounts,
    MonthFigures,
    MonthTrend,
    count,
    first_day,
    last_day,
    month_span,
    shifted,
    total,
)
from server.oversight.monthly_summaries.queries import StoredSummary
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import peers
from server.store.tables.federation import PeerRow

EARLIER_MONTHS = 3


@dataclass(frozen=True)
class LoadedMonth:
    """One month's statistics and summaries, complete for the subtree it was loaded for."""

    month: str
    tree: Tree
    local: Mapping[str, Sequence[MonthCell]]  # of the cells that report to this installation
    sums: Mapping[str, MonthCounts]  # of those cells
    summaries: Sequence[StoredSummary]  # in the order of signing
    remote: frozenset[str]  # bodies that work on another installation

    def exists(self, body_id: str) -> bool:
        return body_id == self.tree.root or body_id in self.tree.parents

    def newest_summary(self, body_id: str) -> StoredSummary | None:
        return self._newest_by_body.get(body_id)

    def received(self, body_id: str) -> Sequence[StoredSummary]:
        """Returns the monthly summaries from other installations that count for this Party body."""
        return self._received_by_body.get(body_id, ())

    def counts(self, body_id: str) -> MonthCounts:
        """Returns the month's totals for the Party body and everything below it."""
        bodies = self.tree.subtree([body_id])
        missing_count = sum(id_ in self.remote and not self.received(id_) for id_ in bodies)
        local_counts = (self.sums[id_] for id_ in bodies if id_ in self.sums)
        received_counts = (
            MonthCounts(**summary.counts) for id_ in bodies for summary in self.received(id_)
        )
        return total([MonthCounts(bodies_missing=missing_count), *local_counts, *received_counts])

    def trend(self, body_id: str) -> MonthTrend | None:
        """Returns the Party body's trend figures for the month, or None if it had no cells."""
        counts = self.counts(body_id)
        return MonthTrend.from_row(counts, month=self.month) if counts.cells else None

    def lacks_summary(self, body_id: str) -> bool:
        """Checks if the Party body has something to report but no signed monthly summary."""
        if not self.exists(body_id) or self.newest_summary(body_id):
            return False
        counts = self.counts(body_id)
        return bool(counts.cells or counts.bodies_missing)

    def differs_from_summary(self, body_id: str) -> bool:
        """Checks if the current totals differ from the Party body's last signed summary."""
        summary = self.newest_summary(body_id)
        return summary is not None and MonthCounts(**summary.counts) != self.counts(body_id)

    def needs_correction(self, body_id: str) -> bool:
        """Checks if, since the signing, a session came, went or was finished, or a summary came."""
        if (summary := self.newest_summary(body_id)) is None:
            return False
        signed_counts = MonthCounts(**summary.counts)
        current_counts = self.counts(body_id)
        return (
            current_counts.sessions != signed_counts.sessions
            or current_counts.met > signed_counts.met
            or current_counts.bodies_missing < signed_counts.bodies_missing
        )

    def children(self, body_id: str) -> list[str]:
        """Returns child Party bodies' ids by name. Under a remote body, only those with cells."""
        ids = self.tree.children(body_id)
        if body_id in self.remote:
            ids = [child for child in ids if self.counts(child).cells]
        return sorted(ids, key=lambda id_: (title_order(self.tree.bodies[id_].name), id_))

    def below(self, body_id: str) -> list[str]:
        """Returns the ids of all descendant Party bodies, each after its parent."""
        return [id_ for child in self.children(body_id) for id_ in (child, *self.below(child))]

    def own_cells(self, body_id: str) -> list[MonthCell]:
        cells = self.local.get(body_id, ())
        return sorted(cells, key=lambda row: (title_order(row.name), row.peer_id, row.cell_id))

    @cached_property
    def _newest_by_body(self) -> dict[str, StoredSummary]:
        return {summary.body_id: summary for summary in self.summaries}

    @cached_property
    def _received_by_body(self) -> dict[str, list[StoredSummary]]:
        by_body = defaultdict[str, list[StoredSummary]](list)
        for summary in {row.body_id: row for row in self.summaries if row.peer_id}.values():
            by_body[self.tree.heir(summary.body_id)].append(summary)
        return by_body


def load_months(
    conn: Connection, body_id: str, month: str, today: date, earlier: int = EARLIER_MONTHS
) -> list[LoadedMonth]:
    """Loads a month's statistics in full, followed by only the totals of earlier months."""
    periods = [shifted(month, -offset) for offset in range(earlier + 1)]
    ends = {period: min(last_day(period), today) for period in periods}
    trees = {period: _tree_of(conn, period, ends[period]) for period in periods}
    paired_peers = peers.peers(conn)
    default_placements = Placements(
        trees[month].root, {}, {peer.id: peer.body_id for peer in paired_peers}
    )
    history = PlacementHistory(queries.cell_periods(conn), default_placements)
    known_cells = _known_cells(conn, paired_peers)
    if body_id != default_placements.root:
        known_cells = _cells_below(body_id, known_cells, trees.values(), history)
    signed_summaries = queries.of_months(conn, periods)
    remote_body_ids = {
        row.body_id for row in paired_peers if row.kind == "lower_committee" and row.confirmed_at
    }

    def load(period: str) -> LoadedMonth:
        span = queries.Span(*month_span(period), {cell_id for _, cell_id in known_cells})
        tree = trees[period]
        end = ends[period]
        cells_by_body = dict[str, list[MonthCell]]()
        if period == month:
            petitions = queries.petitions(conn, span)
            disputes = queries.disputes(conn, span)
            sessions = session_rows(queries.sessions(conn, span), petitions, disputes)
            cells_by_body = cell_rows(period, end, tree, history, known_cells, sessions)
            sums = {body: count(cells) for body, cells in cells_by_body.items()}
        else:
            sums = trend_counts(
                period, end, tree, history, known_cells, queries.meetings(conn, span)
            )
        summaries = [summary for summary in signed_summaries if summary.month == period]
        return LoadedMonth(
            month=period,
            tree=tree,
            local=cells_by_body,
            sums=sums,
            summaries=summaries,
            remote=frozenset(remote_body_ids),
        )

    with queries.joining_by_key(conn):
        return [load(period) for period in periods]


def _cells_below(
    body_id: str, cells: Mapping[Cell, KnownCell], trees: Iterable[Tree], history: PlacementHistory
) -> dict[Cell, KnownCell]:
    """Returns the cells that were ever placed in this Party body or below it, in any tree given."""
    body_ids = set[str]()
    for tree in trees:
        body_ids |= _subtree_with_merged_bodies(tree, body_id)
    return {cell: info for cell, info in cells.items() if history.bodies_of(cell) & body_ids}


def carried_cells(conn: Connection, loaded: LoadedMonth, body_id: str) -> list[MonthCell]:
    """Returns the cell rows from the summaries that this remote Party body sent."""
    cell_lists = (queries.cells_of(conn, row.id) for row in loaded.received(body_id))
    return [MonthCell(**cell) for cells in cell_lists for cell in cells]


def trends(loaded: Sequence[LoadedMonth], body_id: str) -> list[MonthTrend]:
    return [trend for month in loaded if (trend := month.trend(body_id))]


def load_figures(conn: Connection, loaded: Sequence[LoadedMonth], body_id: str) -> MonthFigures:
    """Collects all the statistics for the monthly summary of the first loaded month."""
    month = loaded[0]
    lower_cells = list[MonthCell]()
    for lower_id in month.below(body_id):
        lower_cells += [*month.own_cells(lower_id), *carried_cells(conn, month, lower_id)]
    return MonthFigures(
        counts=month.counts(body_id),
        earlier=trends(loaded[1:], body_id),
        bodies=[_lower_body(month, child) for child in month.children(body_id)],
        own_cells=[*month.own_cells(body_id), *carried_cells(conn, month, body_id)],
        lower_cells=lower_cells,
    )


def _lower_body(month: LoadedMonth, body_id: str) -> LowerBody:
    summary = month.newest_summary(body_id)
    return LowerBody(
        name=shorten(month.tree.bodies[body_id].name, MAX_NAME),
        counts=month.counts(body_id),
        summary_number=summary.number if summary else "",
    )


def _tree_of(conn: Connection, month: str, end: date) -> Tree:
    """Returns the month-end tree of Party bodies, keeping any just dissolved without successor."""
    tree = tree_on(conn, end)
    parents = dict(tree.parents)
    for body in tree.bodies.values():
        if body.until and first_day(month) < body.until <= end and not body.successor_id:
            previous_tree = tree_on(conn, body.until - timedelta(days=1))
            parents[body.id] = tree.heir(previous_tree.parents.get(body.id, tree.root))
    return replace(tree, parents=parents)


def _subtree_with_merged_bodies(tree: Tree, body_id: str) -> set[str]:
    subtree = tree.subtree([body_id])
    return {other for other in tree.bodies if tree.heir(other) in subtree}


def _known_cells(conn: Connection, paired_peers: Sequence[PeerRow]) -> dict[Cell, KnownCell]:
    """Returns every known cell with the period in which it is expected to report.

    That runs from its first session or registration until its installation drops it or is removed.
    """
    peers_by_id = {peer.id: peer for peer in paired_peers}
    registration_times = queries.registration_times(conn)
    cells = _cells_with_sessions(conn, registration_times)
    served_names = queries.served_cells(conn)
    # An installation that lists no cells is taken to serve all those that have met on it.
    listing_peer_ids = {peer_id for peer_id, _ in served_names}
    unlisted_cells = [
        (peer_id, cell_id) for peer_id, cell_id in cells if peer_id not in listing_peer_ids
    ]
    for cell in {*served_names, *unlisted_cells}:
        peer_id, _ = cell
        peer = peers_by_id.get(peer_id)
        if peer is None:
            continue
        info = cells.get(cell)
        since = info.since if info else registration_times.get(cell, peer.enrolled_at)
        name = served_names.get(cell, info.name if info else "")
        cells[cell] = KnownCell(name, since, peer.removed_at)
    return cells


def _cells_with_sessions(
    conn: Connection, registration_times: Mapping[Cell, datetime]
) -> dict[Cell, KnownCell]:
    """Returns the cells that have met, each expected to report only until its last session."""
    cells: dict[Cell, KnownCell] = {}
    for row in queries.meeting_cells(conn):
        cell = row.peer_id, row.cell_id
        since = min(row.first, registration_times.get(cell, row.first))
        if cell in cells:
            since = min(since, cells[cell].since)
        cells[cell] = KnownCell(row.name, since, row.last)
    return cells
