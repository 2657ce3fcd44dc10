"""Delegates, or a committee and its secretary, are elected on paper or on devices."""

from collections import Counter
from dataclasses import dataclass

from tests.stories.episodes.secret_ballots import (
    count_papers,
    elect_board,
    fewest_for_box,
    fill_and_count_box,
    gather_voters,
    open_box,
)
from tests.stories.episodes.visits import disturb_vote
from tests.stories.random_writer import RandomWriter
from tests.stories.story import Vote

COMMITTEE_FROM = 9  # official members
TITLES = {
    "committee": "Bầu {seats} chi ủy viên",
    "secretary": "Bầu bí thư chi bộ",
    "delegates": "Bầu {seats} đại biểu dự đại hội cấp trên",
}


@dataclass
class Election:
    motion: str
    purpose: str
    names: list[str]
    seats: int
    round: int = 1

    @property
    def text(self) -> str:
        title = TITLES[self.purpose].format(seats=self.seats)
        return f"{title}, vòng {self.round}" if self.round > 1 else title

    @property
    def is_unanimous(self) -> bool:
        """The third round ends the election."""
        return self.round > 2


def elect(w: RandomWriter) -> None:
    story = w.story
    if not (voters := gather_voters(w)):
        return
    board = w.random.sample(voters, 2)
    if w.chance(0.3) and 2 * (len(voters) - 1) > len(story.voters(w.now)):
        for person in w.one_of([p for p in w.ordinary() if p in voters and p not in board]):
            w.remove(person)
            voters.remove(person)
    officials = [person for person, m in story.members.items() if m.standing == "official"]
    eligible = [person for person in officials if person not in board]
    if len(eligible) < 2:
        return
    seats = w.random.randint(1, min(3, len(eligible) - 1))
    names = w.random.sample(eligible, seats + 1)
    if len(officials) >= COMMITTEE_FROM and w.chance(0.5):
        election = _propose(w, "committee", names, seats)
        elect_board(w, board)
        if committee := _hold_rounds(w, election, voters, board):
            names = w.random.sample(committee, w.random.randint(1, len(committee)))
            _hold_rounds(w, _propose(w, "secretary", names, 1), voters, board)
        return
    election = _propose(w, "delegates", names[: seats + w.chance(0.5)], seats)
    elect_board(w, board)
    if w.chance(0.7):
        _change_list(w, election, names[-1])
    _hold_rounds(w, election, voters, board)


def _propose(w: RandomWriter, purpose: str, names: list[str], seats: int) -> Election:
    motion = w.propose("propose-matter", item=w.item, purpose=purpose, names=names, seats=seats)
    return Election(motion, purpose, list(names), seats)


def _change_list(w: RandomWriter, election: Election, person: str) -> None:
    """A candidate asks to withdraw, or another is nominated."""
    name = w.story.name(person)
    if person in election.names:
        text = f"Để đồng chí {name} rút khỏi danh sách"
        if _decide(w, "withdraw", text, election, [person]):
            election.names.remove(person)
    elif _decide(w, "nominate", f"Đưa đồng chí {name} vào danh sách", election, [person]):
        election.names.append(person)


def _decide(w: RandomWriter, purpose: str, text: str, election: Election, names: list[str]) -> bool:
    """Holds an open vote on how an election proceeds, and returns whether it passed."""
    matter = {"purpose": purpose, "names": names, "of": election.motion}
    motion = w.propose("propose-matter", item=w.item, **matter)
    w.command("open-vote", motion=motion, seconds=3600)
    w.vote_opened(motion, f"{text}: {election.text}", decision="procedure")
    for person, choice in w.choices(w.story.voters_present(w.now)).items():
        w.cast(person, choice)
    w.wait(30)
    w.end_vote()
    return w.story.passes(w.story.votes[-1])


def _hold_rounds(
    w: RandomWriter, election: Election, voters: list[str], board: list[str]
) -> list[str]:
    """Returns those elected. The session may give up the seats that remain."""
    story = w.story
    elected: list[str] = []
    while True:
        if story.ballots == "paper":
            _on_paper(w, election, voters, board)
        else:
            _in_box(w, election, voters)
        w.command("announce", motion=election.motion)
        vote = story.votes[-1]
        elected += story.elected(vote)
        seats = election.seats - len(story.elected(vote))
        text = "Tiến hành thêm một vòng cho phần chưa có kết quả"
        if not seats or not _decide(w, "second_round", text, election, []):
            return elected
        w.motions += 1  # the announcement has proposed the next round
        names = story.tied(vote) or [person for person in election.names if person not in elected]
        election = Election(f"m{w.motions}", election.purpose, names, seats, election.round + 1)


def _on_paper(w: RandomWriter, election: Election, voters: list[str], board: list[str]) -> None:
    motion, names, seats = election.motion, election.names, election.seats
    w.command("open-vote", motion=motion, seconds=3600, on_devices=False)
    w.vote_opened(motion, election.text, method="paper", decision="election", seats=seats)
    vote = w.story.votes[-1]
    vote.invalid = 0 if election.is_unanimous else w.random.choice((0, 0, 1))
    valid = len(voters) - vote.invalid
    slips = _slips(w, election, valid)
    _tally(vote, election, voters, slips)
    if len(names) > seats:  # a slip on which every name is struck is invalid
        vote.invalid += slips.count([])
        valid = len(voters) - vote.invalid
    disturb_vote(w)
    w.wait(200)
    w.close_vote()
    # With as many names as seats, each name has a box for and a box against.
    marks = [[n] if len(names) > seats else [n, valid - n] for n in vote.marks.values()]
    totals = dict.fromkeys(("issued", "returned"), len(voters))
    count_papers(w, {**totals, "valid": valid, "invalid": vote.invalid, "marks": marks}, board)


def _in_box(w: RandomWriter, election: Election, voters: list[str]) -> None:
    motion, names, seats = election.motion, election.names, election.seats
    open_box(w, motion)
    w.vote_opened(motion, election.text, method="box", decision="election", seats=seats)
    vote = w.story.votes[-1]
    if not election.is_unanimous and w.chance(0.4):
        voters = fewest_for_box(w, voters)
    slips = _slips(w, election, len(voters))
    _tally(vote, election, voters, slips)
    has_surplus = len(names) > seats
    vote.invalid = slips.count([]) if has_surplus else 0  # every name is struck
    against = None if has_surplus else 1
    marks = ([0 if name in slip else against for name in names] for slip in slips)
    fill_and_count_box(w, dict(zip(voters, marks, strict=True)))


def _slips(w: RandomWriter, election: Election, count: int) -> list[list[str]]:
    """Returns the names that each slip supports."""
    loyalty = 1 if election.is_unanimous else w.random.choice((0, 0.3, 0.8))
    favourites = election.names[: election.seats]
    return [favourites if w.chance(loyalty) else _marked(w, election) for _ in range(count)]


def _tally(vote: Vote, election: Election, voters: list[str], slips: list[list[str]]) -> None:
    counts = Counter(person for slip in slips for person in slip)
    vote.choices = dict.fromkeys(voters, "cast")
    vote.marks = {person: counts[person] for person in election.names}


def _marked(w: RandomWriter, election: Election) -> list[str]:
    """Returns the names on one slip, which may leave a seat empty."""
    return w.random.sample(election.names, election.seats - w.chance(0.2))
