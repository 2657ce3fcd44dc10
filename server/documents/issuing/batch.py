"""Signs several documents of a session with one key, each exactly as it was shown."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from server.base.errors import Conflict, Refused
from server.base.threads import in_thread_pool
from server.documents.issuing import signing, writing
from server.documents.issuing.drafting import draft_document
from server.documents.issuing.kinds import REQUIRED_DOCUMENTS, title_of
from server.documents.issuing.models import IssueBody, ShownDocument
from server.documents.issuing.record import sha256_of
from server.documents.issuing.session_documents import SessionDocuments, load_session_documents
from server.documents.render.html import render_html
from server.documents.signatures.messages import Pkcs11Token, Signer, SoftwareKey
from server.store.caller import Actor
from server.store.core import CoreServices
from voting.translatable import join


def _revision(folder: SessionDocuments, name: str) -> int:
    return folder.drafts[name].revision if name in folder.drafts else 0


def signable_draft(
    folder: SessionDocuments, name: str, person: str, now: datetime
) -> tuple[Signer, str] | None:
    """Returns the signer and a hash of the draft's HTML if `person` signs first, else None.

    Only for a required document that has no version yet. The revision is hashed too, so a draft
    that was changed and changed back counts as changed.
    """
    if name not in REQUIRED_DOCUMENTS or not folder.may_be_written(name) or folder.versions[name]:
        return None
    with suppress(Conflict):  # nobody could sign it
        issue = writing.next_version_input(folder, name, now)
        if issue.signers[0].person == person and folder.may_sign(name, person):
            page = render_html(draft_document(folder.history, issue))
            return issue.signers[0], sha256_of(b"%d\n%b" % (_revision(folder, name), page))
    return None


def require_as_shown(
    folder: SessionDocuments, shown: ShownDocument, person: str, now: datetime
) -> Signer:
    """Returns the signer. Raises Refused if the document changed or `person` is not next."""
    if draft := signable_draft(folder, shown.name, person, now):
        if draft[1] == shown.sha256:
            return draft[0]
    elif versions := folder.versions.get(shown.name):
        signer = signing.require_turn(folder, versions[-1], person)
        if versions[-1].record.sha256 == shown.sha256:
            return signer
    raise Conflict("issue_changed").with_message("sign_not_as_shown")


async def sign_in_turn(
    services: CoreServices,
    actor: Actor,
    session_id: str,
    documents: Sequence[ShownDocument],
    key: SoftwareKey | Pkcs11Token,
) -> tuple[list[str], str]:
    """Signs the documents in order. Returns the names signed, and why it stopped early.

    Each signature is stored on its own. Raises Refused if the first one fails.
    """
    signed: list[str] = []
    for shown in documents:
        try:
            await _sign(services, actor, session_id, shown, key)
        except Refused as refusal:
            if not signed:
                raise
            return signed, join((title_of(shown.name), refusal.message), ": ")
        signed.append(shown.name)
    return signed, ""


async def _sign(
    services: CoreServices,
    actor: Actor,
    session_id: str,
    shown: ShownDocument,
    key: SoftwareKey | Pkcs11Token,
) -> None:
    # Checked again, because the signatures before this one took seconds.
    folder = await load_session_documents(services, session_id)
    name = shown.name
    person = folder.person(actor.account_id)
    await in_thread_pool(require_as_shown, folder, shown, person, actor.now)
    if folder.versions[name]:
        version = folder.versions[name][-1]
    else:
        first = IssueBody(revision=_revision(folder, name), version=1, reason="")
        await writing.freeze_version(services, actor, folder, name, first)
        folder = await load_session_documents(services, session_id)
        version = folder.version(name, "1")
        signing.require_turn(folder, version, person)
    await signing.sign_version(services, actor, folder, version, key)
