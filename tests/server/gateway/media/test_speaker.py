"""Whose picture a room system displays."""

from server.gateway.media.speaker import DWELL, SpeakerChoice
from signaling.client.interface import Participant


def member(name, source="camera", muted=False):
    return Participant(name, f"{name}.1", "", ((f"{source}-{name}", source, muted),))


def test_picture_follows_a_lasting_speaker_but_not_a_cough():
    choice, shown = SpeakerChoice(), ""
    choice.participants = [member("a"), member("b")]
    for second, speaker in enumerate("aaaabaabbbb"):
        choice.note_levels([(name, float(name == speaker)) for name in "ab"] + [("hall", 2.0)])
        shown += choice.choose("", second * DWELL / 2)[1]
    assert shown[2:] == "aaaaaaabb"


def test_shared_screen_comes_before_the_floor_and_a_muted_camera_is_never_chosen():
    choice = SpeakerChoice()
    choice.participants = [member("a"), member("b")]
    assert choice.choose("a", 0) == ("camera-a", "a")
    choice.participants = [member("a"), member("b", "screen_share")]
    assert choice.choose("a", 0) == ("screen_share-b", "b")
    choice.participants = [member("a", muted=True)]
    assert choice.choose("a", 0) is None


def test_nobody_is_shown_in_place_of_a_speaker_without_camera():
    choice = SpeakerChoice()
    choice.participants = [member("caller", "microphone"), member("b")]
    assert choice.choose("caller", 0) is None
    assert choice.choose("in_hall", 0) == ("camera-b", "b")
