"""Writes a story step by step: each step adds its acts and what they mean."""

from typing import Any

from tests.stories.story import NEVER, Absence, Act, Guest, Story, Vote

SECRETARY = "p03"
CLOSE_WITHIN = 15 * 60


class Writer:
    def __init__(self, story: Story) -> None:
        self.story = story
        self.now = -2
        self.chair = "p01"
        self.item = self.label = ""
        self.last_command = 0

    def wait(self, seconds: int) -> None:
        self.now += seconds

    def happen(self, name: str, **body: Any) -> int:
        self.now += 1
        self.story.acts.append(Act(self.now, "", name, body))
        return self.now

    def command(self, name: str, by: str = "", **body: Any) -> int:
        self.now = self.last_command = self.now + 1
        self.story.acts.append(Act(self.now, by or self.chair, name, body))
        if name in ("finish-item", "open-vote", "recess"):
            for speaker in (guest for guest in self.story.guests if guest.kind == "speaker"):
                speaker.left = min(speaker.left, self.now)
        return self.now

    def open(self, people: list[str]) -> None:
        self.happen("connect", people=self.remote(people))
        self.command("open")
        self.command("name-secretary", person=SECRETARY)
        self.command("start-roll-call")
        for person in people:
            self.story.members[person].came = self._check_in(person)
        self.story.roll = self.command("finish-roll-call")
        self.command("approve-agenda")

    def remote(self, people: list[str]) -> list[str]:
        return [person for person in people if not self.story.members[person].in_hall]

    def _check_in(self, person: str) -> int:
        if self.story.members[person].in_hall:
            return self.command("mark-in-room", SECRETARY, person=person)
        return self.command("check-in", person)

    def come_late(self, person: str) -> None:
        self.happen("connect", people=self.remote([person]))
        self.story.members[person].came = self._check_in(person)
        self.story.absences.append(Absence(person, "late", 0, self.now))

    def excuse(self, person: str) -> None:
        self.command("mark-absent", SECRETARY, person=person, with_reason=True, reason="Nằm viện")
        self.story.members[person].excused = True

    def drop(self, *people: str) -> None:
        self.happen("drop", people=people)
        self.story.absences += [Absence(person, "disconnected", self.now) for person in people]

    def leave(self, person: str) -> None:
        if self.story.members[person].in_hall:
            self.command("mark-absent", SECRETARY, person=person, with_reason=False)
        else:
            self.command("leave", person)
        self.story.absences.append(Absence(person, "left", self.now))
        self.happen("drop", people=[person])

    def remove(self, person: str) -> None:
        self.command("remove", person=person, reason="Có người ngoài ngồi cạnh")
        self.story.absences.append(Absence(person, "removed", self.now))

    def away(self) -> list[Absence]:
        return [absence for absence in self.story.absences if absence.end == NEVER]

    def come_back(self, absence: Absence) -> None:
        if absence.cause == "removed":
            self.command("readmit", person=absence.person)
        if self.remote([absence.person]):
            self.happen("connect", people=[absence.person])
        if absence.cause == "left":
            self._check_in(absence.person)
        absence.end = self.now

    def change_chair(self, taken: bool = False) -> None:
        other = "p02" if self.chair == "p01" else "p01"
        if taken:
            self.command("take-chair", other)
        else:
            self.command("hand-chair", person=other)
        self.chair = other
        self.story.chairs.append((self.now, other))

    def record(self, sources: list[str], hall: bool) -> None:
        self.story.media.append((self.happen("record", sources=sources, hall=hall), sources))

    def begin_item(self, item: str, label: str, command: str = "start-item") -> None:
        self.item, self.label = item, label
        self.story.items.append((self.command(command, item=item), label))

    def note(self, person: str, words: str) -> None:
        self.command("note", SECRETARY, item=self.item, person=person, text=words)
        self.story.speeches.append((person, words))

    def hear_guest(self, kind: str) -> None:
        n = len(self.story.guests) + 1
        guest, name, words = f"g{n}", f"Khách {n}", f"Xin góp ý lần {n}."
        items = (self.item,) if kind == "speaker" else ()
        self.command("invite-guest", guest=guest, called=name, kind=kind, items=items)
        came = self.command("answer-guest", guest=guest, admitted=True)
        self.story.guests.append(Guest(name, kind, came, words))
        self.happen("guest-hand", guest=guest)
        self.command("give-floor", person=guest)
        self.wait(90)
        self.command("note", SECRETARY, item=self.item, person=guest, text=words)
        self.happen("guest-done", guest=guest)

    @property
    def motion(self) -> str:
        return f"m{len(self.story.votes)}"

    def open_vote(self, text: str, repeat: bool = False) -> None:
        if repeat:
            self.command("repeat-vote", motion=self.motion, seconds=3600)
        else:
            self.command("propose-motion", item=self.item, text=text)
            self.command("open-vote", motion=f"m{len(self.story.votes) + 1}", seconds=3600)
        self.story.votes.append(Vote(self.label, text, self.now))

    def cast(self, person: str, choice: str) -> None:
        if self.story.members[person].in_hall:
            self.command("enter-hand", SECRETARY, motion=self.motion, person=person, choice=choice)
        else:
            self.command("cast-ballot", person, on=self.motion, choice=choice)
        self.story.votes[-1].choices[person] = choice

    def end_vote(self, void: bool = False) -> None:
        vote = self.story.votes[-1]
        vote.void = void
        if void:
            vote.end = self.command("void-vote", motion=self.motion, reason="Nghe không rõ")
        else:
            vote.end = self.command("close-vote", motion=self.motion, despite_disconnected=True)
            self.command("announce", motion=self.motion)

    def conclude(self) -> None:
        self.command("conclude", text="Các tổ báo cáo tiến độ vào kỳ sau.")

    def read(self) -> None:
        self.story.reading, self.story.approval = self.command("read-minutes"), NEVER

    def approve(self) -> None:
        """The chair presses the button, which has no effect without the quorum."""
        if self.story.has_quorum(self.now):
            self.story.approval = self.command("agree-minutes")
        else:
            self.command("agree-in-vain")

    def close(self) -> None:
        last = self.last_command
        closed = self.command("close")
        self.story.end = closed if closed - last <= CLOSE_WITHIN else last

    def abandon(self) -> None:
        self.story.end = self.command("abandon", reason="Mưa lớn, mất điện")

    def desert(self, secretary_stays: bool = False) -> None:
        """The chair goes, then the other leader, then the rest."""
        self.drop(self.chair)
        self.wait(200)
        self.drop("p02" if self.chair == "p01" else "p01")
        self.story.end = self.now if self.story.approval == NEVER else self.last_command
        self.wait(1000)
        if secretary_stays:
            self.command("end-leaderless", SECRETARY, reason="Không còn ai chủ trì")
        else:
            self.drop(*self.remote(self.story.present(self.now)))
            self.wait(7200)
            self.happen("time-out")
