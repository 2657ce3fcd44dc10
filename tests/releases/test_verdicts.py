"""Tests that a session recorded by an earlier release keeps its verdict in later ones."""

import json
import lzma
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from server.base import texts
from server.base.confined import runner
from server.documents.issuing.drafting import VersionInput, draft_document
from server.documents.issuing.kinds import fold_history, signers_of
from server.documents.reports.bundle import LOG, report_contents, unpack_report
from server.session.law.commands import LAWS
from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from server.session.law.replay import replay_findings
from server.session.log import events
from server.session.log.received import parse_log_entries
from tests.releases.digests import digests_of
from tests.releases.sessions import RELEASES, current_levels, recorded_levels
from tests.releases.wording import recorded_sentences, sentences_of
from tests.support import forked_decoders
from tests.support.evidence import lines
from tests.support.meeting import Meeting, convened

HERE = Path(__file__).parent
LAW, WORDING = events.LAW, events.WORDING
NEW = "(mới)"
each_release = pytest.mark.parametrize("release", RELEASES, ids=lambda folder: folder.name)


@pytest.fixture(autouse=True)
def fast_children(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(runner, "_start", forked_decoders.start)


@pytest.mark.slow
@each_release
def test_sessions_from_earlier_releases_keep_their_check_results(release: Path) -> None:
    assert current_levels(release) == recorded_levels(release)


@each_release
def test_reports_from_earlier_releases_are_regenerated_identically(release: Path) -> None:
    sealed = unpack_report((release / "report.zip").read_bytes()).files
    entries = parse_log_entries(sealed[LOG])
    with texts.in_wording(entries[0].logged().event.accepted_wordings[-1]):
        _, written = report_contents(entries[0].session, entries)
    for name in ("minutes.html", "report.html"):
        assert written[name].decode() == sealed[name].decode()


def test_documents_in_wording_3_keep_the_bytes_of_release_0_4_0() -> None:
    log = lzma.decompress((HERE / "wording/3-log.jsonl.xz").read_bytes())
    assert digests_of(log) == json.loads((HERE / "wording/3-digests.json").read_text())


@pytest.mark.parametrize("version", range(WORDING + 1))
def test_document_sentences_change_only_with_new_wording_version(version: int) -> None:
    """To change one, raise WORDING and keep its old text in `[table.wordingN]`."""
    recorded = recorded_sentences(version)
    current = sentences_of(version)
    assert {code: current.get(code) for code in recorded} == recorded
    if version == WORDING:
        assert current.keys() == recorded.keys(), "record new sentences with wording.py"


def test_release_0_2_0_convening_event_round_trips_unchanged() -> None:
    log = unpack_report((HERE / "0.2.0/report.zip").read_bytes()).files[LOG]
    first = parse_log_entries(log)[0]
    assert events.to_data(first.logged().event) == json.loads(first.body)["data"]


@pytest.fixture
def later_release(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Simulates a later release with reworded texts and a rule that items need a conclusion."""
    for code, text in sentences_of(WORDING).items():
        table, _, key = code.rpartition(".")
        monkeypatch.setitem(texts.catalogue(), f"{table}.wording{WORDING}.{key}", text)
        monkeypatch.setitem(texts.catalogue(), code, f"{text} {NEW}")
    monkeypatch.setitem(texts.catalogue(), "session.refused.no_conclusion.reason", "Thiếu.")
    monkeypatch.setattr(events, "LAW", LAW + 1)
    monkeypatch.setattr(events, "WORDING", WORDING + 1)
    finish_item = LAWS["finish-item"]

    def stricter(context: CommandContext) -> list[events.Event]:
        if context.state.convened.under_law(LAW + 1) and not context.body.conclusion:
            raise Unlawful("no_conclusion")
        return finish_item.decide(context)

    monkeypatch.setitem(LAWS, "finish-item", replace(finish_item, decide=stricter))
    texts._superseded.cache_clear()
    yield
    texts._superseded.cache_clear()


def at_first_item(law: int, wording: int) -> Meeting:
    m = Meeting(replace(convened(), law=law, wording=wording))
    return m.gather().open().roll_call().to_items().item("i1")


def levels_of_replay(m: Meeting) -> list[str]:
    return [finding.level for finding in replay_findings(lines(m.entries))]


@pytest.mark.slow(slice=16)
@each_release
@pytest.mark.usefixtures("later_release")
def test_stricter_later_release_keeps_old_sessions_verdicts(release: Path) -> None:
    log = parse_log_entries(unpack_report((release / "report.zip").read_bytes()).files[LOG])
    finished = [entry.logged().event for entry in log if entry.type == events.ItemFinished.TYPE]
    assert not all(event.conclusion for event in finished), "the stricter law would refuse nothing"
    assert current_levels(release) == recorded_levels(release)


@pytest.mark.usefixtures("later_release")
def test_new_rule_applies_only_to_sessions_of_new_law_version() -> None:
    earlier = at_first_item(LAW, WORDING).give("p01", "finish-item", item="i1")
    assert levels_of_replay(earlier) == ["ok"]
    later = at_first_item(LAW + 1, WORDING + 1)
    with pytest.raises(Unlawful, match="no_conclusion"):
        later.give("p01", "finish-item", item="i1")
    later.append([earlier.entries[-1].logged().event], "p01", "command-forged")
    assert levels_of_replay(later) == ["broken"]


@pytest.mark.usefixtures("later_release")
def test_forgery_under_earlier_law_version_is_still_detected() -> None:
    m = at_first_item(LAW, WORDING)
    m.append([events.RecessBegun()], "p04", "command-forged")  # who does not preside
    assert levels_of_replay(m) == ["broken"]


@pytest.mark.parametrize("wording", [WORDING, WORDING + 1])
@pytest.mark.usefixtures("later_release")
def test_documents_use_wording_version_fixed_at_convening(wording: int) -> None:
    m = at_first_item(LAW, wording).give("p01", "finish-item", item="i1").item("i2")
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    history, (_, files) = fold_history(m.entries), report_contents("s1", m.entries)
    draft = VersionInput("tally", 1, None, m.now, signers_of(history, "tally", ()), {}, "")
    assert (NEW in repr(draft_document(history, draft))) == (wording > WORDING)
    for name in ("minutes-read.txt", "minutes.html", "report.html"):
        assert (NEW in files[name].decode()) == (wording > WORDING), name
    assert levels_of_replay(m) == ["ok"]
