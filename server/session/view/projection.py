"""The session view for the meeting room's projector."""

from server.base.model import Model
from server.session.view.models import SessionView

_PRIVATE_WORK = ("reviewed", "under_review", "answers", "tasks", "petitions")


class Projection(Model):
    seq: int  # of the log's last entry
    view: SessionView | None  # None if the caller already has the view of that entry


def for_audience(view: SessionView) -> SessionView:
    """Strips an anonymous view down to what the meeting room's projector may show.

    Such a view already lacks notes, the room's code and the counts of an open vote.
    """
    assert view.me is None
    shown = view.shown.document if view.shown else None
    current = [view.motion] if view.motion else []
    is_text_personal = view.item_text is not None and view.item_text.personal
    return view.model_copy(
        update={
            "people": [p.model_copy(update={"reason": "", "key_id": None}) for p in view.people],
            "motions": current,
            "documents": [doc for doc in view.documents if doc.id == shown],
            "drafts": [draft for draft in view.drafts if draft.id == view.current_item],
            "item_text": None if is_text_personal else view.item_text,
            "work": view.work.model_copy(update={name: [] for name in _PRIVATE_WORK}),
            "chat": [],
            "minutes_draft": "",
        }
    )
