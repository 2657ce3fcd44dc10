"""HTTP handlers of a box."""

from server.base.errors import NotFound
from server.http.call import Call
from server.meeting.boxes import models as m
from server.session.view.models import Ack


async def show_box(call: Call) -> m.BoxStatus:
    raise NotFound


async def send_key_round(call: Call[m.KeyRoundBody]) -> m.BoxStatus:
    raise NotFound


async def cast_ballot(call: Call[m.BoxBallotBody]) -> Ack:
    raise NotFound


async def list_ballots(call: Call) -> m.BoxBallots:
    raise NotFound


async def send_share(call: Call[m.BoxShareBody]) -> Ack:
    raise NotFound
