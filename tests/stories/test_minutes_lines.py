"""In the stories, each opinion in the minutes plays the turn in which it was spoken."""

from itertools import pairwise

import pytest

from recording.playback import PlaybackSpeech, Timeline
from server.recordings.minutes_lines import minutes_lines
from tests.stories.driver import play
from tests.stories.generator import QUICK_SAMPLE, story_of
from tests.stories.story import NEVER, Absence, Story


def epoch_ms(story: Story, second: int) -> int:
    return round(story.time(second).timestamp() * 1000)


def sits_in_hall(story: Story, person: str) -> bool:
    return story.members[person].in_hall if person in story.members else story.one_room


def causes_of_absence(story: Story, person: str, second: int) -> set[str]:
    """Returns why the person or the server was away in the item that is current at this second."""
    current_item = [item for at, item in story.items if at <= second][-1]
    finishes = [act.at for act in story.acts if act.name == "finish-item"]
    item_periods = [
        (first, min(at for at in (following, *finishes) if at > first))
        for (first, item), (following, _) in pairwise([*story.items, (NEVER, "")])
        if item == current_item
    ]
    absences = [away for away in story.absences if away.person == person]
    absences += [Absence(person, "outage", outage.start, outage.stop) for outage in story.outages]
    return {
        away.cause
        for away in absences
        for first, last in item_periods
        if away.start <= last and first <= away.end
    }


def spoken_notes(story: Story) -> dict[str, tuple[str, int, int]]:
    """Returns the speaker, and the first and last second, of each text noted during a turn."""
    notes = {}
    for turn, note in zip(story.acts, story.acts[1:], strict=False):
        if (turn.name, note.name) == ("give-floor", "note"):
            notes[note.body["text"]] = (turn.body["person"], turn.at, note.at)
    return notes


def timeline_of(story: Story, silent: str = "") -> Timeline:
    """Everybody but `silent` is heard from getting the floor until their words are noted."""
    speech = [PlaybackSpeech("p01.a", epoch_ms(story, 0), epoch_ms(story, 1), 0.5)]
    for person, first, last in spoken_notes(story).values():
        microphone = "room.a" if sits_in_hall(story, person) else f"{person}.a"
        if person != silent:
            speech.append(
                PlaybackSpeech(microphone, epoch_ms(story, first), epoch_ms(story, last), 1)
            )
    return Timeline(epoch_ms(story, 0), epoch_ms(story, story.end), (), (), tuple(speech), True)


def check(seed: int) -> int:
    """Returns the number of opinions that were checked."""
    story = story_of(seed)
    state = play(story).state
    notes = spoken_notes(story)
    lines = {line.text: line for line in minutes_lines(state, timeline_of(story))}
    assert lines.keys().isdisjoint(story.withdrawn)
    assert all(not lines[text].is_unheard for _, text in story.reservations)
    for text, (person, first, last) in notes.items():
        line = lines[text]
        assert (line.at_ms, line.is_unheard) == (1000 * first, False)
        assert line.end_ms >= 1000 * last
        without_voice = minutes_lines(state, timeline_of(story, silent=person))
        (planted,) = (line for line in without_voice if line.text == text)
        has_written = any(act.name == "say" and act.actor == person for act in story.acts)
        causes = causes_of_absence(story, person, first)
        if causes & {"disconnected", "on_hold"}:
            assert not planted.is_unheard
        elif not has_written and not causes:
            assert planted.is_unheard == (not sits_in_hall(story, person))
    return len(notes)


def test_opinions_play_their_turn_and_only_unspoken_ones_are_noted():
    assert sum(map(check, QUICK_SAMPLE[:4])) > 0


@pytest.mark.slow(slice=4)
@pytest.mark.timeout(600)
def test_opinions_of_200_stories_play_their_turn():
    assert sum(map(check, range(200))) > 200
