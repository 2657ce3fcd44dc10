"""The dates in a dossier's table of contents."""

from datetime import datetime

from server.archive.deposit_forms import describe_dossier
from server.documents.reports.bundle import build_signed_report
from tests.support.meeting import meeting
from voting.signing import PrivateKey


def test_minutes_are_dated_by_the_end_of_the_work_and_not_of_the_room() -> None:
    m = meeting().gather().open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve", p04="approve")
    m.wait((datetime.fromisoformat("2026-12-03T23:34+07:00") - m.now).total_seconds())
    m.to_agreement().wait(30 * 60).give("p01", "close")
    package = build_signed_report(m.session_id, m.entries, PrivateKey.generate())
    minutes, report = describe_dossier(package, "2026.01", "Vĩnh viễn")["documents"]
    assert (minutes["date"], report["date"]) == ("2026-12-03", "2026-12-04")
