"""The handler that lists the demo's people on the sign-in page."""

from server.accounts.identity import models
from server.base.errors import NotFound
from server.demo.people import demo_people_now
from server.http.call import Call


async def demo_people(call: Call) -> models.DemoPeople:
    if not call.services.config.demo:
        raise NotFound
    only_here = "only=here" in call.request.url.query
    return await demo_people_now(call.services, call.now, only_here)
