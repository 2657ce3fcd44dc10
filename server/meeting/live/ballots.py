"""HTTP handlers that support voting: proposable matters, motion kind, tally sheet."""

import base64

from starlette.responses import Response

from server.base.errors import NotFound
from server.http.call import Call
from server.meeting.live.service import session_service
from server.session.log.events import SheetPhotographed
from server.session.view.paper_ballots import matter_offers, may_see_count
from server.session.view.paper_models import KindProposed, MatterOffers, MotionWords
from voting.wording import read


async def list_matters(call: Call) -> MatterOffers:
    state = await call.services.session.state(call.path["session_id"])
    return MatterOffers(offers=list(matter_offers(state)))


async def propose_kind(call: Call[MotionWords]) -> KindProposed:
    body = call.body
    guess = read(body.text)
    return KindProposed(decision=guess.kind, words=guess.words)


async def show_sheet(call: Call) -> Response:
    """Returns the photograph of a tally sheet, if the caller may see its count."""
    session, session_id = session_service(call.services), call.path["session_id"]
    me = await session.person(session_id, call.principal)
    for motion in (await session.state(session_id)).motions.values():
        if motion.counting.photo == call.path["file"] and may_see_count(motion, me):
            lines = await session.log.entries(session_id, motion.counting.photo_seq - 1)
            event = lines[0].logged().event
            assert isinstance(event, SheetPhotographed)
            return Response(base64.b64decode(event.jpeg), media_type="image/jpeg")
    raise NotFound
