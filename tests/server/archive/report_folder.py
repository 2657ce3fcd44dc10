"""A committee with a report folder, and the other system that takes entries from it."""

import json
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from server.archive.report_folder.job import ReportFolderWriter
from server.base.keys import Keyring
from server.documents.reports.bundle import build_signed_report, pack_report
from server.federation.committee.inbox import store_report
from tests.support.installations import Pair
from tests.support.meeting import Meeting, convened

STARTS_AT = datetime(2026, 12, 31, 18, tzinfo=UTC)  # 1 January 2027 in Vietnam


class OtherSystem:
    """Moves every entry out of the folder, and fails if one comes twice."""

    def __init__(self, parent: Path) -> None:
        self.folder = parent / "reports"
        self.taken = parent / "taken"
        self.folder.mkdir()
        self.taken.mkdir()

    def take(self) -> list[dict[str, Any]]:
        """Returns the indexes of the new entries, in the order of their names."""
        indexes = []
        for entry in sorted(self.folder.glob("[!.]*")):
            target = self.taken / entry.name
            assert not target.exists(), f"{entry.name} appeared twice"
            entry.rename(target)
            indexes.append(json.loads((target / "index.json").read_bytes()))
        return indexes


async def receive_report(pair: Pair, session_id: str, **convening: Any) -> bytes:
    """Holds a session, gives its sealed report to the committee, and returns that file."""
    cell, committee = pair
    seal = Keyring.open(cell.config.keys_dir).seal
    meeting = Meeting(convened(seal=seal, starts_at=STARTS_AT, **convening), session_id)
    meeting.gather().open().roll_call().to_items().to_vote()
    meeting.voted(p01="approve", p02="approve", p03="approve").to_close()
    data = pack_report(build_signed_report(session_id, meeting.entries, seal), seal.public.spki)
    await store_report(committee.services, "installation1", data, datetime.now(UTC))
    return data


def writer_for(pair: Pair, folder: Path) -> ReportFolderWriter:
    """Returns the job of a worker that has just started."""
    services = pair[1].services
    config = replace(services.config, dossier_prefix="A80.07.NVTW")
    return ReportFolderWriter(replace(services, config=config), folder)
