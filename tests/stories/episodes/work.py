"""Tasks are given and reviewed, petitions made, and the session scored."""

from datetime import timedelta

from tests.stories.random_writer import RandomWriter
from tests.stories.writer import SECRETARY


def review_tasks(w: RandomWriter) -> None:
    for task, done in w.story.earlier_tasks.items():
        w.command("show-task", task=task)
        w.command("review-task", SECRETARY, task=task, outcome="done" if done else "ongoing")


def give_task(w: RandomWriter) -> None:
    person, words = w.random.choice(w.story.present(w.now)), w.proposal().capitalize()
    due = (w.story.summoned + timedelta(days=20)).date()
    w.command("give-task", person=person, text=words, due=due)
    if w.chance(0.3):
        w.command("withdraw-task")
        w.story.withdrawn.append(words)
    else:
        w.story.tasks.append((person, words))


def petition(w: RandomWriter) -> None:
    person, words = w.random.choice(w.story.present(w.now)), w.proposal().capitalize()
    w.command("petition", SECRETARY, person=person, text=words)
    if w.chance(0.3):
        w.command("withdraw-petition", SECRETARY)
        w.story.withdrawn.append(words)
    else:
        w.story.petitions.append((person, words))
        w.opine(person)


def score(w: RandomWriter) -> None:
    """The cell gives itself full marks wherever it is the judge."""
    w.restore_quorum()
    w.story.scored = w.command("claim-score", SECRETARY)
    w.now -= 1  # in the same second, so that the length cannot reach another grade meanwhile
    w.command("agree-score")
