"""Handlers of the demo's start page. A real installation answers each with 404."""

from typing import Annotated

from starlette.responses import Response

from server.accounts.identity import sign_in
from server.accounts.identity.me import describe_device, with_cookie
from server.base.errors import NotFound
from server.base.keys import new_id, token_hash
from server.base.model import Done
from server.demo import models, tours
from server.demo.people import PEOPLE, VISITORS, demo_people_now
from server.http.call import Call
from server.http.services import Services
from server.store.accounts import people


def _require_demo(services: Services) -> None:
    if not services.config.demo:
        raise NotFound


async def demo_people(call: Call) -> models.DemoPeople:
    _require_demo(call.services)
    only_here = "only=here" in call.request.url.query
    return await demo_people_now(call.services, call.now, only_here)


async def sign_in_as(call: Call[models.DemoSignInBody]) -> Annotated[Response, Done]:
    """Signs in as a fictional person, whose password and code the demo publishes anyway."""
    _require_demo(call.services)
    database, phone = call.services.database, call.body.phone
    fictional = any(person.phone == phone for person in PEOPLE)
    account = await database.read(people.account_by_phone, phone) if fictional else None
    if account is None or account.disabled:
        raise NotFound
    token = call.services.keys.token()
    new = sign_in.NewSignIn(new_id(), account.id, token_hash(token), describe_device(call.request))
    await database.write(sign_in.begin, new, call.principal.sign_in_id, call.now)
    await database.write(sign_in.complete, new.id, new.token_hash, call.now)
    return with_cookie(call, Done(), token)


async def request_tour(call: Call[models.DemoTourBody]) -> models.DemoTour:
    """Requests a guided demo tour, which replaces this installation's previous one."""
    _require_demo(call.services)
    if VISITORS[call.body.role].installation != call.services.config.installation_kind:
        raise NotFound
    tour = models.DemoTour(id=new_id(), role=call.body.role)
    await call.services.database.write(tours.save, tour)
    return tour


async def show_tour(call: Call) -> models.DemoTour:
    _require_demo(call.services)
    if (tour := await call.services.database.read(tours.current)) is None:
        raise NotFound
    return tour
