"""HTTP handlers for a session's issued documents at the cell.

Leaders, the chair and the session secretary write and read all of them; the other
members read what was signed for them. Somebody who has transferred away reads and signs
only what waits for their signature.
"""

from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.threads import in_thread_pool
from server.documents.issuing import batch, files, listing, passing, signing, writing
from server.documents.issuing.drafting import draft_document
from server.documents.issuing.kinds import FOR_MEMBERS, kind_of
from server.documents.issuing.models import (
    IssueBody,
    IssuedDocuments,
    PassBody,
    SignAllBody,
    SignBody,
    SignedAll,
    Way,
    WritingBody,
)
from server.documents.issuing.reminders import send_reminders
from server.documents.issuing.session_documents import (
    DocumentVersion,
    SessionDocuments,
    load_session_documents,
)
from server.documents.issuing.signing_methods import signed_upload, signing_key, signing_methods
from server.documents.render.html import render_html
from server.documents.signatures.messages import Signer
from server.http.authorise import leads
from server.http.call import Call
from server.store.accounts.rulings import rules_of_session


async def list_issued(call: Call) -> IssuedDocuments:
    return await _document_listing(call, await _load_folder(call))


async def write_draft(call: Call[WritingBody]) -> IssuedDocuments:
    await writing.save_draft(
        call.services, await _require_writer(call), call.path["name"], call.body
    )
    return await list_issued(call)


async def show_draft(call: Call) -> Response:
    """Returns an HTML preview of the document's current draft."""
    folder = await _require_writer(call)
    issue = writing.next_version_input(folder, call.path["name"], call.now)
    page = render_html(await in_thread_pool(draft_document, folder.history, issue))
    return files.issued_file_response(f"{issue.name}.html", page)


async def fix_version(call: Call[IssueBody]) -> IssuedDocuments:
    folder = await _require_writer(call)
    await writing.freeze_version(call.services, call.actor, folder, call.path["name"], call.body)
    return await _remind_and_list(call)


async def read_issued(call: Call) -> Response:
    folder = await _load_folder(call)
    form = call.path["form"]
    version = _readable_version(call, folder)
    data = await files.read_version_file(call.services, folder.history, version, form)
    if not _is_open_to_members(version):
        await audit_log.log_access_once(
            call, "read", about=f"{kind_of(version.record.name)}.{form}"
        )
    return files.issued_file_response(files.version_file_name(version.record, form), data)


async def sign_here(call: Call[SignBody]) -> IssuedDocuments:
    """Signs a document with the caller's server-held key or a USB token on the server."""
    folder, version, signer = await _require_signing_turn(call)
    if call.body.sha256 != version.record.sha256:
        raise Conflict("issue_changed")
    ways = await _signing_methods(call)
    async with signing_key(call, ways, call.body.way, call.body.secret, signer.name) as key:
        await signing.sign_version(call.services, call.actor, folder, version, key)
    return await _remind_and_list(call)


async def sign_all(call: Call[SignAllBody]) -> SignedAll:
    """Signs several documents at once, or none if any has changed since it was shown."""
    folder = await _load_folder(call)
    shown_documents = call.body.documents
    person = folder.person(call.principal.account_id)
    session_id = call.path["session_id"]
    if len({document.name for document in shown_documents}) < len(shown_documents):
        raise BadInput("sign_twice")
    signers = [
        await in_thread_pool(batch.require_as_shown, folder, document, person, call.now)
        for document in shown_documents
    ]
    ways = await _signing_methods(call)
    async with signing_key(call, ways, call.body.way, call.body.secret, signers[0].name) as key:
        signed, failure = await batch.sign_in_turn(
            call.services, call.actor, session_id, shown_documents, key
        )
    return SignedAll(signed=signed, failure=failure, listing=await _remind_and_list(call))


async def take_signed(call: Call) -> IssuedDocuments:
    """Accepts an uploaded PDF that the caller signed with their own software."""
    data = await signed_upload(call)
    folder, version, _ = await _require_signing_turn(call)
    if not data.startswith(b"%PDF"):
        raise BadInput("sign_file")
    await signing.sign_version(call.services, call.actor, folder, version, data)
    return await _remind_and_list(call)


async def pass_on(call: Call[PassBody]) -> IssuedDocuments:
    """Reassigns or waives the signature of a signer who has left or may no longer sign."""
    folder = await _load_folder(call)
    version = folder.version(call.path["name"], call.path["version"])
    await passing.pass_signature(call.services, call.actor, folder, version, call.body.person)
    return await _remind_and_list(call)


