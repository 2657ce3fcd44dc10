"""The breaches of a story, which the verdict must state."""

from dataclasses import replace
from itertools import product

from tests.stories.story import NEVER, Story, Vote
from tests.stories.truth.attendance import Attendance
from tests.stories.truth.media import announced_at, media_facts
from tests.stories.truth.timeline import Facts, Timeline
from tests.stories.truth.votes import HINDRANCES, is_secret_matter, outcomes

# These commands show no work on an item that is then broken off.
NO_STEPS = (
    *("check-in", "check-in-by-code", "cast-ballot", "leave", "end-floor", "leave-floor"),
    *("ask-chair", "void-vote", "adjourn", "abandon", "end-leaderless"),
)


def verdict_facts(timeline: Timeline, attendance: Attendance) -> Facts:
    story, closed = timeline.story, timeline.story.approval != NEVER
    counted = [m for m in story.members.values() if m.standing not in ("exempt", "visitor")]
    in_hall = sum(m.in_hall and not m.site and m.came != NEVER for m in counted)
    return {
        "half could come together": not story.one_room and 2 * in_hall >= len(counted),
        "unfinished": int(not closed),
        "voided": sum(vote.void for vote in story.votes),
        "removal decided": any(_hangs_on(story, v, _removed(story, v)) for v in timeline.decided),
        "hindrance decided": any(
            _hangs_on(story, v, _hindered(story, v)) for v in timeline.decided
        ),
        "early vote decided": any(
            _hangs_on(story, v, _not_yet_due(story, v)) for v in timeline.decided
        ),
        "recovery decided": any(_hangs_on_recovery(story, vote) for vote in timeline.decided),
        "not in the summons": _only_on_people(timeline),
        "times without a quorum": len(attendance.without_quorum()),
        "fewest above the quorum": _fewest_above_quorum(timeline, attendance),
        **media_facts(story),
        "silent discussion": _is_discussion_silent(timeline),
        "earlier sitting lacks media": any(map(_lacks_media, story.sittings[:-1])),
        "other doubts": [],
    }


def _lacks_media(story: Story) -> bool:
    return any(media_facts(story).values()) or _is_discussion_silent(Timeline(story))


def _is_discussion_silent(timeline: Timeline) -> bool:
    """Whether pauses of over 30 seconds fill most of the time under items, outside votes."""
    story = timeline.story
    if story.one_room:
        return False
    last_step = max(act.at for act in story.acts if act.actor and act.name not in NO_STEPS)
    ends = [act.at for act in story.acts if act.name == "finish-item"]
    items = zip((at for at, _ in story.items), (*ends, last_step), strict=False)
    discussion = set().union(*(timeline.seconds(start, end) for start, end in items))
    votes = (range(vote.start, announced_at(story, vote)) for vote in story.votes)
    discussion = discussion.difference(*votes)
    silences = timeline.runs(discussion - timeline.recorded("microphone"))
    return 2 * sum(len(run) for run in silences if len(run) > 30) > len(discussion)


