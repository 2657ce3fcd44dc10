"""HTTP handlers with which a member writes to the secretary, and the leaders answer."""

from server.accounts.messages.queue import enqueue_news
from server.base.errors import NotFound
from server.http.call import Call
from server.notebook.opinions import exchange, models, queries
from server.notebook.opinions.tables import CellOpinionRow
from server.store.accounts import accounts, people
from server.store.database import Connection
from server.store.federation import routing

LINK = {"link": "/y-kien"}


async def list_own(call: Call) -> models.OwnOpinions:
    return await call.services.database.read(_own_opinions, call)


def _own_opinions(conn: Connection, call: Call) -> models.OwnOpinions:
    rows = queries.at_cell(conn, call.path["cell_id"], member_id=call.member_id)
    committee = routing.committee_of_cell(conn, call.path["cell_id"], call.actor.today)
    return models.OwnOpinions(
        opinions=[models.Opinion.from_row(row) for row in rows],
        committee_page=f"{committee.url}/gop-y" if committee and committee.url else "",
    )


async def send(call: Call[models.OpinionBody]) -> models.OwnOpinions:
    cell_id = call.path["cell_id"]
    member_id = call.member_id

    def write(conn: Connection) -> models.OwnOpinions:
        people.lock_cell(conn, cell_id)
        row = CellOpinionRow(call.services.new_id(), member_id, call.body.text, call.now)
        exchange.submit(conn, row, queries.at_cell(conn, cell_id, member_id=member_id))
        return _own_opinions(conn, call)

    return await call.services.database.write(write)


async def list_received(call: Call) -> models.Opinions:
    return await call.services.database.read(_cell_opinions, call.path["cell_id"])


def _cell_opinions(conn: Connection, cell_id: str) -> models.Opinions:
    return models.Opinions(
        opinions=[models.Opinion.from_row(row) for row in queries.at_cell(conn, cell_id)]
    )


async def answer(call: Call[models.OpinionAnswerBody]) -> models.Opinions:
    cell_id = call.path["cell_id"]

    def write(conn: Connection) -> models.Opinions:
        opinions = queries.at_cell(conn, cell_id, id=call.path["opinion_id"])
        if not opinions:
            raise NotFound
        if exchange.record_answer(conn, call, opinions[0]):
            member = people.member_by_id(conn, opinions[0].member_id)
            if member and member.account_id and member.left_at is None:
                accounts.replace_notices(
                    conn, "opinion_answered", [member.account_id], LINK, call.now, push=False
                )
                enqueue_news(conn, "answer", [member.id], call.now, call.now)
        return _cell_opinions(conn, cell_id)

    return await call.services.database.write(write)
