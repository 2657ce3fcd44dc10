"""The results of a story's votes, and the one outcome of each voter."""

from collections import Counter

from tests.stories.story import Story, Vote
from tests.stories.truth.timeline import Facts, Timeline

FAIR_TIME = 20  # with a link, without a break, up to the close
NOTICED_WITHIN = 20  # a loss that is logged so soon after the close may have come before it
KEPT_OUT = ("disconnected", "on_hold", "call_ended")


def outcome(story: Story, vote: Vote, person: str) -> str:
    """Returns the voter's choice, or why there is none."""
    if person in vote.choices:
        return vote.choices[person] if vote.method == "open" else "cast"
    # Where the majority is of those present, whoever misses the opening gets no ballot.
    close = vote.end if person in story.base(vote) else vote.start
    absences = [absence for absence in story.absences if absence.person == person]
    if person not in story.present(close):
        causes = [a.cause for a in (*absences, *story.waits) if a.covers(person, close)]
        if {"waiting", *KEPT_OUT}.intersection(causes):
            return "hindered"
        was_there = any(person in story.present(at) for at in range(vote.start, close))
        return "left" if was_there else "absent"
    if vote.method == "paper":
        return "remote"
    breaks = [vote.start, *(o.stop for o in story.outages), *(a.end for a in absences)]
    if story.members[person].in_hall and not story.members[person].site:
        breaks += [outage.stop for outage in story.hall_outages]
    if any(close - FAIR_TIME < at <= close for at in breaks):
        return "hindered"
    losses = (absence.start for absence in absences if absence.cause == "disconnected")
    return "late drop" if any(close < at < close + NOTICED_WITHIN for at in losses) else "silent"


def outcomes(story: Story, vote: Vote) -> dict[str, str]:
    return {person: outcome(story, vote, person) for person in story.voters(vote.start)}


def result(timeline: Timeline, vote: Vote) -> tuple[str, str, str, int, bool]:
    story = timeline.story
    base, ayes = len(story.base(vote)), [*vote.choices.values()].count("approve")
    return timeline.vote_name(vote), vote.text, f"{ayes}/{base}", base // 2 + 1, story.passes(vote)


def _counts(timeline: Timeline, vote: Vote) -> tuple[object, ...]:
    """An open vote's counts add up to its voters. A secret vote's are those of its ballots."""
    counted = outcomes(timeline.story, vote) if vote.method == "open" else vote.choices
    columns = Counter("hindered" if fate == "late drop" else fate for fate in counted.values())
    return timeline.vote_name(vote), *sorted(columns.items())


def _named(timeline: Timeline, vote: Vote) -> set[tuple[str, str, str]]:
    """Nobody is named for approving, and in a secret vote nobody for what they chose to do."""
    unnamed = ("approve",) if vote.method == "open" else ("cast", "silent")
    return {
        (timeline.vote_name(vote), timeline.story.name(person), fate)
        for person, fate in outcomes(timeline.story, vote).items()
        if fate not in unnamed
    }


def vote_facts(timeline: Timeline) -> Facts:
    story, decided = timeline.story, timeline.decided
    results = [result(timeline, vote) for vote in decided]
    return {
        "results": results,
        "times of votes": [timeline.clock(vote.start) for vote in decided],
        "present at openings": [timeline.presence(vote.start) for vote in decided],
        "counts": [_counts(timeline, vote) for vote in decided],
        "outcomes": sorted(set().union(*(_named(timeline, vote) for vote in decided))),
        "adopted": ", ".join(name for name, *_, passed in results if passed),
        "void": [(timeline.clock(v.start), timeline.vote_name(v)) for v in story.votes if v.void],
    }