def _fewest_above_quorum(timeline: Timeline, attendance: Attendance) -> int:
    story = timeline.story
    reconnections = (a for a in story.absences if attendance.is_reconnection(a))
    counted = timeline.seconds(story.roll, story.approval)
    counted = counted.difference(*(range(a.start, a.end) for a in reconnections))
    changes = {at for a in story.absences for at in (a.start, a.end)}
    changes |= {run.start for run in timeline.runs(counted)}
    spare = (len(story.voters_present(at)) - len(story.voters(at)) // 2 for at in changes & counted)
    return min(spare) - 1


def _only_on_people(timeline: Timeline) -> bool:
    """Whether an item that was convened for an ordinary decision took only one on people."""
    convened = [vote for vote in timeline.decided if vote.item.isdigit()]
    on_people = {vote.item for vote in convened if vote.decision in ("reprimand", "election")}
    return bool(on_people - {v.item for v in convened if v.decision in ("ordinary", "part")})


def _removed(story: Story, vote: Vote) -> set[str]:
    removals = (a for a in story.absences if a.cause in ("removed", "barred"))
    return {a.person for a in removals if a.start < vote.end and a.end > vote.start}


def _hindered(story: Story, vote: Vote) -> set[str]:
    """A rule, and no fault, keeps a caller from a secret matter."""
    is_secret = is_secret_matter(story, vote)
    fates = outcomes(story, vote)
    on_the_line = (person for person in fates if fates[person] in ("on_hold", "waiting"))
    held = set(story.at_place("telephone", on_the_line) if is_secret else ())
    hindered = {person for person in fates if fates[person] in HINDRANCES} - held
    hindered |= _waiting_exempt_members(story, vote) - fates.keys()
    return hindered - _online(story, vote) if vote.method == "paper" else hindered


def _waiting_exempt_members(story: Story, vote: Vote) -> set[str]:
    """An exempt member who comes may vote, so a wait during a vote can cost their ballot."""
    waits = (wait for wait in story.waits if wait.start < vote.end and vote.start < wait.end)
    members = ((wait.person, story.members[wait.person]) for wait in waits)
    return {person for person, m in members if m.standing == "exempt" and m.came != NEVER}


def _online(story: Story, vote: Vote) -> set[str]:
    """Those who attend from afar get no paper, with a link or without."""
    came = (person for person, member in story.members.items() if member.came <= vote.end)
    return {person for person in came if not story.members[person].in_hall}


def _not_yet_due(story: Story, vote: Vote) -> set[str]:
    """The voters who had neither come nor been excused at a vote before the summoned time."""
    if story.time(vote.end) >= story.summoned:
        return set()
    voters = {person: story.members[person] for person in story.electorate(vote)}
    missing = {person for person, m in voters.items() if min(m.came, m.excused) > vote.end}
    hindered = _hindered(story, vote)
    return missing - hindered if _hangs_on(story, vote, hindered) else missing


def _hangs_on(story: Story, vote: Vote, people: set[str]) -> bool:
    """Whether the result could differ if these members had counted and voted."""
    standings = ("official", "exempt")
    missing = {p for p in people if story.members[p].standing in standings} - {*vote.choices}
    if vote.seats:
        return any(_could_gain(story, vote, name, len(missing)) for name in vote.marks)
    base, ayes = len(missing.union(story.base(vote))), [*vote.choices.values()].count("approve")
    return 2 * ayes <= base if story.passes(vote) else 2 * (ayes + len(missing)) > base


def _could_gain(story: Story, vote: Vote, candidate: str, ballots: int) -> bool:
    """Whether so many more votes for this candidate would change who is elected."""
    marks = vote.marks | {candidate: vote.marks[candidate] + ballots}
    return {*story.elected(replace(vote, marks=marks))} != {*story.elected(vote)}


def _hangs_on_recovery(story: Story, vote: Vote) -> bool:
    """Whether the ballots of recovered accounts could have decided. Secret ones are unknown."""
    recovered = {person for at, person in story.recoveries if at < vote.start} & {*vote.choices}
    ayes, needed = [*vote.choices.values()].count("approve"), len(story.base(vote)) // 2 + 1
    if vote.method == "box" and vote.seats:
        return _could_turn_election(story, vote, len(recovered))
    if vote.method != "open":
        return vote.method == "box" and ayes - len(recovered) < needed <= ayes + len(recovered)
    recovered &= vote.on_devices  # a raised hand needs no account
    others = ayes - sum(vote.choices[person] == "approve" for person in recovered)
    return others < needed <= others + len(recovered)


def _could_turn_election(story: Story, vote: Vote, ballots: int) -> bool:
    """Whether other marks on so many ballots would change who is elected."""
    for shifts in product((-ballots, 0, ballots), repeat=len(vote.marks)):
        shifted = zip(vote.marks.items(), shifts, strict=True)
        marks = {name: count + shift for (name, count), shift in shifted}
        if {*story.elected(replace(vote, marks=marks))} != {*story.elected(vote)}:
            return True
    return False


def voiding_mattered(story: Story, void: Vote) -> bool:
    """Whether the ballots of a voided vote could have given another result than stands."""
    later = [v for v in story.votes if v.item == void.item and v.start > void.start and not v.void]
    later = [vote for vote in later if vote.decision in ("ordinary", "resolution")]
    if not later:
        return story.passes(void)
    kept = replace(later[0], choices=later[0].choices | void.choices)
    was_lost = not story.passes(replace(void, choices=_undecided(story, void) | void.choices))
    return story.passes(later[0]) != story.passes(kept) or (was_lost and story.passes(later[0]))


def _undecided(story: Story, void: Vote) -> dict[str, str]:
    """Returns an approval for each voter who was there, or only cut off."""
    cut_off = (
        a.person for a in story.absences if a.cause == "disconnected" and a.start < void.end < a.end
    )
    there = {*story.present(void.end), *cut_off}
    return dict.fromkeys(there.intersection(story.base(void)), "approve")
