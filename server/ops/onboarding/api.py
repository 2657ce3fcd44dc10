"""Handlers for importing an organisation's list, and for inviting its people."""

from pydantic import TypeAdapter, ValidationError
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.formparsers import MultiPartException
from starlette.requests import Request
from starlette.responses import Response

from server.accounts.messages.queries import invitations
from server.accounts.people.lists.offices import OfficeAnswer
from server.base.errors import BadInput, Conflict, NotFound
from server.base.texts import say
from server.base.threads import in_long_task_pool, in_thread_pool
from server.base.user_text import one_line, shorten
from server.http.call import Call
from server.http.files import file_stem
from server.ops.onboarding import cards, inviting, models, sheets, stored_lists
from server.ops.onboarding.queries import list_imports
from server.oversight.desk.sheets import SHEET_FORMATS
from server.store.accounts import accounts
from server.store.blobs import translate_os_errors
from server.store.bodies.tree import tree_on
from server.store.database import Connection

_OFFICES = TypeAdapter(dict[str, OfficeAnswer])


async def show_list(call: Call) -> models.LatestList:
    row = await call.services.database.read(list_imports.find, **_own_list(call))
    return models.LatestList(latest=models.ListImport.from_row(row) if row else None)


async def upload_list(call: Call) -> models.LatestList:
    """Stores an uploaded member list for the worker to check. Nothing is imported yet.

    The form has the `file`, and optionally the default `kind` of membership, the `cell` of a list
    that names none, and `offices`: a JSON object that maps each of `unclear_offices` to
    `secretary`, `deputy` or `none`.
    """
    assert isinstance(call.request, Request)
    try:
        with translate_os_errors():
            async with call.request.form(max_files=1, max_fields=3) as form:
                file = form.get("file")
                kind = form.get("kind", "")
                if not isinstance(file, UploadFile) or kind not in ("", *stored_lists.KINDS):
                    raise BadInput("file_missing")
                name = shorten(one_line(file.filename or ""), 120)
                data = await file.read()
                offices = _OFFICES.validate_json(str(form.get("offices") or "{}"))
                cell_name = one_line(str(form.get("cell") or "")[:300])
    except MultiPartException, HTTPException, ValidationError:
        raise BadInput("bad_upload") from None
    if cell_id := call.path.get("cell_id"):
        own_name = await call.services.database.read(accounts.cell_name, cell_id)
        cell_name = own_name or ""
    list_id = call.services.new_id()
    sealed = await in_thread_pool(call.services.keys.encrypt, data, f"list/{list_id}")
    values = {
        "id": list_id,
        "file_name": name,
        "kind": kind,
        "cell_name": cell_name,
        "offices": offices,
        "file": sealed,
        "state": "checking",
    }

    def create(conn: Connection) -> None:
        if not list_imports.remove(conn, call.account_id):
            raise Conflict("list_importing")
        list_imports.create(conn, {**values, **_own_list(call), "changed_at": call.now})

    await call.services.database.write(create)
    return await show_list(call)


async def confirm_list(call: Call[models.ListConfirmation]) -> models.LatestList:
    """Queues a checked member list for import. A repeated request changes nothing."""

    def confirm(conn: Connection) -> None:
        row = list_imports.find(conn, **_own_list(call), id=call.body.id)
        if row is None or row.summary is None or row.summary["errors"]:
            raise Conflict("list_unchecked")
        if row.state == "checked":
            call.actor.audit(conn, "list.confirm")
        list_imports.advance(
            conn, row.id, "checked", {"state": "importing", "changed_at": call.now}
        )

    await call.services.database.write(confirm)
    return await show_list(call)


async def download_findings(call: Call) -> Response:
    read = call.services.database.read
    row = await read(list_imports.find, **_own_list(call))
    if row is None or (sealed := await read(list_imports.content, row.id, "findings")) is None:
        raise NotFound
    data = await in_thread_pool(stored_lists.findings_of, call.services.keys, row.id, sealed)
    return _download(say("list.findings_name"), "csv", data)


async def download_template(_call: Call) -> Response:
    return _download(say("list.template_name"), "xlsx", await in_thread_pool(sheets.template))


async def show_invitations(call: Call) -> models.InvitationProgress:
    read = call.services.database.read
    config = call.services.config
    return await read(inviting.progress, config, call.actor, call.path["body_id"])


async def invite(call: Call[models.InvitationsBody]) -> models.InvitationsMade:
    services = call.services
    body_id = call.path["body_id"]
    return await services.database.write(
        inviting.invite, services.config, services.keys, call.actor, body_id, call.body
    )


async def download_absent(call: Call) -> Response:
    """Returns a CSV of the people in and below a Party body who have not set up their account."""
    read = call.services.database.read
    actor = call.actor
    body_id = call.path["body_id"]
    tree = await read(tree_on, actor.today)
    people = await read(invitations.not_in_yet, tree.subtree([body_id]), actor.today, call.now)
    data = await in_long_task_pool(sheets.pending_invitees_sheet, people, tree)
    return _download(say("invitations.absent_name", body=tree.bodies[body_id].name), "csv", data)


async def download_cards(call: Call) -> Response:
    data = await cards.latest_cards(call.services, call.actor)
    await call.services.database.write(call.actor.audit, "invite.cards")
    return _download(say("invitations.cards_name"), "pdf", data)


def _own_list(call: Call) -> dict[str, str]:
    """Identifies the caller's list: as the leader of the path's cell, else as an administrator."""
    return {"account_id": call.account_id, "cell_id": call.path.get("cell_id", "")}


def _download(title: str, form: str, data: bytes) -> Response:
    disposition = f'attachment; filename="{file_stem(title)}.{form}"'
    headers = {"Content-Disposition": disposition, "Cache-Control": "no-store"}
    media_type = SHEET_FORMATS[form][0] if form in SHEET_FORMATS else "application/pdf"
    return Response(data, headers=headers, media_type=media_type)
