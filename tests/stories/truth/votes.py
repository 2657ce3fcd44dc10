"""The results of a story's votes, and the one outcome of each voter."""

from collections import Counter

from tests.stories.story import Story, Vote
from tests.stories.truth.timeline import BRIEF, Facts, Timeline

FAIR_TIME = 20  # with a link, without a break, up to the close
NOTICED_WITHIN = 20  # a loss that is logged so soon after the close may have come before it
HINDRANCES = (
    *("disconnected", "outage", "on_hold", "waiting", "recovery"),
    *("late drop", "no time", "unreached"),
)


def outcome(story: Story, vote: Vote, person: str) -> str:
    """Returns the voter's choice, or why there is none."""
    if person in vote.choices:
        return vote.choices[person] if vote.method == "open" else "cast"
    # Where the majority is of those present, whoever misses the opening gets no ballot.
    close = vote.end if person in story.base(vote) else vote.start
    if person not in story.present(close):
        hindrance = _hindrance(story, vote, person, close)
        seconds = range(vote.start, close)
        was_there = any(person in story.present(at) for at in seconds)
        waits = (*story.waits, *story.unreached)
        has_waited = any(wait.covers(person, at) for wait in waits for at in seconds)
        if has_waited and not was_there and hindrance in ("", "disconnected"):
            return "waiting"
        member = story.members[person]
        is_online = member.came <= close and not member.in_hall
        is_barred = hindrance == "on_hold" and is_secret_matter(story, vote)
        if hindrance and vote.method == "paper" and is_online and not is_barred:
            return "remote"
        return hindrance or ("left" if was_there else "absent")
    if vote.method == "paper":
        return "remote"
    for at in range(close, max(close - FAIR_TIME, vote.start) - 1, -1):
        if hindrance := _hindrance(story, vote, person, at):
            return hindrance
        if person not in story.present(at):
            return "no time"
    if close - vote.start < FAIR_TIME:
        return "no time"
    losses = (a.start for a in story.absences if (a.person, a.cause) == (person, "disconnected"))
    return "late drop" if any(close < at < close + NOTICED_WITHIN for at in losses) else "silent"


def _hindrance(story: Story, vote: Vote, person: str, at: int) -> str:
    """Returns what hindered a voter in this second, other than being absent."""
    absences = [a for a in (*story.absences, *story.waits) if a.covers(person, at)]
    causes = {absence.cause for absence in absences}
    for outage in story.outages:
        was_there = outage.stop > vote.start and person in story.present(outage.start)
        cut_off = [absence for absence in absences if absence.start == outage.stop + 1]
        is_reconnecting = any(absence.end <= outage.stop + BRIEF for absence in cut_off)
        if is_reconnecting or (was_there and (at in outage or cut_off)):
            return "outage"
    if "on_hold" in causes:
        return "on_hold"
    if "recovery" in causes:
        return "recovery"
    if causes & {"call", "page"}:
        return "waiting"
    if any(gap.covers(person, at) for gap in story.unreached):
        is_cut_off = any(lost.covers(story.members[person].site, at) for lost in story.site_outages)
        return "unreached" if is_cut_off else "waiting"
    if "call_ended" in causes:
        return "on_hold"
    member = story.members[person]
    in_main_hall = member.in_hall and not member.site and not causes and member.came <= at
    is_cut_off = in_main_hall and any(at in outage for outage in story.hall_outages)
    return "disconnected" if is_cut_off or "disconnected" in causes else ""


def is_secret_matter(story: Story, vote: Vote) -> bool:
    return any(
        other.item == vote.item and other.decision == "board" and other.start <= vote.start
        for other in story.votes
    )


def outcomes(story: Story, vote: Vote) -> dict[str, str]:
    return {person: outcome(story, vote, person) for person in story.electorate(vote)}


def result(timeline: Timeline, vote: Vote) -> tuple[str, str, str, int, bool]:
    story = timeline.story
    base, ayes = len(story.base(vote)), [*vote.choices.values()].count("approve")
    return timeline.vote_name(vote), vote.text, f"{ayes}/{base}", base // 2 + 1, story.passes(vote)


def _counts(timeline: Timeline, vote: Vote) -> tuple[object, ...]:
    """An open vote's counts add up to its base. A secret vote's are those of its ballots."""
    story = timeline.story
    in_base = {person: outcome(story, vote, person) for person in story.base(vote)}
    counted = in_base if vote.method == "open" else vote.choices
    stated = {"on_hold": "barred call"} if is_secret_matter(story, vote) else {}
    fates = (stated.get(fate, fate) for fate in counted.values())
    columns = Counter("hindered" if fate in HINDRANCES else fate for fate in fates)
    return timeline.vote_name(vote), *sorted(columns.items())


def _named(timeline: Timeline, vote: Vote) -> set[tuple[str, str, str]]:
    """Nobody is named for approving, and in a secret vote nobody for what they chose to do."""
    unnamed = ("approve",) if vote.method == "open" else ("cast", "silent")
    stated = {"on_hold": "barred call"} if is_secret_matter(timeline.story, vote) else {}
    return {
        (timeline.vote_name(vote), timeline.story.name(person), stated.get(fate, fate))
        for person, fate in outcomes(timeline.story, vote).items()
        if fate not in unnamed
    }


def _election(timeline: Timeline, vote: Vote) -> tuple[object, ...]:
    """The committee above must approve the result, if anybody was elected."""
    story = timeline.story
    elected, base, papers = story.elected(vote), len(story.base(vote)), len(vote.choices)
    verdicts = dict.fromkeys(elected, "elected") | dict.fromkeys(story.tied(vote), "tied")
    rows = sorted((story.name(p), count, verdicts.get(p, "")) for p, count in vote.marks.items())
    figures = papers, papers - vote.invalid, len(elected), vote.seats, base // 2 + 1, base
    return timeline.vote_name(vote), *figures, bool(elected), *rows


def vote_facts(timeline: Timeline) -> Facts:
    story, decided = timeline.story, timeline.decided
    questions = [vote for vote in decided if not vote.seats]
    elections = [vote for vote in decided if vote.seats]
    named = set().union(*(_named(timeline, vote) for vote in decided))
    return {
        "results": [result(timeline, vote) for vote in questions],
        "elections": [_election(timeline, vote) for vote in elections],
        "questions of elections": [(timeline.vote_name(vote), vote.text) for vote in elections],
        "times of votes": [timeline.clock(vote.start) for vote in decided],
        "present at openings": [
            f"{len(story.voters_present(vote.start))}/{len(story.electorate(vote))}"
            for vote in decided
        ],
        "counts": [_counts(timeline, vote) for vote in questions],
        "outcomes": sorted(named),
        "hindered": {row for row in named if row[-1] in (*HINDRANCES, "barred call", "remote")},
        "adopted": ", ".join(map(timeline.vote_name, filter(story.passes, decided))),
        "void": [(timeline.clock(v.start), timeline.vote_name(v)) for v in story.votes if v.void],
    }
