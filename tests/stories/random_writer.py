"""A writer that draws its choices from a seed, with the steps that all episodes share."""

from random import Random

from tests.stories.story import NEVER, Story
from tests.stories.writer import Writer

OFFICES = ("p01", "p02", "p03")
WORKS = ("cầu treo", "nhà văn hóa", "mương nước", "sân bóng", "đường vào bản", "lớp mẫu giáo")
SPEECHES = ("Nên hỏi ý kiến bà con trước khi {}.", "Chi bộ đã biểu quyết thông qua việc {}.")
PAUSES = (3, 20, 118, 119, 300, 700)  # with the next act's second, on both sides of two minutes


class RandomWriter(Writer):
    def __init__(self, story: Story, random: Random) -> None:
        super().__init__(story)
        self.random = random
        self.hall = any(member.in_hall for member in story.members.values())

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def one_of(self, people: list[str]) -> list[str]:
        return self.random.sample(people, min(1, len(people)))

    def pause(self) -> None:
        self.wait(self.random.choice(PAUSES))

    def ordinary(self) -> list[str]:
        return [person for person in self.story.present(self.now) if person not in OFFICES]

    def in_browser(self) -> str:
        """Returns somebody other than the chair who is present and can press a button."""
        people = self.with_page(self.story.present(self.now))
        return self.random.choice([person for person in people if person != self.chair])

    def not_come(self) -> list[str]:
        members = self.story.members.items()
        return [
            p for p, member in members if member.came == NEVER and member.standing != "elsewhere"
        ]

    def proposal(self) -> str:
        """Returns words that occur nowhere else in the story."""
        days = sum(len(sitting.acts) for sitting in self.story.sittings)
        return f"sửa {self.random.choice(WORKS)} với {days} ngày công"

    def speech(self) -> str:
        return self.random.choice(SPEECHES).format(self.proposal())

    def restore_quorum(self) -> None:
        while not self.story.has_quorum(self.now):
            self.come_back(self.random.choice(self.away()))

    def choices(self, voters: list[str]) -> dict[str, str]:
        """Draws the voters' choices, without those who do not vote."""
        weights = (self.random.choice((3, 12, 30)), 1, 1, 1)
        drawn = self.random.choices(
            ("approve", "disapprove", "abstain", ""), weights, k=len(voters)
        )
        return {person: choice for person, choice in zip(voters, drawn, strict=True) if choice}
