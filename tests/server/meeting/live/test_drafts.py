"""A draft resolution over HTTP: two editors at once, the largest text, and earlier versions."""

import asyncio
from dataclasses import asdict, replace
from pathlib import Path

import httpx

from server.config import Config
from server.session.log.resolution import MAX_CHARACTERS, MAX_PARTS, Part
from tests.support.drafting import TEXT
from tests.support.live_session import SESSION, Person, inhabited, recorder
from tests.support.settings import settings


async def until_ready_to_open(chair: Person) -> None:
    while True:
        view = await chair.view()
        connected = [person["id"] for person in view["people"] if person["connected"]]
        if connected == ["p01", "p03"] and view["next"]["blocked"] is None:
            return
        await asyncio.sleep(0.02)


async def version(person: Person, item: str, number: str) -> httpx.Response:
    path = f"/api/sessions/{SESSION}/resolutions/{item}/versions/{number}"
    return await person.http.get(f"http://{person.address}{path}", headers=person.headers)


async def test_one_of_two_concurrent_resolution_edits_wins_and_old_version_is_kept(tmp_path: Path):
    async with inhabited(Config.load(settings(tmp_path))) as (people, services):
        chair, writer, member = people["p01"], people["p03"], people["p05"]
        with recorder(services):
            async with chair.live(), writer.live(), asyncio.timeout(40):
                await until_ready_to_open(chair)
                await chair.give("open")
                await chair.give("name-secretary", person="p03")
        await writer.give("edit-draft", item="i2", version=0, text=asdict(TEXT))
        words = "ệ" * (MAX_CHARACTERS // MAX_PARTS - 1)
        parts = tuple(Part(f"{n:040}", "point", words) for n in range(MAX_PARTS))
        answers = await asyncio.gather(
            *(
                editor.post(
                    "commands/edit-draft",
                    {
                        "command_id": f"command-{editor.id}",
                        "item": "i2",
                        "version": 1,
                        "text": asdict(replace(TEXT, title=f"Bản của {editor.id}", parts=parts)),
                    },
                )
                for editor in (chair, writer)
            )
        )
        kept, refused = sorted(answers, key=lambda answer: answer.status_code)
        assert (kept.status_code, refused.json()["code"]) == (200, "draft_stale")
        [draft] = (await member.view())["drafts"]
        second = (await version(member, "i2", "2")).json()
        assert (draft["version"], second["hash"]) == (2, draft["hash"])
        first = (await version(member, "i2", "1")).json()
        assert [part["text"] for part in first["parts"]] == [part.text for part in TEXT.parts]
        for item, number in (("i2", "0"), ("i2", "3"), ("i2", "-1"), ("i2", "x"), ("i1", "1")):
            assert (await version(member, item, number)).status_code == 404
