"""Draws an untidy story from a seed."""

from collections.abc import Callable
from copy import deepcopy
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import product
from random import Random

from tests.stories.episodes import (
    attendance,
    discussion,
    drafts,
    elections,
    endings,
    guests,
    outages,
    secret_ballots,
    sites,
    summons,
    telephones,
    texts,
    visits,
    votes,
    work,
)
from tests.stories.episodes.endings import APPROVED, BROKEN_OFF, ENDINGS
from tests.stories.random_writer import WORKS, RandomWriter
from tests.stories.story import VIETNAM, Draft, Member, Round, Story

QUICK_SAMPLE = range(len(ENDINGS))
RARE_SEEDS = (
    *(161, 247),  # a vote between two outages, and a vote before the summoned time
    80,  # an election leaves a seat empty while a member is removed
    246,  # in a round, an amendment that is taken and then restored
    *(191, 253),  # an unreached member, during an outage and in a paper ballot
    *(398, 954),  # one member of an unreached site is checked in: by the roll, or with the code
    1454,  # a member awaits a recovery during a paper ballot
    390,  # an excused member connects during an election that leaves them out
    738,  # an outage in the second sitting, and a member who comes to neither
    780,  # a removed caller is let in again, and put on hold for an election
    847,  # a site is missing from the recorder's first report after a restart
    1776,  # a recovered account votes in a close election on devices
    1846,  # an exempt member awaits a recovery during a close vote
    1892,  # a group's second sitting drops a change that the first made
)
SAMPLE = (*range(8 * len(ENDINGS)), *RARE_SEEDS)  # the seeds that CI plays
DAYS = ((2026, 9, 3), (2026, 10, 31), (2026, 11, 1), (2026, 12, 31), (2028, 2, 29))
NAMES = [
    " ".join(parts)
    for parts in product(
        ("Lò Văn", "Hà Thị", "Trần Đức", "Vũ Thị", "Lê Minh"),
        ("An", "Bình", "Châu", "Giang", "Hải", "Khánh", "Lâm", "Quý"),
    )
]
CELL_IN_ROUND = 58  # members; at least 50 must be its own
COMMON_QUESTION = "Góp quỹ khuyến học"  # which every group of a round is asked
# What may happen during an item, with its weight.
EPISODES: dict[Callable[[RandomWriter], None], int] = {
    attendance.come_or_go: 10,
    attendance.reconnect: 4,
    attendance.recess: 2,
    attendance.hand_over: 3,
    attendance.explain_leaving: 2,
    attendance.suspend: 1,
    attendance.replace_device: 1,
    attendance.await_recovery: 2,
    visits.open_page: 3,
    visits.give_up: 2,
    telephones.keep_waiting: 4,
    telephones.disturb_call: 4,
    sites.cut_site: 3,
    sites.reach_site: 2,
    outages.change_media: 1,
    outages.stop_recorder: 1,
    outages.cut_hall: 2,
    outages.cut_network: 1,
    outages.stop_server: 1,
    discussion.speak: 2,
    discussion.raise_hand: 3,
    discussion.correct_note: 1,
    discussion.reserve_opinion: 1,
    discussion.chat: 1,
    discussion.present_paper: 1,
    votes.vote: 7,
    work.give_task: 2,
    work.petition: 2,
}


def story_of(seed: int, times: tuple[datetime, datetime] | None = None) -> Story:
    """Returns a seed's story. Consecutive seeds take the endings in turn.

    `times` replaces the drawn times of the summons and of the opening, in a single sitting.
    """
    random = Random(seed)
    story = _setting(random)
    if story.ballots != "box" and Random(f"room {seed}").random() < 0.2:
        _seat_in_one_room(story)
    story.summoned, story.opened = times or (story.summoned, story.opened)
    if story.round:
        _write_other_groups(story, story.round, Random(f"round {seed}"))
    breaks = 0 if times else random.choice((0, 0, 0, 0, 0, 1, 1, 2))
    return _write_sittings(story, random, breaks, ENDINGS[seed % len(ENDINGS)])


