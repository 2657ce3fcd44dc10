"""Renders a monthly summary, and stores and reads the files of a signed one."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from starlette.responses import Response

from server.base.errors import NotFound, Unavailable
from server.base.months import month_vi
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.user_text import one_line
from server.documents.issuing.files import TYPES, read_issued_blob
from server.documents.render.html import render_html
from server.documents.signatures.messages import SignatureExpectations, Signer
from server.http.files import Signatures, download_name
from server.oversight.desk.sheets import SHEET_FORMATS, Sheet, Value, as_workbook
from server.oversight.monthly_summaries.document import (
    session_note,
    signature_lines,
    summary_document,
    verdict_label,
)
from server.oversight.monthly_summaries.figures import (
    CountedSession,
    MonthCell,
    MonthCounts,
    MonthTrend,
    midnight,
)
from server.oversight.monthly_summaries.record import (
    SummaryContent,
    SummaryRecord,
    blob_name,
    id_of,
    sha256_of,
)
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
    settings = services.config.signing
    signers = (signer_of(content),)
    return SignatureExpectations(
        unsigned_size=size,
        signers=signers,
        now=now,
        trust_dir=settings.trust_dir,
        authorities=(authority,),
        revocation_cache=settings.revocation_cache,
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
    """Returns the `monthly_summary` column values derived from a signed record."""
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


def file_response(
    body_name: str, month: str, version: int, form: str, data: bytes, signatures: Signatures
) -> Response:
    title = say("monthly.file", name=body_name[:120], month=month, version=version)
    disposition = f'inline; filename="{download_name(title, form, signatures)}"'
    headers = {"Content-Disposition": disposition, "Cache-Control": "no-store"}
    return Response(data, headers=headers, media_type=STORED_TYPES[form])


def summary_sheets(content: SummaryContent) -> list[Sheet]:
    figures = content.figures
    text = content.text
    month = content.month
    bodies = [
        [content.body_name, text.number, *_counts(figures.counts)],
        *(
            [one_line(body.name), one_line(body.summary_number) or None, *_counts(body.counts)]
            for body in figures.bodies
        ),
    ]
    months = [MonthTrend.from_row(figures.counts, month=month), *figures.earlier]
    topics = figures.counts.petitions.items()
    about: list[Value] = [content.body_name, month_vi(month), text.number, content.version]
    about += [content.day, content.signer, text.assessment, text.proposals]
    return [
        _sheet("bodies", bodies, widths=[36, 16]),
        _sheet(
            "sessions", [row for cell in figures.cells for row in _rows(cell)], widths=[30, 30, 26]
        ),
        _sheet("months", [[month_vi(trend.month), *_trend(trend)] for trend in months], widths=[]),
        _sheet("topics", [[say(f"monthly.topic.{topic}"), n] for topic, n in topics], widths=[36]),
        _sheet("about", [about], widths=[36, 13, 16, 8, 13, 26, 80, 80]),
    ]


def _sheet(name: str, rows: list[list[Value]], widths: list[int]) -> Sheet:
    title, *head = say(f"monthly.sheet.{name}").split("|")
    return Sheet(title, [head, *rows], [*widths, *[14] * (len(head) - len(widths))])


def _trend(sums: MonthCounts | MonthTrend) -> list[Value]:
    cells = [sums.cells, sums.met] if sums.cells else [None, None]
    came = [sums.expected, sums.attended] if sums.expected else [None, None]
    score = round(sums.score_sum / sums.scored, 1) if sums.scored else None
    return [*cells, sums.bodies_missing, *came, score]


def _counts(row: MonthCounts) -> list[Value]:
    checks = [row.sound, row.unchecked, row.doubtful, row.bad, row.disputes, row.disputes_open]
    work = [row.tasks_due, row.tasks_done, sum(row.petitions.values()), row.petitions_open]
    return [
        *_trend(row),
        row.sessions if row.cells else None,
        *(value if row.sessions else None for value in checks),
        *(value if row.sessions > row.unmeasured else None for value in work),
    ]


def _rows(cell: MonthCell) -> Iterator[list[Value]]:
    head = [one_line(cell.body_name), one_line(cell.name), say(f"monthly.cell.{cell.progress}")]
    for row in cell.sessions:
        yield [*head, row.day, session_note(row), *(_figures(row) if row.is_reported else ())]
    if not cell.sessions:
        yield [*head]


def _figures(row: CountedSession) -> list[Value]:
    topics = "; ".join(say(f"monthly.topic.{topic}") for topic in row.petitions[:100])
    checked: list[Value] = [verdict_label(row), row.disputes]
    return [row.expected, row.attended, row.score, *checked, row.tasks_due, row.tasks_done, topics]
