"""Drafts and signs a Party body's monthly summary: current statistics and edited text."""

import re
from dataclasses import dataclass
from datetime import date

from server.base.errors import Conflict
from server.base.revisions import require_revision, revision_of
from server.base.shortening import shorten
from server.base.texts import say
from server.base.tree import Body, Tree
from server.oversight.monthly_summaries import queries
from server.oversight.monthly_summaries.document import proposed_assessment, proposed_proposals
from server.oversight.monthly_summaries.figures import MAX_NAME, MonthCounts
from server.oversight.monthly_summaries.loading import load_figures, load_months
from server.oversight.monthly_summaries.queries import StoredSummary
from server.oversight.monthly_summaries.record import MAX_VERSIONS, SummaryContent, SummaryText
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import peers


@dataclass(frozen=True, slots=True)
class Draft:
    """An unsigned monthly summary. `content` is what would be signed now."""

    content: SummaryContent
    proposed: SummaryText
    revision: str
    last: StoredSummary | None  # the version that it would replace

    @property
    def is_unchanged(self) -> bool:
        return self.last is not None and self.last.digest == self.content.digest


def upper_name(conn: Connection, tree: Tree, body_id: str) -> str:
    """Returns the name of the Party body that receives this one's summaries, or ''."""
    if body_id == tree.root:
        return next((peer.name for peer in peers.higher_committees(conn)), "")
    return tree.bodies[tree.chain(body_id)[1]].name


def load_draft(conn: Connection, body_id: str, month: str, today: date, signer: str) -> Draft:
    """Builds a month's draft summary. Raises Conflict for a nonexistent or remote Party body."""
    loaded = load_months(conn, body_id, month, today)
    if not loaded[0].exists(body_id):
        raise Conflict("summary_no_body")
    if body_id in loaded[0].remote:
        raise Conflict("summary_elsewhere")
    body, last = loaded[0].tree.bodies[body_id], loaded[0].newest_summary(body_id)
    figures, written = load_figures(conn, loaded, body_id), queries.written(conn, body_id, month)
    proposed = _proposed(conn, body, last, figures.counts)
    tree = tree_on(conn, today)
    content = SummaryContent(
        body_id=body_id,
        body_name=shorten(body.name, MAX_NAME),
        level=body.level,
        upper_name=shorten(upper_name(conn, tree, tree.heir(body_id)), MAX_NAME),
        month=month,
        day=today,
        version=min(last.version + 1, MAX_VERSIONS) if last else 1,
        signer=shorten(signer, MAX_NAME),
        text=SummaryText.model_validate(proposed.model_dump() | written),
        figures=figures,
    )
    return Draft(content, proposed, revision_of(written), last)


def _proposed(
    conn: Connection, body: Body, last: StoredSummary | None, counts: MonthCounts
) -> SummaryText:
    """Proposes a summary's text and document number. A correction keeps its earlier number."""
    before = queries.find(conn, body_id=body.id)
    firsts = [summary.number for summary in before if summary.version == 1]
    suffix = say(f"monthly.suffix.{'province' if body.level == 'province' else 'committee'}")
    parts = re.fullmatch(r"([0-9]{1,6})(\D.{0,20})", firsts[-1] if firsts else "")
    following = f"{int(parts[1]) + 1:02d}{parts[2]}" if parts else f"{len(firsts) + 1:02d}{suffix}"
    return SummaryText.model_validate(
        {
            "number": last.number if last else following,
            "position": before[-1].position if before else "officer",
            "assessment": proposed_assessment(counts),
            "proposals": proposed_proposals(counts),
        }
    )


def save_text(conn: Connection, draft: Draft, text: SummaryText, revision: str | None) -> None:
    """Saves the summary's edited fields. Unedited ones stay generated from the statistics."""
    body_id, month = draft.content.body_id, draft.content.month
    queries.lock(conn, body_id)
    require_revision(revision, revision_of(queries.written(conn, body_id, month)))
    changed = {name: value for name, value in text if value != getattr(draft.proposed, name)}
    queries.write(conn, body_id, month, changed)


def require_signable(conn: Connection, draft: Draft) -> None:
    """Raises Conflict if the draft cannot be signed. Call again when storing the summary."""
    content = draft.content
    if draft.is_unchanged:
        raise Conflict("summary_unchanged")
    if draft.last and draft.last.version >= MAX_VERSIONS:
        raise Conflict("summary_too_many", most=MAX_VERSIONS)
    if not content.text.number:
        raise Conflict("summary_no_number")
    signed = queries.find(conn, body_id=content.body_id)
    last = next((row.id for row in reversed(signed) if row.month == content.month), None)
    if last != (draft.last.id if draft.last else None):
        raise Conflict("summary_changed")
    others = (row for row in signed if row.month != content.month)
    if any(
        (row.number, row.month[:4]) == (content.text.number, content.month[:4]) for row in others
    ):
        raise Conflict("summary_number_taken", number=content.text.number)