async def _load_folder(call: Call) -> SessionDocuments:
    """Loads the session's documents. Raises NotFound for a former member with none to sign."""
    folder = await load_session_documents(call.services, call.path["session_id"])
    if _is_former_member(call) and not folder.signable_by(folder.person(call.principal.account_id)):
        raise NotFound
    return folder


def _is_former_member(call: Call) -> bool:
    return call.principal.member_id is None


def _readable_versions(call: Call, folder: SessionDocuments, name: str) -> list[DocumentVersion]:
    versions = folder.versions.get(name, [])
    if _is_former_member(call):
        signable_names = folder.signable_by(folder.person(call.principal.account_id))
        return versions[-1:] if name in signable_names else []
    return versions if _may_write(call, folder) else list(filter(_is_open_to_members, versions))


def _readable_version(call: Call, folder: SessionDocuments) -> DocumentVersion:
    version = folder.version(call.path["name"], call.path["version"])
    if version not in _readable_versions(call, folder, call.path["name"]):
        raise NotFound
    return version


def _may_write(call: Call, folder: SessionDocuments) -> bool:
    state = folder.history.state
    person = folder.person(call.principal.account_id)
    in_office = (
        bool(person) and not _is_former_member(call) and person in (state.chair, state.secretary)
    )
    return in_office or leads(call.principal, state.convened.cell_id)


def _is_open_to_members(version: DocumentVersion) -> bool:
    return version.record.name in FOR_MEMBERS and version.record.next_signer is None


async def _require_writer(call: Call) -> SessionDocuments:
    folder = await _load_folder(call)
    if not _may_write(call, folder):
        raise Forbidden("issue_not_yours")
    if not folder.may_be_written(call.path["name"]):
        raise NotFound("report_not_ready" if folder.awaits_sealed_report else "not_found")
    return folder


async def _require_signing_turn(call: Call) -> tuple[SessionDocuments, DocumentVersion, Signer]:
    folder = await _load_folder(call)
    version = folder.version(call.path["name"], call.path["version"])
    if _is_former_member(call):
        _readable_version(call, folder)
    person = folder.person(call.principal.account_id)
    return folder, version, signing.require_turn(folder, version, person)


async def _signing_methods(call: Call) -> list[Way]:
    rules = await call.services.database.read(
        rules_of_session, call.path["session_id"], call.actor.today
    )
    return signing_methods(call, rules)


async def _remind_and_list(call: Call) -> IssuedDocuments:
    folder = await load_session_documents(call.services, call.path["session_id"])
    await send_reminders(call.services, folder)
    return await _document_listing(call, folder)


async def _document_listing(call: Call, folder: SessionDocuments) -> IssuedDocuments:
    may_write = _may_write(call, folder)
    reader = folder.person(call.principal.account_id)
    base_url = f"/api/sessions/{call.path['session_id']}"
    documents = []
    for name, versions in folder.versions.items():
        readable_versions = _readable_versions(call, folder, name)
        signer = reader if folder.may_sign(name, reader) else ""
        document = listing.document_listing(
            folder.history, name, readable_versions, base_url, signer
        )
        if versions and leads(call.principal, folder.history.state.convened.cell_id):
            impeded_signer = passing.impeded_signer(folder, versions[-1].record)
            document = document.model_copy(update={"impeded": impeded_signer})
        if may_write and folder.may_be_written(name):
            draft_fields = await _draft_fields(call, folder, name, reader)
            documents.append(document.model_copy(update=draft_fields))
        elif readable_versions:
            documents.append(document)
    session_fields = {
        "sealing": folder.awaits_sealed_report,
        "ways": await _signing_methods(call),
        "former": _is_former_member(call),
    }
    return listing.session_listing(folder.history, documents, call.now).model_copy(
        update=session_fields
    )


async def _draft_fields(
    call: Call, folder: SessionDocuments, name: str, reader: str
) -> dict[str, object]:
    """Returns the fields of a document's listing that only those who may write it receive."""
    revision = folder.drafts[name].revision if name in folder.drafts else 0
    signable_draft = await in_thread_pool(batch.signable_draft, folder, name, reader, call.now)
    draft_sha256 = ""
    if signable_draft:
        _, draft_sha256 = signable_draft
    return {
        "draft_sha256": draft_sha256,
        "places": writing.writing_places(folder, name),
        "passages": writing.correctable_passages(folder, name),
        "revision": revision,
    }
