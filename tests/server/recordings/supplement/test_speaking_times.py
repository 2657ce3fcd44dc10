"""The times for which the log allows late speech."""

from datetime import UTC, datetime
from typing import Any

import pytest

from server.verify.chain import VerifiedEntry
from server.verify.recording.speaking_times import ENTRY_TYPES, recorded_times, speaking_times
from server.verify.recording.supplement import PieceRule
from voting.signing import PrivateKey, to_base64url

OPEN = float("inf")


def log_of(types: str, **data: Any) -> list[VerifiedEntry]:
    """Builds a log in which p01 opens and an entry about p04 follows each second."""
    data = {"person": "p04", "source": "microphone", "motion": "m1", "box": "b1"} | data
    return [
        VerifiedEntry(n, kind, datetime.fromtimestamp(n, UTC), "p01", "", "s1", data)
        for n, kind in enumerate(["opened", *types.split()])
    ]


@pytest.mark.parametrize(
    ("types", "member", "chair"),
    [
        ("floor-given disconnected connected floor-ended closed", [(1, 4)], [(0, 1), (4, 5)]),
        ("floor-given muted floor-ended floor-given", [(1, 2), (4, OPEN)], [(0, 1), (3, 4)]),
        ("muted floor-given abandoned", [(2, 3)], [(0, 2)]),
        ("floor-given removed", [(1, 2)], [(0, 1), (2, OPEN)]),
        ("floor-given recess-begun resumed", [(1, 2), (3, OPEN)], [(0, 1)]),
        ("chair-handed left checked-in", [(1, 2), (3, OPEN)], [(0, 1)]),
        ("chair-taken vote-opened slip-shown slip-hidden", [(1, 3), (4, OPEN)], [(0, 1)]),
        ("chair-taken vote-opened slip-shown", [(1, 3)], [(0, 1)]),
    ],
)
def test_speaking_times_of_floor_holder_and_chair_are_derived_from_log_events(
    types: str, member: list, chair: list
) -> None:
    times = speaking_times(log_of(types))
    seconds = {who: [(a / 1000, b / 1000) for a, b in spans] for who, spans in times.items()}
    assert seconds == {"p04": member, "p01": chair}
    assert speaking_times([entry for entry in log_of(types) if entry.type in ENTRY_TYPES]) == times


def test_muting_camera_does_not_end_speaking_turn() -> None:
    assert speaking_times(log_of("floor-given muted", source="camera"))["p04"] == [(1000, OPEN)]


def test_late_audio_sent_after_device_key_revocation_has_invalid_signature() -> None:
    key, types = PrivateKey.generate(), "device-certified floor-given device-key-revoked"
    rule = PieceRule(log_of(types, key_id=key.key_id, spki=to_base64url(key.public.spki)))
    statement = {"purpose": "late-speech", "session": "s1", "person": "p04", "device": key.key_id}
    statement |= {"from_ms": 2000, "to_ms": 2500}
    line = {"statement": statement, "signature": key.sign(statement)}
    assert rule.fault(line | {"time_ms": 2900}, []) is None
    assert rule.fault(line | {"time_ms": 3100}, []) == "late_signature"


def test_recorded_spans_ignore_clock_drift_but_not_packet_loss() -> None:
    track = {"participant": "p04.a", "track": "TR"}
    cut = track | {
        "type": "segment",
        "source": "microphone",
        "closed": "cut",
        "duration_ms": 10_000,
    }
    records = [cut | {"start_utc_ms": at} for at in (0, 10_900, 23_000, 34_500)]
    loss = track | {"type": "gap", "reason": "loss", "from_ms": 32_980, "to_ms": 35_100}
    assert recorded_times([*records, loss], "p04") == [
        (0, 20_900),
        (23_000, 33_000),
        (34_500, 44_500),
    ]
