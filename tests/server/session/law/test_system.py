"""Entries that the application logs by itself."""

from dataclasses import replace

import pytest

from server.session.law.system import system_events
from server.session.log import events
from tests.server.session.law.scripted import after, outcome, result_of

SEALED = events.ReportSealed("a" * 64, (), "key", "signature")
TRANSCRIPT = events.TranscriptMade("b" * 64, 1, "model")
FINISHED = events.RecordingFinished("c" * 64, 1, 1, 1)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("convened, at 17:29:59, connect p04", "nothing"),
        ("convened, at 17:30, connect p04", "waiting-opened connected"),
        ("convened, at 17:30, connect p04, at 17:29, drop p04", "disconnected"),
        ("convened, connect p99", "nothing"),
        ("waiting, connect p05", "connected"),
        ("waiting, remove p05, connect p05", "nothing"),
        ("waiting, abandon, connect p05", "nothing"),
    ],
)
def test_connections_are_logged_from_the_waiting_room_until_the_end(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("earlier", "event", "expected"),
    [
        ([], SEALED, "report-sealed"),
        ([SEALED], SEALED, "nothing"),
        ([SEALED], replace(SEALED, sha256="d" * 64), "report-sealed"),
        ([], TRANSCRIPT, "not_for_others_to_note"),
        ([SEALED], TRANSCRIPT, "transcript-made"),
        ([SEALED, TRANSCRIPT], TRANSCRIPT, "nothing"),
        ([], FINISHED, "recording-finished"),
        ([FINISHED], FINISHED, "nothing"),
        ([], events.AgendaApproved(), "not_for_others_to_note"),
    ],
)
def test_other_processes_log_only_their_own_results_and_each_once(earlier, event, expected):
    m = after("opened, abandon")
    m.append(earlier, events.SYSTEM)
    assert result_of(system_events, m.state, event, m.now) == expected


def countersignature(m, seq):
    return events.HeadWitnessed(seq, m.entries[seq - 1].hash, "", "key", "signature")


def test_countersignature_must_be_of_this_log():
    m = after("opened")
    own = countersignature(m, 2)
    assert system_events(m.state, own, m.now) == [own]
    assert result_of(system_events, m.state, replace(own, seq=3), m.now) == "witness_of_another_log"


@pytest.mark.parametrize(
    ("before", "since", "seq", "expected"),
    [
        ("opened", "start-roll-call, later 29", 3, "nothing"),
        ("opened", "later 30", 3, "head-witnessed"),
        ("opened", "abandon", 3, "head-witnessed"),
        ("opened", "abandon", 2, "nothing"),
        ("opened", "abandon, later 30", 3, "head-witnessed"),
        ("opened, abandon", "later 1", 3, "nothing"),
        ("opened, abandon", "later 30", 3, "nothing"),
    ],
)
def test_countersignature_is_logged_every_half_minute_and_once_after_the_end(
    before, since, seq, expected
):
    m = after(before)
    m.append([countersignature(m, 2)], events.SYSTEM)
    m.play(since)
    assert result_of(system_events, m.state, countersignature(m, seq), m.now) == expected
