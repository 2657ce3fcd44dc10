"""Renders a monthly summary, and stores and reads the files of a signed one."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from starlette.responses import Response

from server.base.errors import NotFound, Unavailable
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.issuing.files import TYPES, read_issued_blob
from server.documents.render.html import render_html
from server.documents.signatures.messages import SignatureExpectations, Signer
from server.http.download_names import file_stem
from server.oversight.desk.sheets import SHEET_FORMATS, as_workbook
from server.oversight.monthly_summaries.calendar import midnight
from server.oversight.monthly_summaries.document import signature_lines, summary_document
from server.oversight.monthly_summaries.record import (
    SummaryContent,
    SummaryRecord,
    blob_name,
    id_of,
    sha256_of,
)
from server.oversight.monthly_summaries.workbook import summary_sheets
from server.store.core import CoreServices
from server.store.federation.dispatch_models import Envelope
from server.verify.findings import Finding

RENDERED_TYPES = {**TYPES, "xlsx": SHEET_FORMATS["xlsx"][0]}
STORED_TYPES = {**RENDERED_TYPES, "json": "application/json"}


def render(content: SummaryContent, form: str) -> bytes:
    """Renders a monthly summary in a file format, or raises NotFound. The PDF is reproducible."""
    from server.documents.render.docx import render_docx  # few requests need these
    from server.documents.render.pdf import render_pdf

    match form:
        case "html":
            return render_html(summary_document(content))
        case "pdf":
            return render_pdf(summary_document(content), midnight(content.day))
        case "docx":
            return render_docx(summary_document(content), midnight(content.day))
        case "xlsx":
            return as_workbook(summary_sheets(content))
    raise NotFound


def signer_of(content: SummaryContent) -> Signer:
    return Signer("officer", content.signer, signature_lines(content)[-1])


def expectations(
    services: CoreServices, content: SummaryContent, size: int, authority: bytes, now: datetime
) -> SignatureExpectations:
    """Returns the criteria for validating a summary's signature. `size` is the unsigned length."""
    settings, signers = services.config.signing, (signer_of(content),)
    return SignatureExpectations(
        size, signers, now, settings.trust_dir, (authority,), settings.revocation_cache
    )


async def store_files(
    services: CoreServices, envelope: Envelope, content: SummaryContent, pdf: bytes
) -> None:
    """Stores a signed summary's files. HTML, DOCX and XLSX are always rendered locally."""
    files = {"json": envelope.model_dump_json().encode(), "pdf": pdf}
    for form in ("html", "docx", "xlsx"):
        files[form] = await in_thread_pool(render, content, form)
    for form, data in files.items():
        await services.blobs.put(blob_name(id_of(envelope), form), data)


def row_of(
    envelope: Envelope, record: SummaryRecord, findings: Sequence[Finding]
) -> dict[str, Any]:
    """The columns of `monthly_summary` that follow from the record."""
    content = record.content
    return {
        "id": id_of(envelope),
        **content.model_dump(include={"body_id", "month", "version", "signer"}),
        **content.text.model_dump(include={"number", "position"}),
        "signed_at": record.signed_at,
        "digest": content.digest,
        "counts": content.figures.counts.model_dump(),
        "cells": [cell.model_dump(mode="json") for cell in content.figures.cells],
        "findings": [asdict(finding) for finding in findings],
    }


async def read_file(services: CoreServices, summary_id: str, form: str) -> bytes:
    """Returns a signed summary's file. Raises Unavailable if lost, or if PDF or JSON changed."""
    if form not in STORED_TYPES:
        raise NotFound
    data = await read_issued_blob(services, blob_name(summary_id, form))
    if form in ("pdf", "json"):
        sealed = await read_issued_blob(services, blob_name(summary_id, "json"))
        try:
            envelope = Envelope.model_validate_json(sealed)
            record = await in_thread_pool(SummaryRecord.model_validate_json, envelope.body)
        except ValueError:
            raise Unavailable("issued_missing") from None
        if id_of(envelope) != summary_id or (
            form == "pdf" and sha256_of(data) != record.pdf_sha256
        ):
            raise Unavailable("issued_missing")
    return data


def file_response(body_name: str, month: str, version: int, form: str, data: bytes) -> Response:
    title = say("monthly.file", name=body_name[:120], month=month, version=version)
    disposition = f'inline; filename="{file_stem(title)}.{form}"'
    headers = {"Content-Disposition": disposition, "Cache-Control": "no-store"}
    return Response(data, headers=headers, media_type=STORED_TYPES[form])
