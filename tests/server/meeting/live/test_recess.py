"""The planned length of a recess, through the application."""

import json
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from server.app import build_services
from server.config import Config
from server.http.services import Services
from server.session.view.context import Viewer
from tests.support.live_session import (
    SESSION,
    Person,
    begin_first_item,
    inhabited,
    recorder,
)
from tests.support.online_guest import OnlineGuest
from tests.support.settings import settings

Sitting = tuple[dict[str, Person], Services]


@pytest.fixture
async def sitting(tmp_path: Path) -> AsyncIterator[Sitting]:
    async with AsyncExitStack() as leaving:
        config = Config.load(settings(tmp_path))
        people, services = await leaving.enter_async_context(inhabited(config))
        leaving.enter_context(recorder(services))
        await begin_first_item([people["p01"], people["p03"]], leaving)
        yield people, services


def planned_length(recess: dict[str, str]) -> timedelta:
    began_at = datetime.fromisoformat(recess["began_at"])
    return datetime.fromisoformat(recess["planned_end"]) - began_at


async def test_length_is_shown_and_outlasts_the_process_but_is_not_logged(sitting: Sitting) -> None:
    people, services = sitting
    acknowledgement = await people["p01"].give("recess", minutes=10)
    recess = (await people["p03"].view())["recess"]
    assert planned_length(recess) == timedelta(minutes=10)

    restarted = build_services(services.config)
    view = await restarted.session.view(SESSION, Viewer(None), restarted.clock())
    entries = await restarted.session.log.entries(SESSION)
    restarted.database.close()
    assert view.model_dump(mode="json")["recess"] == recess
    entry = entries[acknowledgement["seq"] - 1]
    assert (entry.type, json.loads(entry.body)["data"]) == ("recess-begun", {})


async def test_recess_without_a_length_does_not_inherit_the_last_one(sitting: Sitting) -> None:
    people, _ = sitting
    chair = people["p01"]
    await chair.give("recess", minutes=10)
    await chair.give("resume")
    assert (await chair.view())["recess"] is None
    await chair.give("recess")
    assert (await chair.view())["recess"]["planned_end"] is None


async def test_refused_recess_leaves_the_length_unchanged(sitting: Sitting) -> None:
    people, _ = sitting
    chair = people["p01"]
    await chair.give("recess", minutes=10)
    for person, minutes in ((chair, 0), (chair, 121), (chair, 30), (people["p03"], 30)):
        body = {"command_id": f"recess-{minutes}", "minutes": minutes}
        assert (await person.post("commands/recess", body)).is_client_error
    assert planned_length((await chair.view())["recess"]) == timedelta(minutes=10)


@pytest.mark.parametrize(("kind", "is_told"), [("officer", True), ("speaker", False)])
async def test_only_a_guest_who_stays_learns_of_the_recess(
    sitting: Sitting, kind: str, is_told: bool
) -> None:
    people, _ = sitting
    chair = people["p01"]
    invitation = {"name": "An", "organisation": "Xã", "kind": kind, "place": "remote"}
    guest = OnlineGuest(chair, (await chair.post("guests", invitation)).raise_for_status().json())
    await guest.screen("ask")
    await chair.give("answer-guest", guest=guest.id, admitted=True)
    await chair.give("recess", minutes=5)
    recess = (await chair.view())["recess"]
    assert recess["resumes_to"] == "items"
    expected = recess | {"resumes_to": None} if is_told else None
    assert (await guest.screen())["recess"] == expected
