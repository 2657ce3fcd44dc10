"""Writes a story step by step: each step adds its acts and what they mean."""

from collections.abc import Sequence
from typing import Any

from tests.stories.story import NEVER, Absence, Act, Story, Vote

SECRETARY = "p03"
CLOSE_WITHIN = 15 * 60


class Writer:
    def __init__(self, story: Story) -> None:
        self.story = story
        self.now = -2
        self.chair = "p01"
        self.item = self.label = ""
        self.last_command = 0
        self.motions = 0
        self.telephones_held = False
        self.secret_items: set[str] = set()
        self.cut_sites: set[str] = set()

    def wait(self, seconds: int) -> None:
        self.now += seconds

    def happen(self, name: str, **body: Any) -> int:
        self.now += 1
        self.story.acts.append(Act(self.now, "", name, body))
        return self.now

    def command(self, name: str, by: str = "", **body: Any) -> int:
        self.now = self.last_command = self.now + 1
        self.story.acts.append(Act(self.now, by or self.chair, name, body))
        return self.now

    # Coming and going

    def open(self, people: list[str]) -> None:
        self.begin_roll_call(people)
        for person in people:
            self.story.members[person].came = self.check_in(person)
        self.finish_roll_call()

    def begin_roll_call(self, people: list[str]) -> None:
        self.happen("connect", people=self.with_page(people))
        self.command("open")
        self.command("name-secretary", person=SECRETARY)
        self.command("start-roll-call")

    def finish_roll_call(self) -> None:
        self.story.roll = self.command("finish-roll-call")
        self.story.unreached = [
            Absence(person, "unreached", self.now)
            for person, member in self.story.members.items()
            if member.site in self.cut_sites
        ]
        self.command("approve-agenda")

    def remote(self, people: list[str]) -> list[str]:
        return [person for person in people if not self.story.members[person].in_hall]

    def with_page(self, people: list[str]) -> list[str]:
        """In one room the office holders have the session open, and every second member."""
        if self.story.one_room:
            return [person for person in people if person <= SECRETARY or int(person[1:]) % 2]
        return self.story.at_place("browser", people)

    def check_in(self, person: str) -> int:
        match self.story.members[person].place:
            case "hall" if self.story.ballots:  # whoever counts or marks a slip needs a device
                return self.command("check-in-by-code", person)
            case "hall":
                return self.command("mark-in-room", SECRETARY, person=person)
            case "telephone":
                return self._admit_call(person)
            case _:
                return self.command("check-in", person)

    def is_waiting(self, person: str, cause: str = "") -> bool:
        lasting = (wait for wait in self.story.waits if wait.end == NEVER)
        return any(wait.person == person and cause in ("", wait.cause) for wait in lasting)

    def visit(self, person: str) -> None:
        self.story.waits.append(Absence(person, "page", self.happen("connect", people=[person])))

    def give_up(self, person: str) -> None:
        self.happen("drop", people=[person])
        self.end_wait(person)

    def dial(self, person: str) -> None:
        self.story.waits.append(Absence(person, "call", self.happen("dial", person=person)))

    def end_wait(self, person: str) -> None:
        for wait in self.story.waits:
            if wait.person == person:
                wait.end = min(wait.end, self.now)

    def _admit_call(self, person: str) -> int:
        if not self.is_waiting(person):
            self.dial(person)
        self.command("admit-call", person=person)
        self.command("vouch", person=person)
        self.command("vouch", SECRETARY, person=person)
        self.end_wait(person)
        return self.now

    def recover_account(self, person: str) -> None:
        self.story.recoveries.append((self.happen("recover-account", person=person), person))
        self.end_wait(person)

    def come_late(self, person: str) -> None:
        if self.is_waiting(person, "recovery"):
            self.recover_account(person)
        self.happen("connect", people=self.with_page([person]))
        self.story.members[person].came = self.check_in(person)
        self.end_wait(person)
        is_unreached = any(gap.person == person for gap in self.story.unreached)
        cause = "unreached" if is_unreached else "late"
        self.story.absences.append(Absence(person, cause, 0, self.now))
        if not self.story.ballots:  # a check-in with the room's code calls no roll
            self._call_roll_at(self.story.members[person].site)

    def _call_roll_at(self, site: str) -> None:
        """The minute-taker has marked somebody there, so the others on its list are absent."""
        for gap in self.story.unreached:
            if self.story.members[gap.person].site == site:
                gap.end = min(gap.end, self.now)

    def excuse(self, person: str) -> None:
        excuse = {"person": person, "with_reason": True, "reason": "Nằm viện"}
        self.story.members[person].excused = self.command("mark-absent", SECRETARY, **excuse)
        for gap in self.story.unreached:
            if gap.person == person:
                gap.end = min(gap.end, self.now)

    def drop(self, *people: str, uncounted: Sequence[str] = ()) -> None:
        self.happen("drop", people=(*people, *uncounted))
        self.story.absences += [
            Absence(person, "disconnected", self.now) for person in self.remote(list(people))
        ]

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
        """Returns the absences from which somebody can come back now."""
        lasting = (a for a in self.story.absences if a.end == NEVER and a.cause != "barred")
        return [a for a in lasting if self.can_enter(a.person) or self._is_at_cut_site(a)]

    def _is_at_cut_site(self, absence: Absence) -> bool:
        return absence.cause == "disconnected" and self.story.members[absence.person].in_hall

    def can_enter(self, person: str) -> bool:
        member = self.story.members[person]
        is_held = self.telephones_held and member.place == "telephone"
        return not is_held and member.site not in self.cut_sites

    def come_back(self, absence: Absence) -> None:
        person, place = absence.person, self.story.members[absence.person].place
        if absence.end != NEVER:  # their site's link has come back meanwhile
            return
        if self._is_at_cut_site(absence):
            self.restore_site(self.story.members[person].site)
            return
        if absence.cause == "removed":
            self.command("readmit", person=person)
        if place == "browser":
            self.happen("connect", people=[person])
        if place == "telephone" or absence.cause in ("left", "permitted"):
            self.check_in(person)
        absence.end = self.now
        if self.story.one_room:
            self.happen("connect", people=self.with_page([person]))

    def restore_site(self, site: str) -> None:
        self.cut_sites.remove(site)
        self.record(self.story.media[-1][1], hall=True)
        for outage in self.story.site_outages:
            if outage.person == site:
                outage.end = min(outage.end, self.now)
        for absence in filter(self._is_at_cut_site, self.story.absences):
            if self.story.members[absence.person].site == site:
                absence.end = min(absence.end, self.now)

    def hold_telephones(self, held: bool) -> None:
        """The last command has put the callers on hold, or has released them."""
        if held == self.telephones_held:
            return
        self.telephones_held, story = held, self.story
        present = story.present(self.now)
        for person in story.at_place("telephone", story.members):
            lasting = [a for a in story.absences if a.covers(person, self.now)]
            is_waiting = bool(lasting) and self.is_waiting(person)  # to be admitted again
            for absence in lasting:
                if is_waiting or absence.cause == "on_hold":
                    absence.end = self.now
            if is_waiting or (held and person in present):
                cause = "on_hold" if held else "disconnected"
                story.absences.append(Absence(person, cause, self.now))

    def change_chair(self, taken: bool = False) -> None:
        other = "p02" if self.chair == "p01" else "p01"
        if taken:
            self.command("take-chair", other)
        else:
            self.command("hand-chair", person=other)
        self.chair = other
        self.story.chairs.append((self.now, other))

    def record(self, sources: list[str], hall: bool) -> None:
        """The recorder reports its sources, and which halls are connected."""
        if self.story.one_room:
            return
        halls = [site for site in self.story.sites if site not in self.cut_sites] + ["main"] * hall
        self.story.media.append((self.happen("record", sources=sources, halls=halls), sources))

    # Items and votes

    def begin_item(self, item: str, label: str, command: str = "start-item") -> None:
        self.item, self.label = item, label
        self.story.items.append((self.command(command, item=item), label))
        self.hold_telephones(item in self.secret_items)

    def finish_item(self) -> None:
        self.command("finish-item", item=self.item)
        self.hold_telephones(False)
        self.send_out_speakers()

    def send_out_speakers(self) -> None:
        """The last command has begun a part that is closed to a guest speaker."""
        for guest in self.story.guests:
            if guest.kind == "speaker" and guest.came != NEVER and guest.gone == NEVER:
                guest.left = min(guest.left, self.now)

    def opine(self, person: str) -> None:
        self.story.opinions.append((self.now, person))

    def note(self, person: str, words: str) -> None:
        self.command("note", SECRETARY, item=self.item, person=person, text=words)
        self.story.speeches.append((person, words))
        self.opine(person)

    @property
    def motion(self) -> str:
        return self.story.votes[-1].motion

    def propose(self, command: str, **body: Any) -> str:
        """Gives a command that makes a motion, and returns the motion's id."""
        self.command(command, **body)
        self.motions += 1
        return f"m{self.motions}"

    def open_vote(self, text: str, repeat: bool = False) -> None:
        if repeat:
            motion = self.propose("repeat-vote", motion=self.motion, seconds=3600)
        else:
            motion = self.propose("propose-motion", item=self.item, text=text)
            self.command("open-vote", motion=motion, seconds=3600)
        self.vote_opened(motion, text)

    def vote_opened(self, motion: str, text: str, **kind: Any) -> None:
        self.story.votes.append(Vote(motion, self.label, text, self.now, item_id=self.item, **kind))
        self.send_out_speakers()

    def cast(self, person: str, choice: str) -> None:
        match self.story.members[person].place:
            case "hall" if not self._has_own_ballot(person):
                hand = {"motion": self.motion, "person": person, "choice": choice}
                self.command("enter-hand", self._teller_of(person), **hand)
            case "telephone":
                self.happen("press", person=person, choice=choice)
            case _:
                self.command("cast-ballot", person, on=self.motion, choice=choice)
                self.story.votes[-1].on_devices.add(person)
        self.story.votes[-1].choices[person] = choice

    def _has_own_ballot(self, person: str) -> bool:
        """In one room, whoever has checked in with the code may vote on their own page."""
        return self.story.one_room and bool(self.story.ballots and self.with_page([person]))

    def _teller_of(self, person: str) -> str:
        """A site's first member enters its hands, and otherwise the minute-taker."""
        members, site = self.story.members, self.story.members[person].site
        teller = next(other for other in members if members[other].site == site)
        return teller if site and teller in self.story.present(self.now) else SECRETARY

    def close_vote(self) -> None:
        closing = {"motion": self.motion, "despite_disconnected": True}
        self.story.votes[-1].end = self.command("close-vote", **closing)

    def end_vote(self, void: bool = False) -> None:
        vote = self.story.votes[-1]
        vote.void = void
        if void:
            vote.end = self.command("void-vote", motion=self.motion, reason="Nghe không rõ")
        else:
            self.close_vote()
            self.command("announce", motion=self.motion)

    # The end

    def conclude(self) -> None:
        self.command("conclude", text="Các tổ báo cáo tiến độ vào kỳ sau.")
        self.hold_telephones(bool(self.secret_items))  # the minutes repeat every item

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
            present = self.story.present(self.now)
            self.drop(*(present if self.story.one_room else self.remote(present)))
            self.wait(7200)
            self.happen("time-out")
