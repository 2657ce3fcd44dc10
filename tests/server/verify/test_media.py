"""The first answer is in doubt when the recording lacks sound or picture, and only then."""

from collections.abc import Collection
from dataclasses import replace
from datetime import timedelta

import pytest

from server.session.law.context import TrackFact
from server.session.record.media import MissingMedia, missing_media
from server.session.record.record import SessionRecord
from tests.server.verify.answering import ALL, CAMERA, FULL_LENGTH, MICROPHONE, YES, answers
from tests.support.meeting import Meeting, convened

MUTED = TrackFact("p01", "microphone", True, False)


def opened(law=5, **settings) -> Meeting:
    first = replace(convened(official=7, probationary=0, mode="online", **settings), law=law)
    return Meeting(first).gather().open()


def held(silent: Collection[str] = (), camera=True, **settings) -> Meeting:
    """Returns a full session in which every microphone is off in the `silent` parts."""
    m = opened(**settings)

    def begin(part):
        m.confirm(MUTED if part in silent else MICROPHONE, *([CAMERA] if camera else []))

    begin("roll_call")
    m.roll_call().wait(120).to_items()
    begin("discussion")
    m.item("i1").wait(FULL_LENGTH).give("p01", "finish-item", item="i1")
    begin("question")
    m.wait(120).item("i2").open_vote()
    begin("ballots")
    for person in ALL:
        m.wait(40).cast(person, YES)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1").wait(5)
    begin("result")
    m.wait(120)
    begin("closing")
    return m.to_close()


def on_media(m: Meeting) -> list[str]:
    return [point.key for point in answers(m).points if point.key.startswith("media.")]


WHOLE_VOTE = ("question", "ballots", "result")


@pytest.mark.parametrize(
    ("settings", "key", "missing", "headline"),
    [
        ({"silent": ["roll_call"]}, "roll_call", {"roll_call": True}, "Bản ghi thiếu tiếng"),
        ({"silent": WHOLE_VOTE}, "vote", {"votes": ("m1",)}, "Bản ghi thiếu tiếng"),
        ({"silent": ["discussion"]}, "discussion", {"discussion": True}, "Bản ghi thiếu tiếng"),
        ({"camera": False}, "picture", {"picture": True}, "Bản ghi không có hình"),
    ],
)
def test_each_lack_is_a_doubt_and_under_law_4_only_a_point(settings, key, missing, headline):
    m = held(**settings)
    lawful = answers(m).lawful
    assert (lawful.tone, lawful.headline, on_media(m)) == ("doubt", headline, [f"media.{key}"])
    assert missing_media(SessionRecord(m.state)) == MissingMedia(**missing)
    earlier = held(**settings, law=4)
    assert (answers(earlier).lawful.tone, on_media(earlier)) == ("good", ["media.earlier_law"])


def assert_lacks_nothing(m: Meeting) -> None:
    assert on_media(m) == []
    assert missing_media(SessionRecord(m.state)) == MissingMedia()


@pytest.mark.parametrize(
    "silent", [(), ("ballots",), ("ballots", "result"), ("question", "ballots"), ("closing",)]
)
def test_silence_while_people_press_their_ballots_is_no_gap(silent):
    m = held(silent)
    assert_lacks_nothing(m)
    assert answers(m).lawful.tone == "good"


def discussing(**settings) -> Meeting:
    return opened(**settings).confirm(MICROPHONE, CAMERA).roll_call().to_items().item("i1")


def talk(m: Meeting, sound: int, silence: int) -> Meeting:
    return m.confirm(MICROPHONE).wait(sound).confirm(MUTED).wait(silence)


def finished(m: Meeting) -> Meeting:
    m.confirm(MICROPHONE).give("p01", "finish-item", item="i1").item("i2")
    return m.voted(**dict.fromkeys(ALL, YES)).to_close()


def test_pauses_between_speakers_are_no_gap():
    m = discussing()
    for _ in range(20):
        talk(m, sound=10, silence=30)
    assert_lacks_nothing(finished(m))


