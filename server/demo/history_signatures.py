"""Signs the documents of the demo's past sessions, in their signers' names."""

import asyncio
from dataclasses import replace
from datetime import timedelta

from server.documents.issuing.kinds import REQUIRED_DOCUMENTS
from server.documents.issuing.models import IssueBody
from server.documents.issuing.session_documents import load_session_documents
from server.documents.issuing.signing import sign_version
from server.documents.issuing.writing import freeze_version
from server.documents.signatures.authority import CertificateAuthority
from server.store.caller import Actor
from server.store.core import CoreServices

POLL_SECONDS = 1.0


async def sign_documents(services: CoreServices, session_id: str) -> None:
    """Waits for the worker to seal the report, then adds each signature that is missing."""
    folder = await load_session_documents(services, session_id)
    while folder.awaits_sealed_report:
        await asyncio.sleep(POLL_SECONDS)
        folder = await load_session_documents(services, session_id)
    ended_at = folder.course.state.ended_at
    assert ended_at is not None
    next_morning = replace(services, clock=lambda: ended_at + timedelta(hours=11))
    for name in REQUIRED_DOCUMENTS:
        while name in folder.versions and await _next_step(next_morning, session_id, name):
            pass


async def _next_step(services: CoreServices, session_id: str, name: str) -> bool:
    """Issues the document or adds one signature. False once it is complete."""
    folder = await load_session_documents(services, session_id)
    actor = Actor(None, services.clock(), services.new_id)
    if not folder.versions[name]:
        led = replace(folder, leaders=frozenset({folder.course.state.chair}))
        revision = folder.drafts[name].revision if name in folder.drafts else 0
        first = IssueBody(revision=revision, version=1, reason="")
        await freeze_version(services, actor, led, name, first)
        return True
    version = folder.versions[name][-1]
    if (signer := version.record.next_signer) is None:
        return False
    key = CertificateAuthority(services.keys).issue_personal_key(signer.name, actor.now)
    await sign_version(services, actor, folder, version, key)
    return True
