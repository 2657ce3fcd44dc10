"""Steps of a browser test whose session is held in one room."""

from server.demo.headless import HeadlessMember
from tests.e2e.meeting import SECRETARY, SEN
from tests.e2e.screens import Screen


async def go(screen: Screen, path: str) -> None:
    await screen.page.goto(screen.person.url.rstrip("/") + path)


async def open_the_item(leader: HeadlessMember, sen: Screen) -> None:
    """Opens an in-room session, checks everybody in and starts the first agenda item."""
    people = {person["name"]: person["id"] for person in leader.view["people"]}
    await leader.command("open")
    await leader.command("name-secretary", person=people[SECRETARY])
    await leader.command("start-roll-call")
    await leader.command("mark-all-in-room", people=[p for n, p in people.items() if n != SEN])
    await leader.until(lambda view: bool(view["room_code"]), 60)
    await go(sen, f"/phien/{leader.view['id']}/phong?ma={leader.view['room_code']}")
    await sen.page.get_by_role("dialog").locator(".primary").click()
    await leader.until(lambda view: all(person["checked_in"] for person in view["people"]), 60)
    await leader.command("finish-roll-call")
    await leader.command("approve-agenda")
    await leader.command("start-item", item=leader.view["items"][0]["item"]["id"])
