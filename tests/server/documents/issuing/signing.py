"""Helpers to sign documents and to read the verdict on their signatures."""

from pyhanko.pdf_utils import generic

from server.oversight.desk.indexing import Indexer
from server.oversight.verdict.stored import check_and_store
from server.store.federation import peers
from server.store.federation.verdict_models import Verdict
from tests.server.documents.issuing.office import ISSUED, PASSWORD, Person, later
from tests.support.installations import SESSION, officers_board


async def passes(leader: Person, name: str, person: str):
    return await leader("POST", f"{ISSUED}/{name}/1/pass", json={"person": person})


async def shown_to(who: Person) -> list[dict[str, str]]:
    documents = (await who.documents()).values()
    mine = [doc for doc in documents if doc["versions"] and doc["versions"][0]["mine"]]
    return [{"name": doc["name"], "sha256": doc["versions"][0]["sha256"]} for doc in mine] + [
        {"name": doc["name"], "sha256": doc["draft_sha256"]}
        for doc in documents
        if doc["draft_sha256"]
    ]


async def signs(who: Person, shown: list[dict[str, str]], secret: str = PASSWORD):
    body = {"documents": shown, "way": "server", "secret": secret}
    return await who("POST", f"/api/sessions/{SESSION}/signatures", json=body)


def another_page(writer) -> None:
    page = writer.find_page_for_modification(0)[0].get_object()
    page["/Contents"] = writer.add_object(generic.StreamObject(stream_data=b"0 0 99 99 re f"))
    writer.update_container(page)


def code(answer) -> str:
    return answer.json()["code"]


async def headline(committee, days: int) -> tuple[Verdict, list[str]]:
    """Returns the verdict `days` from now, and the signature status of the officer's tasks."""
    services = later(committee, days=days)
    await Indexer(services).index()
    row = await services.database.read(peers.received, SESSION)
    board = await officers_board(services)
    tasks = [task.signatures for task in (*board.waiting, *board.unsigned)]
    return await check_and_store(services, row, "", "opened"), tasks


def sentences_at(verdict: Verdict, level: str) -> str:
    return " ".join(check["sentence"] for check in verdict.checks if check["level"] == level)
