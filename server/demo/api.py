"""Handlers of the demo's pages. A real installation answers each with 404."""

from typing import Annotated

from starlette.responses import Response

from server.accounts.identity import sign_in
from server.accounts.identity.me import describe_device, with_cookie
from server.base.errors import NotFound
from server.base.keys import new_id, token_hash
from server.base.model import Done
from server.base.threads import in_long_task_pool
from server.demo import models, subtitles, tours
from server.demo.alterations import alterations_of
from server.demo.people import PEOPLE, VISITORS, demo_people_now
from server.demo.verification import verdict_on
from server.http.call import Call
from server.http.services import Services
from server.store.accounts import people
from signaling.shared.files import exists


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
    database = call.services.database
    phone = call.body.phone
    fictional = any(person.phone == phone for person in PEOPLE)
    account = await database.read(people.account_by_phone, phone) if fictional else None
    if account is None or account.disabled:
        raise NotFound
    token = call.services.keys.token()
    new = sign_in.NewSignIn(new_id(), account.id, token_hash(token), describe_device(call.request))
    await database.write(sign_in.begin, new, call.principal.sign_in_id, call.now)
    await database.write(sign_in.complete, new.id, new.token_hash, call.now)
    await database.write(call.acting_as(account.id).audit, "sign_in.demo")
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


async def show_script(call: Call) -> models.DemoScript:
    """Returns subtitles and glosses for the demo's short sessions. Neither is in their record."""
    _require_demo(call.services)
    return await call.services.database.read(subtitles.current)


async def list_changes(call: Call) -> models.DemoChanges:
    """Lists the ways to alter a copy of the dossier of the officer's tour."""
    dossier = await in_long_task_pool(_copy, call.services, "original")
    possible = await in_long_task_pool(alterations_of, dossier)
    return models.DemoChanges(changes=[alteration.change for alteration in possible.values()])


async def download_copy(call: Call) -> Response:
    """Downloads that dossier. `kind` is an alteration, or `original`."""
    dossier = await in_long_task_pool(_copy, call.services, call.path["kind"])
    return Response(dossier, media_type="application/zip", headers={"Cache-Control": "no-store"})


async def verify_copy(call: Call) -> models.DemoVerdict:
    """Gives the same bytes, and nothing else, to the verifier."""
    dossier = await in_long_task_pool(_copy, call.services, call.path["kind"])
    return await in_long_task_pool(verdict_on, dossier)


def _copy(services: Services, kind: str) -> bytes:
    _require_demo(services)
    if not exists(file := tours.dossier_file(services.config)):
        raise NotFound
    dossier = file.read_bytes()
    if kind == "original":
        return dossier
    if (alteration := alterations_of(dossier).get(kind)) is None:
        raise NotFound
    return alteration.applied_to(dossier)
