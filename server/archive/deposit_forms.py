"""The dossier code and the forms of guidance 06-HD/VPTW. Pure.

They follow a third party's scan that was not compared with the original, so each use says that they
are unconfirmed.
"""

from datetime import datetime
from typing import Any

from server.archive.metadata import retention_schedule
from server.archive.tables import DossierNumberRow
from server.base.texts import say
from server.base.times import date_vi, from_text, vietnam_day
from server.base.user_text import one_line
from server.documents.issuing.kinds import title_of
from server.documents.reports.bundle import KINDS, LOG, ReportPackage
from server.federation.committee.corrections import corrections_of
from server.session.log.received import iter_log_entries
from server.session.minutes.facts import fold_ended_entries
from server.verify.malformed import DATA_ERRORS
from voting.ruleset import RuleSet

GUIDANCE = "06-HD/VPTW"


def dossier_code(prefix: str, number: DossierNumberRow) -> str:
    """Returns a code of section V.2: the keeper's identifiers, the year and the serial number."""
    year_and_number = f"{number.year}.{number.number:02}"
    return f"{prefix}.{year_and_number}" if prefix else year_and_number


def dossier_title(title: str, cell_name: str, held_at: datetime) -> str:
    day = date_vi(held_at)
    return one_line(say("archive.deposit.dossier_title", title=title, cell=cell_name, day=day))


def dossier_retention(rules: RuleSet, starts_at: datetime) -> str:
    """Returns the period of the core record, without which the dossier cannot be verified."""
    terms = retention_schedule(rules, starts_at)
    return next(term.words for term in terms if term.kind == "record")


def describe_dossier(package: ReportPackage, code: str, retention: str) -> dict[str, Any]:
    """Describes a sealed report as annex 5 does, and its documents as annex 2 does."""
    manifest = package.manifest
    opened_at = from_text(manifest["opened_at"])
    documents = _table_of_contents(package)
    return {
        "form": GUIDANCE,
        "confirmed": False,
        "code": code,
        "title": dossier_title(manifest["title"], manifest["cell_name"], opened_at),
        "first_day": vietnam_day(opened_at).isoformat(),
        "last_day": max(document["date"] for document in documents) if documents else None,
        "pages": sum(document["pages"] for document in documents),
        "document_count": len(documents),
        "retention": retention,
        "documents": documents,
    }


def _table_of_contents(package: ReportPackage) -> list[dict[str, Any]]:
    manifest = package.manifest
    pages_by_file = {file["name"]: int(file.get("pages", 0)) for file in manifest["files"]}
    documents: list[dict[str, Any]] = []
    first_page = 1
    for kind in KINDS:
        file_name = f"{kind}.pdf"
        if file_name not in pages_by_file:
            continue
        documents.append(
            {
                "order": len(documents) + 1,
                "number": package.number(kind),
                "date": vietnam_day(_document_time(package, kind)).isoformat(),
                "title": f"{title_of(kind)}: {manifest['title']}",
                "author": manifest["cell_name"],
                "copy": say("archive.deposit.sealed_copy"),
                "secrecy": None,  # the text of a state secret never enters a report
                "first_page": first_page,
                "pages": pages_by_file[file_name],
                "file": file_name,
            }
        )
        first_page += pages_by_file[file_name]
    return documents


def _document_time(package: ReportPackage, kind: str) -> datetime:
    if kind == "addendum" and (corrections := corrections_of(package)):
        return corrections[-1].at
    work_ended_at = _end_in_minutes(package) if kind == "minutes" else None
    return work_ended_at or from_text(package.manifest["ended_at"])


def _end_in_minutes(package: ReportPackage) -> datetime | None:
    """Returns when the work ended, or None for an unreadable log and for older minutes.

    Before wording 4, the minutes give the closing of the room, as the manifest does.
    """
    try:
        entries = tuple(iter_log_entries(package.files[LOG]))
        ended = fold_ended_entries(package.manifest["session"], entries).ended
        return ended.record.ended_at if ended.record.state.convened.wording >= 4 else None
    except DATA_ERRORS:
        return None
