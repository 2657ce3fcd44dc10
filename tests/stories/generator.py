"""Draws an untidy story from a seed."""

from datetime import datetime, timedelta
from itertools import product
from random import Random

from tests.stories.story import NEVER, VIETNAM, Member, Story
from tests.stories.writer import Writer

OFFICES = ("p01", "p02", "p03")
APPROVED = ("closed", "closed late", "close forgotten", "closed by the secretary")
BROKEN_OFF = ("adjourned", "in a vote", "in a recess", "deserted", "ended by the secretary")
ENDINGS = (*APPROVED, "too few to approve", *BROKEN_OFF)
DAYS = ((2026, 9, 3), (2026, 10, 31), (2026, 11, 1), (2026, 12, 31), (2028, 2, 29))
NAMES = [
    " ".join(parts)
    for parts in product(
        ("Lò Văn", "Hà Thị", "Trần Đức", "Vũ Thị", "Lê Minh"),
        ("An", "Bình", "Châu", "Giang", "Hải", "Khánh", "Lâm", "Quý"),
    )
]
WORKS = ("cầu treo", "nhà văn hóa", "mương nước", "sân bóng", "đường vào bản", "lớp mẫu giáo")
SPEECHES = ("Nên hỏi ý kiến bà con trước khi {}.", "Chi bộ đã biểu quyết thông qua việc {}.")
PAUSES = (3, 20, 118, 119, 300, 700)  # with the next act's second, on both sides of two minutes


def story_of(seed: int) -> Story:
    """Returns a seed's story. Consecutive seeds take the endings in turn."""
    random = Random(seed)
    summoned = datetime(*random.choice(DAYS), random.choice((6, 19, 23)), 30, tzinfo=VIETNAM)
    opened = summoned + timedelta(seconds=random.randrange(2700))
    agenda = [f"Tình hình khu dân cư {letter}" for letter in "ABCD"[: random.randint(2, 4)]]
    story = Story(summoned, opened, _members(random), agenda, ending=ENDINGS[seed % len(ENDINGS)])
    RandomWriter(story, random).write()
    return story


