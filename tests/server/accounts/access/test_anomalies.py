"""Many dossiers in a short time, and reading at night."""

from datetime import datetime, timedelta

from server.accounts.access.anomalies import AccessEntry, AccessThresholds, find_unusual_access
from server.base.times import VIETNAM

LIMITS = AccessThresholds(many=3, minutes=60, night_from=23, night_to=5)
NOON = datetime(2027, 1, 5, 12, tzinfo=VIETNAM)


def look(minutes: float, session: str, who: str = "a", start: datetime = NOON) -> AccessEntry:
    return AccessEntry(start + timedelta(minutes=minutes), who, who.upper(), session)


def test_many_counts_different_dossiers_of_one_person_within_the_time() -> None:
    same = [look(minute, "s1") for minute in range(10)]
    assert find_unusual_access([*same, look(1, "s2"), look(2, "s3", "b")], LIMITS) == []
    assert find_unusual_access([look(0, "s1"), look(30, "s2"), look(60, "s3")], LIMITS) == []
    found = find_unusual_access([look(0, "s1"), look(30, "s2"), look(59, "s3")], LIMITS)
    assert [(one.kind, one.name, one.dossiers) for one in found] == [("many", "A", 3)]
    assert (found[0].first, found[0].last) == (NOON, NOON + timedelta(minutes=59))


def test_a_long_stretch_is_told_once_with_its_densest_time() -> None:
    looks = [look(10 * n, f"s{n}") for n in range(12)]
    (found,) = find_unusual_access(looks, LIMITS)
    assert (found.dossiers, len(found.sessions)) == (6, 12)
    assert found.last - found.first == timedelta(minutes=110)


def test_a_night_is_one_though_its_date_changes() -> None:
    late = NOON.replace(hour=22, minute=59)
    looks = [look(0, "s0", start=late), look(2, "s1", start=late), look(90, "s2", start=late)]
    (found,) = find_unusual_access([*looks, look(361, "s3", start=late)], LIMITS)
    assert (found.kind, found.dossiers, found.sessions) == ("night", 2, {"s1", "s2"})


def test_a_night_may_begin_after_midnight() -> None:
    limits = AccessThresholds(many=9, minutes=60, night_from=1, night_to=4)
    hours = [look(60 * hour, f"s{hour}", start=NOON.replace(hour=0)) for hour in range(24)]
    (found,) = find_unusual_access(hours, limits)
    assert found.sessions == {"s1", "s2", "s3"}
