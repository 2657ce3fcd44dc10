"""HTTP handlers of the projector view, on a second screen or the meeting room's device."""

import base64

from pydantic import Field

from server.base.errors import NotFound
from server.base.model import Model
from server.documents.papers.stored_text import paper_text
from server.documents.papers.text import PaperText
from server.http.call import Call
from server.meeting.live.hall import paired_session
from server.meeting.live.service import session_service
from server.session.law.context import ROOM
from server.session.view.context import Viewer
from server.session.view.models import RoomKeyBody
from server.session.view.projection import Projection, for_audience
from server.session.view.shared_parts import mutes_of
from server.store.attachment_blobs import page_blob
from server.store.blobs import BlobMissing


class HallProjectionBody(RoomKeyBody):
    known: int | None = None  # the `seq` of the view that the device has


class HallPaperBody(RoomKeyBody):
    document: str = Field(max_length=64)
    page: int = Field(default=1, ge=1, le=10_000)


class HallPicture(Model):
    url: str  # a data URL


async def show_projection(call: Call) -> Projection:
    """Returns the projector view, omitted if `?known=SEQ` shows that the caller is up to date."""
    known = call.request.query_params.get("known", "")
    return await _projection(call, call.path["session_id"], known)


async def show_hall_projection(call: Call[HallProjectionBody]) -> Projection:
    state = await paired_session(call, call.body.key)
    return await _projection(call, state.session, str(call.body.known))


async def show_hall_paper_text(call: Call[HallPaperBody]) -> PaperText:
    return await paper_text(call.services, await _shown_paper(call))


async def show_hall_paper_page(call: Call[HallPaperBody]) -> HallPicture:
    try:
        picture = await call.services.blobs.get(page_blob(await _shown_paper(call), call.body.page))
    except BlobMissing:
        raise NotFound from None
    return HallPicture(url=f"data:image/webp;base64,{base64.b64encode(picture).decode()}")


async def _projection(call: Call, session_id: str, known: str) -> Projection:
    session = session_service(call.services)
    seq = (await session.state(session_id)).seq
    if known == str(seq):
        return Projection(seq=seq, view=None)
    view = await session.view(session_id, Viewer(None), call.now)
    # Read after the view, so that no order up to its head is missed.
    hall_mutes = mutes_of(await session.state(session_id), ROOM)
    hall_view = for_audience(view).model_copy(update={"my_mutes": hall_mutes})
    return Projection(seq=view.head.seq, view=hall_view)


async def _shown_paper(call: Call[HallPaperBody]) -> str:
    """Returns the requested attachment's id. Raises NotFound unless the chair is showing it."""
    state = await paired_session(call, call.body.key)
    if state.shown is None or state.shown.document != call.body.document:
        raise NotFound
    return call.body.document