def _write_sittings(story: Story, random: Random, breaks: int, ending: str) -> Story:
    """Returns the last sitting of a session that is first broken off so many times."""
    for _ in range(breaks):
        story.ending = random.choice(BROKEN_OFF)
        _write(RandomWriter(story, random))
        texts.add_texts(story)
        story = _next_sitting(story, random)
    story.ending = ending
    _write(RandomWriter(story, random))
    texts.add_texts(story)
    if story.round:
        story.round.groups[story.group] = story
    return story


def _write_other_groups(first: Story, round_: Round, random: Random) -> None:
    """They have the same agenda and draft, and enough members for the cell to meet by groups."""
    round_.votes_added = random.random() < 0.7
    size = (CELL_IN_ROUND - len(first.members)) // 2
    for group in (1, 2):
        opened = first.summoned + timedelta(seconds=random.randrange(2700))
        story = Story(first.summoned, opened, _members(random, "", size), first.agenda)
        story.round, story.group, story.draft = round_, group, deepcopy(first.draft)
        round_.groups.append(story)
        if random.random() < 0.1:
            continue
        if random.random() < 0.2:
            _seat_in_one_room(story)
        ending = random.choice(APPROVED if random.random() < 0.9 else BROKEN_OFF)
        _write_sittings(story, random, int(random.random() < 0.15), ending)


def _setting(random: Random) -> Story:
    summoned = datetime(*random.choice(DAYS), random.choice((6, 19, 23)), 30, tzinfo=VIETNAM)
    opened = summoned + timedelta(seconds=random.randrange(-600, 2700))
    agenda = [f"Tình hình khu dân cư {letter}" for letter in "ABCD"[: random.randint(2, 4)]]
    ballots = random.choices(("", "paper", "box"), (8, 1, 1))[0]
    story = Story(summoned, opened, _members(random, ballots), agenda, ballots=ballots)
    story.notice = random.choice((timedelta(days=5), timedelta(days=5), timedelta(hours=2)))
    story.departed = random.choice(("", "", "", "Giàng A Páo"))
    if not ballots and random.random() < 0.15:
        story.round = Round([story], votes_added=False)
    story.papers = random.randint(0, 2)
    story.earlier_tasks = {f"s0:t{n}": random.random() < 0.7 for n in range(random.randint(0, 2))}
    if random.random() < 0.4:
        points = {f"point{n}": f"Sửa xong {work} trước Tết." for n, work in enumerate(WORKS[:4])}
        story.draft = Draft("i2", "Nghị quyết về việc chung", points)
        for turn, point in enumerate(list(points)[1:]):
            points[point] = drafts.assign(story, story.draft, points[point], turn)
        story.draft.circulated = dict(points)
    return story


def _seat_in_one_room(story: Story) -> None:
    story.one_room = True
    for member in story.members.values():
        member.place, member.site = "hall", ""


def _next_sitting(earlier: Story, random: Random) -> Story:
    """The same members meet three days later, with the draft if an amendment to it is open."""
    summoned = earlier.summoned + timedelta(days=3)
    opened = summoned + timedelta(seconds=random.randrange(600))
    members = {
        person: Member(old.name, old.standing, "hall" if old.in_hall else "browser", old.site)
        for person, old in earlier.members.items()
    }
    story = Story(summoned, opened, members, earlier.agenda, earlier, timedelta(days=2))
    story.ballots, story.one_room = earlier.ballots, earlier.one_room
    story.round, story.group = earlier.round, earlier.group
    if (draft := earlier.draft) and draft.open_amendment:
        story.draft = replace(draft, points=dict(draft.points), version=1)
        story.amendments.append(draft.open_amendment)
        carried = earlier.changes[-1]
        number = list(draft.points.values()).index(carried.replaced) + 1
        story.changes.append(replace(carried, place=f"điểm {number}"))
    return story


