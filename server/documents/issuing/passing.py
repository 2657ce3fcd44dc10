"""Reassigns or waives a signature whose signer has left the cell or may no longer sign.

The pages keep the names that the log gives. The document's record says who signs instead, and why.
"""

from dataclasses import asdict, replace

from server.base.errors import Conflict
from server.base.texts import say
from server.base.user_text import shorten
from server.documents.issuing.files import read_issued_blob
from server.documents.issuing.kinds import OFFICES, needs_cell_leader, signers_of
from server.documents.issuing.models import MAX_REASON, ImpededSigner, IssueBody
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import PassedSignature, Record, passing_findings
from server.documents.issuing.search_passages import index_issued
from server.documents.issuing.session_documents import DocumentVersion, SessionDocuments
from server.documents.issuing.signing import store_sealed_forms
from server.documents.issuing.writing import freeze_version
from server.documents.signatures.messages import Signer
from server.store.accounts import accounts
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.verify.catalogue import phrase


async def pass_signature(
    services: CoreServices,
    actor: Actor,
    folder: SessionDocuments,
    version: DocumentVersion,
    person: str,
) -> None:
    """Reassigns or waives the signature of a person who has left or may no longer sign.

    Raises Conflict for any other person, or if the version is not the newest.
    """
    record = version.record
    history = folder.history
    signer, reason = folder.impeded_signer(record) or (None, None)
    is_newest = version is folder.versions[record.name][-1]
    if not is_newest or signer is None or reason is None or signer.person != person:
        raise Conflict("issue_changed")
    if can_be_reissued(folder, record.name):
        reissue_reason = say(
            "signers.reissued", name=signer.name, reason=phrase(f"issuing.reason_{reason}")
        )
        if record.corrects:  # the new version still has to say why
            reissue_reason = shorten(f"{reissue_reason}. {record.reason}", MAX_REASON)
        revision = folder.drafts[record.name].revision
        body = IssueBody(revision=revision, version=record.version + 1, reason=reissue_reason)
        await freeze_version(services, actor, folder, record.name, body)
        return
    leader = await services.database.read(accounts.by_id, actor.required_account_id)
    leader_name = leader.name if leader else ""
    passed_at = actor.now.replace(microsecond=0)
    record = _with_signature_passed(
        folder, record, PassedSignature(signer=signer, reason=reason, by=leader_name, at=passed_at)
    )
    if version.row is None:
        await store_sealed_forms(services, history, version)
        pdf = await read_issued_blob(services, version.blobs["pdf"])
        await services.blobs.put(record.blob_name(), pdf)
    values = record.columns(issuing.OURS, record.signed_json(services.keys.seal))
    earlier_findings = version.row.findings if version.row else []
    values["findings"] = [*earlier_findings, asdict(passing_findings(record)[-1])]

    def save(conn: Connection) -> None:
        if not issuing.put(conn, version.row, values):
            raise Conflict("issue_changed")
        index_issued(conn, issuing.OURS, record.session, history, record.name)
        actor.audit(conn, "issued.pass", f"{record.title}: {history.state.convened.title}")

    await services.database.write(save)


def impeded_signer(folder: SessionDocuments, record: Record) -> ImpededSigner | None:
    """Describes the signer who cannot sign, if any, and what reassigning would do."""
    if (impediment := folder.impeded_signer(record)) is None:
        return None
    signer, reason = impediment
    if can_be_reissued(folder, record.name):
        new_signer_name = signers_of(folder.history, record.name, folder.able_leaders)[0].name
        outcome = say("signers.new_version", name=new_signer_name)
    elif signer.left:
        outcome = phrase("issuing.lapsed")
    elif person := substitute(folder):
        outcome = phrase("issuing.instead", name=folder.history.state.name(person))
    else:
        outcome = say("refused.sign_no_substitute")
    key = (
        "signers.can_sign" if folder.may_sign(record.name, signer.person) else "signers.cannot_sign"
    )
    sentence = say(key, name=signer.name, reason=phrase(f"issuing.reason_{reason}"))
    return ImpededSigner(person=signer.person, sentence=sentence, outcome=outcome)


def can_be_reissued(folder: SessionDocuments, name: str) -> bool:
    """Whether the document can be issued again with an available cell leader as its signer."""
    if not (needs_cell_leader(folder.history, name) and folder.may_be_written(name)):
        return False
    return bool(signers_of(folder.history, name, folder.able_leaders))


def substitute(folder: SessionDocuments) -> str | None:
    """Returns the replacement signer: the secretary, else a deputy, else another leader."""
    members = folder.history.state.members
    ranks = {title: rank for rank, title in enumerate(OFFICES)}
    leaders = (person for person in members if person in folder.able_leaders)
    return min(
        leaders, key=lambda person: ranks.get(members[person].line.title, len(ranks)), default=None
    )


def _with_signature_passed(
    folder: SessionDocuments, record: Record, passed_signature: PassedSignature
) -> Record:
    """Returns a document's metadata with a signer replaced, or dropped if the minute-taker."""
    former_signer = passed_signature.signer
    signers: list[Signer] = [signer for signer in record.signers if signer != former_signer]
    if not former_signer.left:
        if (person := substitute(folder)) is None:
            raise Conflict("sign_no_substitute")
        signers.append(
            replace(former_signer, person=person, name=folder.history.state.name(person))
        )
    return record.model_copy(
        update={"signers": tuple(signers), "passed": (*record.passed, passed_signature)}
    )
