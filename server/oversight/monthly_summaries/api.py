"""HTTP handlers for a Party body's monthly statistics, and for signing its monthly summary."""

from starlette.responses import Response

from server.accounts.access import audit_log
from server.accounts.access.queries import name_of
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.months import month_of, month_vi
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.issuing.models import Way
from server.documents.issuing.signing_methods import signed_upload, signing_key, signing_methods
from server.federation.committee import dossiers
from server.http.call import Call
from server.oversight.monthly_summaries import drafting, files, queries, views
from server.oversight.monthly_summaries.drafting import Draft, sign_draft
from server.oversight.monthly_summaries.figures import FIGURES, is_month
from server.oversight.monthly_summaries.models import (
    BodyMonth,
    DueSummaries,
    EarlierMonths,
    OwnBodies,
    PetitionTopic,
    PetitionTopics,
    ShownCells,
    SummaryDraft,
    SummaryEdit,
    SummarySignature,
    TopicChoice,
)
from server.oversight.monthly_summaries.queries import ReportedPetition
from server.oversight.monthly_summaries.topics import classify
from server.store.accounts.rulings import rules_on
from server.store.bodies.tree import tree_on


async def list_own_bodies(call: Call) -> OwnBodies:
    bodies = await call.services.database.read(views.own_bodies, call.account_id, call.actor.today)
    return OwnBodies(bodies=bodies)


async def list_due(call: Call) -> DueSummaries:
    due = await call.services.database.read(views.due_summaries, call.account_id, call.actor.today)
    return DueSummaries(due=due)


async def show_month(call: Call) -> BodyMonth:
    return await call.services.database.read(
        views.body_month, call.account_id, call.path["body_id"], _month(call), call.actor.today
    )


async def show_earlier(call: Call) -> EarlierMonths:
    return await call.services.database.read(
        views.earlier_months, call.path["body_id"], _month(call), call.actor.today
    )


async def show_cells(call: Call) -> ShownCells:
    """Lists the cells and sessions that make up one of a month's statistics."""
    if (figure := call.path["figure"]) not in FIGURES:
        raise NotFound
    cells = await call.services.database.read(
        views.cells_behind,
        call.account_id,
        call.path["body_id"],
        _month(call),
        call.actor.today,
        figure,
    )
    return ShownCells(cells=cells)


async def show_draft(call: Call) -> SummaryDraft:
    draft = await _draft(call)
    return SummaryDraft.from_row(
        draft.content,
        revision=draft.revision,
        unchanged=draft.is_unchanged,
        ways=await _ways(call),
    )


async def write_draft(call: Call[SummaryEdit]) -> SummaryDraft:
    draft = await _draft(call)
    body = call.body
    await call.services.database.write(drafting.save_text, draft, body.text, body.revision)
    return await show_draft(call)


async def read_draft(call: Call) -> Response:
    """Renders the draft monthly summary. Raises Conflict if its hash is not the one requested."""
    content = (await _draft(call, call.path["sha256"])).content
    form = call.path["form"]
    data = await in_thread_pool(files.render, content, form)
    await _log_reading(call, content.body_name, content.month)
    return files.file_response(
        content.body_name, content.month, content.version, form, data, "none"
    )


async def sign_here(call: Call[SummarySignature]) -> Done:
    """Signs a monthly summary with the officer's server-held key or a token on the server."""
    draft = await _draft(call, call.body.sha256)
    body = call.body
    await call.services.database.read(drafting.require_signable, draft)
    ways = await _ways(call)
    async with signing_key(call, ways, body.way, body.secret, draft.content.signer) as key:
        await sign_draft(call.services, call.actor, draft, key)
    return Done()


async def take_signed(call: Call) -> Done:
    """Accepts a monthly summary's PDF that the officer signed with an external program."""
    data = await signed_upload(call)
    draft = await _draft(call, call.path["sha256"])
    if not data.startswith(b"%PDF"):
        raise BadInput("sign_file")
    await call.services.database.read(drafting.require_signable, draft)
    await sign_draft(call.services, call.actor, draft, data)
    return Done()


async def read_summary(call: Call) -> Response:
    read = call.services.database.read
    form = call.path["form"]
    row = await read(queries.get, call.path["summary_id"])
    if row is None or row.body_id != call.path["body_id"]:
        raise NotFound
    data = await files.read_file(call.services, row.id, form)
    name = (await read(tree_on, call.actor.today)).bodies[row.body_id].name
    await _log_reading(call, name, row.month)
    return files.file_response(name, row.month, row.version, form, data, "all")


async def list_topics(call: Call) -> PetitionTopics:
    session_id = (await dossiers.access_dossier(call)).session_id
    petitions = await call.services.database.read(queries.petitions_of, session_id)
    return PetitionTopics(petitions=[_with_topic(row) for row in petitions])


async def choose_topic(call: Call[TopicChoice]) -> PetitionTopics:
    if call.body.petition not in {row.id for row in (await list_topics(call)).petitions}:
        raise NotFound
    await call.services.database.write(
        queries.choose_topic, call.path["session_id"], call.body.petition, call.body.topic
    )
    return await list_topics(call)


def _with_topic(row: ReportedPetition) -> PetitionTopic:
    topic, keywords = (row.topic, ()) if row.topic else classify(row.text)
    return PetitionTopic.from_row(row, topic=topic, keywords=keywords, chosen=bool(row.topic))


def _month(call: Call) -> str:
    month = call.path["month"]
    if not is_month(month) or month > month_of(call.actor.today):
        raise BadInput("period_unknown")
    return month


async def _draft(call: Call, shown: str | None = None) -> Draft:
    """Loads the draft monthly summary. Raises Conflict if its hash is no longer `shown`."""
    read = call.services.database.read
    month = _month(call)
    signer = await read(name_of, call.account_id)
    draft = await read(drafting.load_draft, call.path["body_id"], month, call.actor.today, signer)
    if shown is not None and shown != draft.content.sha256:
        raise Conflict("summary_changed")
    return draft


async def _ways(call: Call) -> list[Way]:
    rules = await call.services.database.read(rules_on, call.actor.today, call.path["body_id"])
    return signing_methods(call, rules)


async def _log_reading(call: Call, body_name: str, month: str) -> None:
    """Logs that an officer read a monthly summary, since it shows other officers' cells too."""
    about = say("monthly.read", name=body_name, month=month_vi(month))
    await audit_log.log_cross_session_access(call, "tabled", about)