def _members(random: Random, ballots: str, count: int = 0) -> dict[str, Member]:
    """A cell that votes on devices is small, because each encrypted ballot takes time."""
    count = count or random.randint(5, 7 if ballots == "box" else random.choice((9, 15, 30)))
    count += 5 * (ballots == "paper")
    others = ["probationary"] * random.randint(0, count // 5)
    others += ["exempt"] * random.randint(0, count // 6)
    if count > 7:
        others += random.sample(("visitor", "elsewhere"), random.choice((0, 0, 1, 2)))
    standings = ["official"] * (count - len(others)) + others
    names = random.sample(NAMES, count)
    for n in random.sample(range(count), random.choice((0, 2, 3))):
        names[n] = "Lường Văn Sơn"
    hall = {"paper": 0.95, "box": 0}.get(ballots, random.choice((0, 0, 0.4)))
    members = {f"p{n + 1:02}": Member(names[n], standings[n]) for n in range(count)}
    for member in list(members.values())[3:]:
        member.place = "hall" if random.random() < hall else "browser"
    sites = random.choice((("",), ("", "Điểm trường", "Trạm kiểm lâm")))
    for member in members.values():
        member.site = random.choice(sites) if member.in_hall else ""
    members[f"p{count:02}"].joined = random.random() < 0.2
    return members


def _write(w: RandomWriter) -> None:
    story = w.story
    # The session must keep its quorum without these: each is missing at first, or calls in.
    people = [person for person in story.members if story.members[person].standing != "elsewhere"]
    most = min(4, (len(story.voters(0)) - 1) // 2)
    unreliable = w.random.sample(people[3:], w.random.randint(0, most))
    callers = [] if story.one_room else unreliable[: w.random.choice((0, 1, 3))]
    callers = [person for person in callers if story.members[person].standing != "exempt"]
    for person in callers:
        story.members[person].place, story.members[person].site = "telephone", ""
    missing = [person for person in unreliable if person not in callers or w.chance(0.4)]
    if not story.one_room and story.ballots != "box" and w.chance(0.25):
        sites.seat_out_of_reach(w, [person for person in missing if person not in callers])
    w.hall = any(member.in_hall for member in story.members.values())
    summons.prepare(w)
    summons.call_roll(w, [person for person in people if person not in missing])
    outages.change_media(w)
    attendance.excuse_somebody(w)
    _hold_items(w)
    if story.ending in BROKEN_OFF:
        endings.break_off(w)
        return
    w.finish_item()
    w.wait(40)  # the chair sums up
    w.conclude()
    if w.chance(0.6):
        work.score(w)
    endings.finish(w)


def _hold_items(w: RandomWriter) -> None:
    story, inserted = w.story, 0
    count = len(story.agenda)
    w.begin_item("i1", "1")
    work.review_tasks(w)
    if story.in_round and w.chance(0.9):
        votes.vote(w, COMMON_QUESTION)
    _debate(w)
    for n in range(2, count + 1):
        if story.ending in BROKEN_OFF and w.chance(0.2):
            return
        if w.chance(0.2):
            inserted += 1
            w.restore_quorum()
            w.command("add-item", title="Khắc phục sạt lở", agreed=True, before=f"i{n}")
            _next_item(w, f"added-{count + inserted}", f"{n - 1}a")
        if w.chance(0.15):
            w.command("postpone-item", item=f"i{n}", reason="Thiếu số liệu")
            story.postponed.append(str(n))
        else:
            _next_item(w, f"i{n}", str(n))
    if w.item != "i1" and w.chance(0.25):
        _next_item(w, "i1", "1", "reopen-item")


def _next_item(w: RandomWriter, item: str, label: str, command: str = "start-item") -> None:
    w.finish_item()
    w.begin_item(item, label, command)
    _debate(w)


def _debate(w: RandomWriter) -> None:
    story = w.story
    if w.chance(0.5):
        guests.receive_guest(w)
    if w.chance(0.1):
        discussion.begin_self_criticism(w)
    if w.chance(0.8):
        discussion.speak(w)
    count = w.random.randint(0, 2) if story.group else w.random.randint(3, 6)
    episodes = w.random.choices(list(EPISODES), list(EPISODES.values()), k=count)
    for episode in episodes:
        w.pause()
        episode(w)
    if story.draft and story.draft.item == w.item:
        drafts.debate_draft(w, story.draft)
    elif story.ballots and w.chance(0.5):
        elections.elect(w)
    elif story.ballots and w.chance(0.7):
        secret_ballots.vote_secretly(w)
