"""Takes the amendments that the last sitting left open over into the next one's log."""

from collections.abc import Iterator
from dataclasses import replace

from server.session.log import events
from server.session.log.drafts import Draft
from server.session.log.state import State


def carried_amendments(state: State) -> list[events.AmendmentProposed]:
    """Returns the proposals that still fit a draft and the roster, once the drafts are sent out."""
    if state.opened_at or not state.convened.sittings:
        return []
    proposals = enumerate(_fitting_proposals(state), 1)
    return [replace(proposal, id=f"a{number}") for number, proposal in proposals]


def _fitting_proposals(state: State) -> Iterator[events.AmendmentProposed]:
    people = {member.line.member_id: person for person, member in state.members.items()}
    for amendment in state.convened.sittings[-1].amendments:
        draft = next((draft for draft in state.drafts.values() if _fits(draft, amendment)), None)
        if draft and amendment.member_id in people:
            yield events.AmendmentProposed(
                id="",
                item=draft.item,
                version=draft.current.number,
                person=people[amendment.member_id],
                action=amendment.action,
                part=amendment.part,
                text=amendment.text,
                inside=amendment.inside,
                cell=amendment.cell,
                carried=True,
            )


def _fits(draft: Draft, amendment: events.OpenAmendment) -> bool:
    """Whether this is the draft that was to be amended, and the words concerned are unchanged."""
    text = draft.current.text
    if draft.withdrawn or text.title != amendment.draft:
        return False
    if amendment.part is None:
        return amendment.action == "add"
    part = text.part(amendment.part)
    if part is None:
        return False
    cells = [(y, x) for y, row in enumerate(part.rows or ()) for x in range(len(row))]
    has_cell = amendment.cell is None or amendment.cell in cells
    return amendment.action == "add" or (part.text == amendment.part_text and has_cell)