@pytest.mark.parametrize(
    ("silence", "percent", "is_lacking"), [(590, 50, False), (620, 50, True), (620, 60, False)]
)
def test_share_of_silence_follows_the_rule(silence, percent, is_lacking):
    m = discussing(rules={"recording.silent_percent": percent})
    finished(talk(m, sound=600, silence=silence))
    assert on_media(m) == ["media.discussion"] * is_lacking
    assert missing_media(SessionRecord(m.state)).discussion is is_lacking


@pytest.mark.parametrize(
    "interruption",
    [
        lambda m: m.give("p01", "recess").wait(3600).give("p01", "resume"),
        lambda m: m.server_down(3600).alive(*ALL),
        lambda m: m.give("p04", "ask-floor").wait(5 * 3600).give("p04", "withdraw-floor"),
    ],
    ids=["recess", "outage", "left open"],
)
def test_time_without_work_is_no_discussion(interruption):
    assert_lacks_nothing(finished(interruption(talk(discussing(), sound=600, silence=0))))


def adjourn(m: Meeting) -> Meeting:
    return m.give("p01", "adjourn", reason="Mất điện", until=m.now + timedelta(days=1))


def abandon(m: Meeting) -> Meeting:
    return m.give("p01", "abandon", reason="Mất điện")


@pytest.mark.parametrize("end", [adjourn, abandon])
def test_unfinished_item_lasts_until_the_sitting_ends(end):
    m = end(talk(discussing(), sound=35, silence=91))
    assert on_media(m) == ["media.discussion"]
    assert missing_media(SessionRecord(m.state)).discussion


@pytest.mark.parametrize("end", [adjourn, abandon])
def test_unfinished_item_ends_when_the_chair_loses_the_link(end):
    m = talk(discussing(), sound=600, silence=0).drop("p01").wait(1200).connect("p01")
    assert_lacks_nothing(end(m))


def test_stopped_recorder_records_no_sound():
    m = discussing().wait(60).recorder_stops().wait(600).recorder_returns()
    assert on_media(finished(m)) == ["media.discussion"]
    assert missing_media(SessionRecord(m.state)).discussion


def test_voided_vote_needs_no_sound():
    m = talk(discussing(), sound=900, silence=120).give("p01", "finish-item", item="i1")
    m.item("i2").open_vote().give("p01", "void-vote", motion="m1", reason="Chưa nêu nội dung")
    m.wait(120).confirm(MICROPHONE).give("p01", "abandon", reason="Hết giờ")
    assert_lacks_nothing(m)


def test_session_in_one_room_needs_no_recording():
    m = Meeting(convened(mode="in_room")).gather().open().roll_call().to_items().to_vote()
    assert m.view("p01").recorder.silent_step is None
    assert_lacks_nothing(m.give("p01", "abandon", reason="Hết giờ"))


def test_chair_is_told_of_a_silent_step_until_it_has_sound():
    def silent_step():
        return m.view("p01").recorder.silent_step

    m = opened().confirm(MUTED, CAMERA).give("p01", "start-roll-call")
    assert silent_step() == "roll_call"
    talk(m, sound=5, silence=300)
    assert silent_step() is None
    for person in ALL:
        m.check_in(person)
    m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()
    assert silent_step() == "vote"
    for person in ALL:
        m.cast(person, YES)
    m.give("p01", "close-vote", motion="m1")
    assert silent_step() == "vote"
    talk(m, sound=5, silence=300)
    assert silent_step() is None
    assert_lacks_nothing(m.give("p01", "announce", motion="m1").to_close())


def test_chair_is_told_until_the_session_has_had_a_picture():
    def lacks_picture():
        return m.view("p01").recorder.lacks_picture

    m = opened().confirm(MICROPHONE).roll_call().to_items().item("i1")
    assert lacks_picture()
    m.confirm(MICROPHONE, CAMERA)
    assert not lacks_picture()
    m.wait(60).confirm(MICROPHONE)
    assert not lacks_picture()
