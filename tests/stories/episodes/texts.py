"""Items have prepared texts, and most of them are entered as presented."""

from random import Random

from tests.stories.random_writer import WORKS
from tests.stories.story import Act, Story
from tests.stories.writer import SECRETARY

# What becomes of a text, with its weight.
FATES = {"presented": 4, "renamed": 1, "struck": 1, "forgotten": 1}
PASTED_BY_MISTAKE = "Nhớ mua hai cân muối."


def add_texts(story: Story) -> None:
    """Adds the texts to a finished story. Their acts take no time, so nothing else changes."""
    random = Random(f"texts {story.opened} {len(story.acts)}")
    sent_at = round((story.summoned - story.notice - story.opened).total_seconds()) + 1
    for number in range(1, len(story.agenda) + 1):
        if random.random() < 0.5:
            continue
        item = f"i{number}"
        lines = _lines(random, f"{len(story.sittings)}{number}")
        story.texts += 1
        story.acts.insert(0, Act(sent_at, "", "prepare-text", {"item": item, "lines": lines}))
        if number == 1:  # its author first pasted the wrong thing
            wrong = {"item": item, "lines": [("", PASTED_BY_MISTAKE)]}
            story.acts.insert(0, Act(sent_at, "", "prepare-text", wrong))
            story.withdrawn.append(PASTED_BY_MISTAKE)
        starts = (act for act in story.acts if act.name == "start-item")
        start = next((act for act in starts if act.body["item"] == item), None)
        fate = random.choices(list(FATES), list(FATES.values()))[0] if start else "forgotten"
        if start is None or fate == "forgotten":
            story.withdrawn += [words for _, words in lines]
        else:
            _present(story, random, start, lines, fate)


def _lines(random: Random, figure: str) -> list[tuple[str, str]]:
    """Returns the label and the words of each line: one paragraph, or one with a list."""
    opening = ("", f"Tháng qua bản làm được {figure} việc chung.")
    works = random.sample(WORKS, random.choice((0, 2, 3)))
    return [opening, *(("-", f"Đã tu bổ {work} hết {figure} buổi.") for work in works)]


def _present(
    story: Story, random: Random, start: Act, lines: list[tuple[str, str]], fate: str
) -> None:
    item = start.body["item"]
    present = story.present(start.at)
    sender = SECRETARY if SECRETARY in present else start.actor
    people = random.sample(present, 2 if fate == "renamed" else 1)
    acts = [Act(start.at, sender, "present-text", {"item": item, "person": p}) for p in people]
    if fate == "struck":
        acts.append(Act(start.at, sender, "strike-presentation", {"item": item}))
        story.withdrawn += [words for _, words in lines]
    else:
        printed = "\n".join(f"{label} {words}".strip() for label, words in lines)
        story.presentations.append((people[-1], printed))
    place = story.acts.index(start) + 1
    story.acts[place:place] = acts