def _members(random: Random) -> dict[str, Member]:
    count = random.randint(5, random.choice((9, 15, 30)))
    others = ["probationary"] * random.randint(0, count // 5)
    others += ["exempt"] * random.randint(0, count // 6)
    standings = ["official"] * (count - len(others)) + others
    names, hall = random.sample(NAMES, count), random.choice((0, 0, 0.4))
    for n in random.sample(range(count), random.choice((0, 2, 3))):
        names[n] = "Lường Văn Sơn"
    return {
        f"p{n + 1:02}": Member(names[n], standings[n], n > 2 and random.random() < hall)
        for n in range(count)
    }


class RandomWriter(Writer):
    def __init__(self, story: Story, random: Random) -> None:
        super().__init__(story)
        self.random = random
        self.guest_draws = Random(story.opened.second)
        self.hall = any(member.in_hall for member in story.members.values())

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def one_of(self, people: list[str]) -> list[str]:
        return self.random.sample(people, min(1, len(people)))

    def pause(self) -> None:
        self.wait(self.random.choice(PAUSES))

    def ordinary(self) -> list[str]:
        return [person for person in self.story.present(self.now) if person not in OFFICES]

    def not_come(self) -> list[str]:
        return [person for person, member in self.story.members.items() if member.came == NEVER]

    def proposal(self) -> str:
        return f"sửa {self.random.choice(WORKS)} với {len(self.story.acts)} ngày công"

    def write(self) -> None:
        people = list(self.story.members)
        most = min(4, (len(self.story.voters(0)) - 1) // 2)
        missing = self.random.sample(people[3:], self.random.randint(0, most))
        self.open([person for person in people if person not in missing])
        self.change_media()
        self.excuse_somebody()
        self.hold_items()
        if self.story.ending in BROKEN_OFF:
            self.break_off()
        else:
            self.command("finish-item", item=self.item)
            self.conclude()
            self.finish()

    def hold_items(self) -> None:
        count, inserted = len(self.story.agenda), 0
        self.begin_item("i1", "1")
        self.debate()
        for n in range(2, count + 1):
            if self.story.ending in BROKEN_OFF and self.chance(0.2):
                return
            if self.chance(0.2):
                inserted += 1
                self.restore_quorum()
                self.command("add-item", title="Khắc phục sạt lở", agreed=True, before=f"i{n}")
                self.next_item(f"added-{count + inserted}", f"{n - 1}a")
            if self.chance(0.15):
                self.command("postpone-item", item=f"i{n}", reason="Thiếu số liệu")
                self.story.postponed.append(str(n))
            else:
                self.next_item(f"i{n}", str(n))
        if self.item != "i1" and self.chance(0.25):
            self.next_item("i1", "1", "reopen-item")

    def next_item(self, item: str, label: str, command: str = "start-item") -> None:
        self.command("finish-item", item=self.item)
        self.begin_item(item, label, command)
        self.debate()

    def debate(self) -> None:
        if kind := self.guest_draws.choice(("", "", "speaker", "officer")):
            self.hear_guest(kind)
        self.speak()
        usual = (self.move, self.move, self.vote, self.reconnect)
        rare = (self.speak, self.recess, self.hand_over, self.change_media, self.outage)
        for step in self.random.choices((*usual * 3, *rare), k=self.random.randint(2, 5)):
            self.pause()
            step()

    def speak(self) -> None:
        person = self.random.choice(self.story.present(self.now))
        self.command("give-floor", person=person)
        self.pause()
        self.note(person, self.random.choice(SPEECHES).format(self.proposal()))
        self.command("end-floor")

    def move(self) -> None:
        if self.away() and self.chance(0.4):
            self.come_back(self.random.choice(self.away()))
            return
        step, people = self.random.choice(
            (
                (self.come_late, self.not_come()),
                (self.drop, self.remote(self.ordinary())),
                (self.leave, self.ordinary()),
                (self.remove, self.ordinary()),
            )
        )
        for person in self.one_of(people):
            step(person)

    def reconnect(self) -> None:
        for person in self.one_of(self.remote(self.ordinary())):
            self.drop(person)
            self.pause()
            self.come_back(self.story.absences[-1])

    def restore_quorum(self) -> None:
        while not self.story.has_quorum(self.now):
            self.come_back(self.random.choice(self.away()))

    def excuse_somebody(self) -> bool:
        members = self.story.members
        due = [p for p in self.not_come() if members[p].standing != "exempt"]
        chosen = self.one_of([person for person in due if not members[person].excused])
        for person in chosen:
            self.excuse(person)
        return bool(chosen)

    def change_media(self) -> None:
        self.record([source for source in ("microphone", "camera") if self.chance(0.7)], self.hall)

    def outage(self) -> None:
        """The recorder, the hall's link or the members' network fails for a while."""
        if self.chance(0.3):
            self.story.media.append((self.happen("stop-recorder"), []))
            self.pause()
            self.change_media()
        elif self.hall and self.chance(0.6):
            self.record(["microphone"], hall=False)
            start = self.now
            self.wait(300)
            self.change_media()
            if self.remote(self.ordinary()) != self.ordinary():  # an empty hall needs no link
                self.story.hall_outages.append(range(start, self.now))
        else:
            self.drop(*self.remote(self.ordinary()))
            self.pause()
            self.restore_quorum()

    def recess(self) -> None:
        start = self.command("recess")
        self.random.choice((self.move, self.reconnect))()
        self.pause()
        self.story.recesses.append(range(start, self.command("resume")))

    def hand_over(self) -> None:
        if self.chance(0.5):
            self.change_chair()
            return
        self.drop(self.chair)
        self.wait(70)
        self.change_chair(taken=True)
        self.pause()
        self.come_back(self.story.absences[-1])

    def vote(self) -> None:
        text, void = self.proposal().capitalize(), self.chance(0.2)
        self.take_ballots(text)
        self.end_vote(void)
        if void and self.chance(0.7):
            self.take_ballots(text, repeat=True)
            self.end_vote()

    def take_ballots(self, text: str, repeat: bool = False) -> None:
        """Meanwhile somebody may go, before or after voting, or come back and vote."""
        self.restore_quorum()
        self.open_vote(text, repeat)
        weights = (self.random.choice((3, 12, 30)), 1, 1, 1)
        for person in self.story.voters_present(self.now):
            if choice := self.random.choices(("approve", "disapprove", "abstain", ""), weights)[0]:
                self.cast(person, choice)
        for absence in self.away():
            if absence.person in self.story.voters(self.now) and self.chance(0.1):
                self.come_back(absence)
                self.cast(absence.person, "approve")
        if self.chance(0.3):
            self.drop(*self.one_of(self.remote(self.ordinary())))
        self.wait(20)

    def break_off(self) -> None:
        self.pause()
        match self.story.ending:
            case "adjourned":
                until = self.story.summoned + timedelta(days=3)
                self.story.end = self.command("adjourn", reason="Có lũ quét", until=until)
            case "in a vote":
                self.take_ballots(self.proposal().capitalize())
                self.abandon()
                self.story.votes[-1].end, self.story.votes[-1].void = self.now, True
            case "in a recess":
                start = self.command("recess")
                self.pause()
                self.abandon()
                self.story.recesses.append(range(start, self.now))
            case ending:
                self.desert(secretary_stays=ending != "deserted")

    def finish(self) -> None:
        if self.story.ending not in APPROVED:
            other_leader = "p02" if self.chair == "p01" else "p01"
            for person in (other_leader, *self.ordinary()):
                (self.drop if self.remote([person]) else self.leave)(person)
            self.read()
            self.pause()
            self.approve()
            self.abandon()
            return
        self.read_and_approve()
        if self.chance(0.2):
            self.note(self.chair, SPEECHES[0].format(self.proposal()))
            self.read_and_approve()
        if self.chance(0.2):
            self.pause()
            self.change_chair()
        if self.chance(0.3):
            self.drop(*self.one_of(self.remote(self.ordinary())))
        if self.story.ending in ("closed", "closed late"):
            waits = (5, 200, 898) if self.story.ending == "closed" else (900, 40_000)
            self.wait(self.random.choice(waits))
            self.close()
        else:
            if self.chance(0.4):  # never read out, so it must be appended
                self.pause()
                self.excuse_somebody()
                self.note(self.chair, SPEECHES[1].format(self.proposal()))
            self.desert(secretary_stays=self.story.ending != "close forgotten")

    def read_and_approve(self) -> None:
        self.restore_quorum()
        self.read()
        if self.chance(0.3) and self.excuse_somebody():
            self.read()
        if self.chance(0.3):
            self.drop(*self.one_of(self.remote(self.ordinary())))
        self.pause()
        for absence in self.away():
            if absence.cause == "disconnected" and self.chance(0.3):
                self.come_back(absence)
        while not self.story.has_quorum(self.now):
            self.come_back(next(a for a in self.away()[::-1] if a.cause == "disconnected"))
        self.approve()
