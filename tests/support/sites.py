"""A session at three sites of five, four and three members."""

from server.session.law.context import ROOM, TrackFact
from tests.support.hall import people
from tests.support.meeting import Meeting, convened

MAIN = people(1, 5)
SCHOOL = people(6, 9)
STATION = people(10, 12)
DEVICES = ("main-device", "school-device", "station-device")


def with_devices(m: Meeting, *devices: str) -> Meeting:
    """Logs the recorder's report that exactly these room devices are connected."""
    tracks = [TrackFact(ROOM, "microphone", False, True, device) for device in devices]
    return m.wait(1).confirm(TrackFact("p01", "microphone", False, True), *tracks)


def with_sites_named(rules: dict | None = None) -> Meeting:
    """Returns the session at its roll call. Only chair and session secretary are connected."""
    m = Meeting(convened(official=12, rules=rules)).gather("p01", "p03")
    school = {"people": SCHOOL, "teller": "p06", "devices": ["school-device"]}
    m.give("p01", "name-site", name="Điểm trường bản", **school)
    station = {"people": STATION, "teller": "p10", "devices": ["station-device"]}
    m.give("p01", "name-site", name="Trạm kiểm lâm", **station)
    return with_devices(m.open().give("p01", "start-roll-call"), *DEVICES)


def at_three_sites() -> Meeting:
    """Returns the session at an open vote, with everybody checked in at their site."""
    m = with_sites_named().give("p03", "mark-all-in-room", people=MAIN + SCHOOL + STATION)
    return m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()


def called_without_school(rules: dict | None = None) -> Meeting:
    """Returns the session after a roll call at which the school had no link."""
    m = cut_school(with_sites_named(rules)).wait(60)
    m.give("p03", "mark-all-in-room", people=[*MAIN, *STATION, "p13"])
    return m.give("p01", "finish-roll-call")


def cut_school(m: Meeting) -> Meeting:
    return with_devices(m, "main-device", "station-device")


def raise_hands(m: Meeting, actor: str, voters: list[str], choice: str = "approve") -> Meeting:
    hands = [{"person": person, "choice": choice} for person in voters]
    return m.give(actor, "enter-hands", motion="m1", hands=hands)
