"""Which parts of a story have no sound, and whether it has a picture."""

from itertools import pairwise

from tests.stories.story import Story, Vote

NEAR = 60  # seconds; sound so near to a roll call or a vote belongs to it


def _is_recorded(story: Story, source: str, start: int, end: int) -> bool:
    spans = pairwise((*story.media, (story.acts[-1].at, [])))
    return any(source in on and a < end and start < b for (a, on), (b, _) in spans)


def _is_heard(story: Story, start: int, end: int) -> bool:
    """A session in one room needs no recording."""
    return story.one_room or _is_recorded(story, "microphone", start - NEAR, end + NEAR)


def announced_at(story: Story, vote: Vote) -> int:
    acts = (act for act in story.acts if act.body.get("motion") == vote.motion)
    return next((act.at for act in acts if act.name == "announce"), vote.end)


def silent_votes(story: Story) -> list[Vote]:
    decided = (vote for vote in story.votes if not vote.void)
    return [vote for vote in decided if not _is_heard(story, vote.start, announced_at(story, vote))]


def media_facts(story: Story) -> dict[str, bool]:
    roll_start = next(act.at for act in story.acts if act.name == "start-roll-call")
    return {
        "silent roll call": not _is_heard(story, roll_start, story.roll),
        "silent vote": bool(silent_votes(story)),
        "no picture": not (story.one_room or _is_recorded(story, "camera", 0, story.acts[-1].at)),
    }
