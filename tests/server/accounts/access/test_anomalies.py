"""Detection of unusual access: many dossiers in a short time, or reading at night."""

from datetime import datetime, timedelta

from server.accounts.access.anomalies import AccessEntry, AccessThresholds, find_unusual_access
from server.base.times import VIETNAM

LIMITS = AccessThresholds(many=3, minutes=60, night_from=23, night_to=5)
NOON = datetime(2027, 1, 5, 12, tzinfo=VIETNAM)


def look(minutes: float, session: str, who: str = "a", start: datetime = NOON) -> AccessEntry:
    return AccessEntry(start + timedelta(minutes=minutes), who, who.upper(), session)


def test_bulk_access_counts_distinct_dossiers_per_person_and_window() -> None:
    same = [look(minute, "s1") for minute in range(10)]
    assert find_unusual_access([*same, look(1, "s2"), look(2, "s3", "b")], LIMITS) == []
    assert find_unusual_access([look(0, "s1"), look(30, "s2"), look(60, "s3")], LIMITS) == []
    anomalies = find_unusual_access([look(0, "s1"), look(30, "s2"), look(59, "s3")], LIMITS)
    assert [(anomaly.kind, anomaly.name, anomaly.dossiers) for anomaly in anomalies] == [
        ("many", "A", 3)
    ]
    assert (anomalies[0].first, anomalies[0].last) == (NOON, NOON + timedelta(minutes=59))


def test_long_bulk_access_is_reported_once_with_peak_count() -> None:
    looks = [look(10 * n, f"s{n}") for n in range(12)]
    (anomaly,) = find_unusual_access(looks, LIMITS)
    assert (anomaly.dossiers, len(anomaly.sessions)) == (6, 12)
    assert anomaly.last - anomaly.first == timedelta(minutes=110)


def test_night_access_across_midnight_is_one_anomaly() -> None:
    late = NOON.replace(hour=22, minute=59)
    looks = [look(0, "s0", start=late), look(2, "s1", start=late), look(90, "s2", start=late)]
    (anomaly,) = find_unusual_access([*looks, look(361, "s3", start=late)], LIMITS)
    assert (anomaly.kind, anomaly.dossiers, anomaly.sessions) == ("night", 2, {"s1", "s2"})


def test_night_access_is_detected_when_night_window_starts_after_midnight() -> None:
    limits = AccessThresholds(many=9, minutes=60, night_from=1, night_to=4)
    hours = [look(60 * hour, f"s{hour}", start=NOON.replace(hour=0)) for hour in range(24)]
    (anomaly,) = find_unusual_access(hours, limits)
    assert anomaly.sessions == {"s1", "s2", "s3"}
