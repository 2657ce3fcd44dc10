"""A reprimand is decided by secret ballot, on paper or on devices."""

from collections import Counter
from collections.abc import Mapping, Sequence

from tests.stories.episodes.visits import disturb_vote
from tests.stories.random_writer import RandomWriter

COLUMNS = ("approve", "disapprove", "abstain")


def vote_secretly(w: RandomWriter) -> None:
    story = w.story
    if not (voters := gather_voters(w)):
        return
    accused, *board = w.random.sample(voters, 3)
    motion = w.propose("propose-matter", item=w.item, purpose="reprimand", names=[accused])
    elect_board(w, board)
    text = f"Kỷ luật khiển trách đồng chí {story.name(accused)}"
    if story.ballots == "paper":
        _on_paper(w, motion, text, voters, board)
    else:
        _in_box(w, motion, text, voters)
    w.command("announce", motion=motion)


def gather_voters(w: RandomWriter) -> list[str]:
    """Returns those who can get a slip, or nobody if no secret vote is to be held now."""
    story = w.story
    while away := w.away():
        w.come_back(away[0])
    place = "hall" if story.ballots == "paper" else "browser"
    voters = story.at_place(place, story.voters_present(w.now))
    is_enough = len(voters) >= 3 and 2 * len(voters) > len(story.voters(w.now))
    return voters if is_enough and not w.secret_items else []


def elect_board(w: RandomWriter, board: list[str]) -> None:
    """The last command has proposed a secret vote, which callers and speakers may not hear."""
    w.secret_items.add(w.item)
    w.hold_telephones(True)
    w.send_out_speakers()
    motion = w.propose("propose-matter", item=w.item, purpose="board", names=board)
    w.command("open-vote", motion=motion, seconds=3600)
    text = f"Bầu ban kiểm phiếu gồm các đồng chí {', '.join(map(w.story.name, board))}"
    w.vote_opened(motion, text, decision="board")
    for person in w.story.voters_present(w.now):
        w.cast(person, "approve")
    w.end_vote()


def _on_paper(w: RandomWriter, motion: str, text: str, voters: list[str], board: list[str]) -> None:
    w.command("open-vote", motion=motion, seconds=3600, on_devices=False)
    w.vote_opened(motion, text, method="paper", decision="reprimand")
    choices = dict.fromkeys(voters, "abstain") | w.choices(voters)
    w.story.votes[-1].choices = choices
    disturb_vote(w)
    w.wait(200)
    w.close_vote()
    counts = Counter(choices.values())
    papers = dict.fromkeys(("issued", "returned", "valid"), len(voters))
    sheet = {**papers, "invalid": 0, "marks": [[counts[column] for column in COLUMNS]]}
    count_papers(w, sheet, board)


def count_papers(w: RandomWriter, sheet: dict[str, object], board: list[str]) -> None:
    w.command("enter-count", board[0], motion=w.motion, sheet=sheet)
    w.command("photograph-sheet", board[0], motion=w.motion)
    for person in board:
        w.command("confirm-count", person)


def _in_box(w: RandomWriter, motion: str, text: str, voters: list[str]) -> None:
    open_box(w, motion)
    w.vote_opened(motion, text, method="box", decision="reprimand")
    choices = dict.fromkeys(fewest_for_box(w, voters), "approve") | w.choices(voters)
    w.story.votes[-1].choices = choices
    fill_and_count_box(w, {person: [COLUMNS.index(choices[person])] for person in choices})


def open_box(w: RandomWriter, motion: str) -> None:
    w.command("request-box", motion=motion)
    w.happen("make-key")
    w.command("open-vote", motion=motion, seconds=3600, despite_without_device=True)


def fewest_for_box(w: RandomWriter, voters: list[str]) -> list[str]:
    """The box opens only with a majority's ballots in it. The other voters may cast none."""
    return w.random.sample(voters, max(3, len(w.story.voters(w.now)) // 2 + 1))


def fill_and_count_box(w: RandomWriter, slips: Mapping[str, Sequence[int | None]]) -> None:
    """A slip has the marked column of each row, or None."""
    for person, marks in slips.items():
        w.command("show-slip", person, motion=w.motion)
        w.happen("send-slip", person=person, marks=marks)
        w.command("hide-slip", person, motion=w.motion)
    disturb_vote(w)
    w.wait(60)
    w.close_vote()
    w.happen("count-box")
    w.wait(10)
