"""The steps of the test. Each acts on the installations and on the model, which must agree."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import product
from random import Random
from typing import Any

from tests.server.communes.driver import Driver
from tests.server.communes.model import (
    CELLS,
    OFFICERS,
    OLD_SESSIONS,
    PEOPLE,
    SIDES,
    Credential,
    Membership,
    Model,
    Session,
)

Choices = Callable[[Model], Iterable[tuple[Any, ...]]]
Item = tuple[str, Session, str]  # side, session, part
WAYS = ("secretary", "administrator", "cell's list")
EITHER = (False, True)
MAX_SESSIONS = 5


@dataclass(frozen=True)
class Step:
    name: str
    weight: int
    choices: Choices  # of the first arguments; without any, the step is impossible now
    options: tuple[tuple[Any, ...], ...]  # for each further argument


STEPS: list[Step] = []


def step(weight: int, choices: Choices, *options: tuple[Any, ...]) -> Callable[[Any], Any]:
    def register(method: Any) -> Any:
        STEPS.append(Step(method.__name__, weight, choices, options))
        return method

    return register


def draw_step(model: Model, random: Random) -> tuple[Any, ...]:
    """Randomly picks a step that is possible now and returns its name and arguments."""
    possible = [step for step in STEPS if list(step.choices(model))]
    [drawn] = random.choices(possible, [step.weight for step in possible])
    first = random.choice(sorted(drawn.choices(model)))
    return drawn.name, *first, *map(random.choice, drawn.options)


def when(condition: Callable[[Model], bool]) -> Choices:
    return lambda model: [()] if condition(model) else []


always = when(lambda _: True)


def present(model: Model) -> set[Membership]:
    return model.cells.members


def former(model: Model) -> set[Membership]:
    return set(model.cells.departed)


def absent(model: Model) -> set[Membership]:
    return set(product(PEOPLE, CELLS)) - present(model)


def waiting(model: Model) -> set[Membership]:
    return model.cells.without_consent | model.cells.withheld


def moves(model: Model) -> list[tuple[str, str, str]]:
    return [(person, old, new) for person, new in absent(model) for old in model.cells_of(person)]


def listable(model: Model) -> list[Membership]:
    """Returns the memberships that importing a province's list could create now.

    Such a list names each person once, and nobody who was expelled.
    """
    if (
        waiting(model)
        or model.cells.guests
        or any(len(model.cells_of(person)) > 1 for person in PEOPLE)
    ):
        return []
    expelled = {person for (person, _), why in model.cells.departed.items() if why != "transferred"}
    return [(person, cell) for person, cell in absent(model) if person not in expelled]


def ever_entered(model: Model) -> list[Membership]:
    """Returns current and former memberships, current ones twice so fewer steps are refused."""
    return [*present(model), *present(model), *former(model)]


def with_password(model: Model) -> list[Membership]:
    return [entry for entry in ever_entered(model) if model.valid(entry[0], "password")]


def links(model: Model) -> list[tuple[Credential]]:
    return [(credential,) for credential in model.cells.credentials if credential.kind == "link"]


def stored(model: Model) -> list[Item]:
    return [(side, *file) for side, disk in model.disks.items() for file in disk.files]


def destructible(model: Model) -> list[Item]:
    return [
        (side, session, part)
        for side, session, part in stored(model)
        if model.connected and (part == "recording" or session in OLD_SESSIONS)
    ]


def protected(model: Model) -> list[Item]:
    items = destructible(model)
    return [item for item in items if model.forbids(*item) or model.forbids("committee", *item[1:])]


def replaceable(model: Model) -> list[Item]:
    both = model.cells.files & model.committee.files
    return [item for item in destructible(model) if item[1:] in both and item[1] in OLD_SESSIONS]


def assignable(model: Model) -> list[tuple[str]]:
    """A1's assignment is never lifted: a restore that loses the merger would not repeat that."""
    return [(cell,) for cell in set(CELLS) - (model.committee.restricted("assigned") & {"A1"})]


class Communes:
    """Applies each step to the real installations and the model, and compares the two.

    `consent` is the answer of every other cell that a step asks.
    """

    def __init__(self, driver: Driver) -> None:
        self.model, self.driver = Model(), driver

    def play(self, name: str, *arguments: Any) -> None:
        getattr(self, name)(*arguments)
        self.credentials_open_what_they_should()

    # Memberships

    @step(3, absent, (*WAYS, "guest"), EITHER)
    def add(self, person: str, cell: str, way: str, consent: bool) -> None:
        if way == "administrator":  # who consents to a return, and for a person without a cell
            consent |= (person, cell) in former(self.model) or not self.model.manager(person)
        # The rules leave open whether a cell that has had both answers must ask again.
        consent |= (person, cell) in self.model.cells.refused & self.model.cells.granted
        self.driver.enter(person, cell, way)
        self.driver.decide(cell, consent)
        self.model.join(person, cell, consent, guest=way == "guest")

    @step(4, former, WAYS, EITHER)
    def bring_back(self, person: str, cell: str, way: str, consent: bool) -> None:
        self.add(person, cell, way, consent)

    @step(4, moves, WAYS, EITHER)
    def transfer(self, person: str, old: str, new: str, way: str, consent: bool) -> None:
        self.driver.leave(person, old, "transferred")
        self.model.leave(person, old, "transferred")
        self.add(person, new, way, consent)

    @step(3, present)
    def expel(self, person: str, cell: str) -> None:
        self.driver.leave(person, cell, "expelled")
        self.model.leave(person, cell, "expelled")

    @step(2, waiting)
    def ask_again(self, person: str, cell: str) -> None:
        """Repeats a cell's request for a member's account, which all cells now approve."""
        self.driver.ask_again(person, cell)
        self.driver.decide(cell, consent=True)
        entry, disk = (person, cell), self.model.cells
        disk.withheld.discard(entry)
        if entry in disk.without_consent:
            self.model.join(person, cell, consent=True, guest=entry in disk.guests)

    @step(3, listable)
    def import_list(self, person: str, cell: str) -> None:
        self.driver.import_list(person, cell)
        self.driver.decide(cell, consent=True)
        for old in self.model.cells_of(person):
            self.model.leave(person, old, "transferred")
        self.model.join(person, cell, consent=True)

    @step(1, when(lambda model: not model.committee.merged))
    def merge(self) -> None:
        self.driver.merge()
        self.model.committee.merged = True

    # Credentials

    @step(6, ever_entered)
    def reset(self, person: str, cell: str) -> None:
        self._hand_out("link", person, cell, self.driver.ask_for_link(person, cell))

    @step(5, ever_entered, EITHER)
    def recover(self, person: str, cell: str, consent: bool) -> None:
        """The link lasts only minutes, so the waiting browser uses it at once."""
        if self._hand_out("link", person, cell, self.driver.recover(person, cell)):
            self.use_link(self.model.handed_out[-1], consent)

    @step(8, links, EITHER)
    def use_link(self, link: Credential, consent: bool) -> None:
        secrets = self.driver.use_link(link)
        assert secrets or link in self.model.unreliable, f"{link} does not work"
        if secrets:
            self.model.revoke({link})
            for kind, secret in zip(("password", "cookie"), secrets, strict=True):
                self._remember(kind, link.person, secret)
            self._ask_other_cells(link.person, consent)

    @step(3, with_password, EITHER)
    def print_card(self, person: str, cell: str, consent: bool) -> None:
        if self._hand_out("card", person, cell, self.driver.ask_for_card(person, cell)):
            self._ask_other_cells(person, consent)

    def _hand_out(self, kind: str, person: str, cell: str, secret: Any) -> bool:
        manager = self.model.manager(person)
        if secret:
            assert cell == manager, f"{cell} got a {kind} for {person}, whom {manager} manages"
            self._remember(kind, person, secret)
        else:
            assert cell != manager, f"{cell} gets no {kind} for its own member {person}"
        return bool(secret)

    def _remember(self, kind: str, person: str, secret: Any) -> None:
        self.driver.records.secrets[self.model.hand_out(kind, person)] = secret

    def _ask_other_cells(self, person: str, consent: bool) -> None:
        self.model.withhold_others(person, self.driver.decide(self.model.manager(person), consent))

    # Sessions

    @step(2, when(lambda model: len(model.sessions) < MAX_SESSIONS), CELLS)
    def report(self, cell: str) -> None:
        self.driver.report(self.model.report(cell))

    @step(2, destructible, (False, False, True))
    def destroy(self, side: str, session: Session, part: str, committee_fails: bool) -> None:
        """With `committee_fails`, it is restored between a cell's approval and its consent."""
        model, item = self.model, (side, session, part)
        self._work()
        if item in destructible(model):
            if self.driver.accept(session):
                self._work()
            asked = self.driver.decide_retention(*item, "ask")
            assert asked != model.forbids(*item), f"asking to destroy {item} gave {asked}"
            if asked:
                self.driver.approve_destruction(*item)
                if committee_fails and side == "cells":
                    self._restore("committee", 0, allow_sign_in=False)
                    model.synchronise()
                if not model.forbids("committee", session, part):
                    model.destroy(*item)
        self.wait()

    @step(4, protected, EITHER)
    def try_to_destroy(self, side: str, session: Session, part: str, committee_fails: bool) -> None:
        self.destroy(side, session, part, committee_fails)

    # Restrictions

    @step(4, stored)
    def hold(self, side: str, session: Session, part: str) -> None:
        """Like the next two steps, this lifts the restriction if it is in place."""
        on = self.model.toggle(side, f"hold of {side}", (session, part))
        assert self.driver.decide_retention(side, session, part, "hold" if on else "release")

    @step(2, always, CELLS)
    def suspend(self, cell: str) -> None:
        self.driver.suspend(cell, self.model.toggle("cells", "suspended", cell))

    @step(2, assignable)
    def assign(self, cell: str) -> None:
        self.driver.assign(cell, self.model.toggle("committee", "assigned", cell))

    # The servers

    @step(1, when(lambda model: model.connected))
    def cut(self) -> None:
        self.driver.connect(False)
        self.model.connected = False

    @step(4, when(lambda model: not model.connected))
    def connect(self) -> None:
        self.driver.connect(True)
        self.model.connected = True
        self.wait()

    @step(4, always, SIDES, ("intact", "intact", "unreadable", "cut short"))
    def back_up(self, side: str, kept_backup: str) -> None:
        backups = self.driver.backups[side]
        lasting = {0, *self.model.newer_than_restored[side]} & set(backups.present())
        with backups.first_is(kept_backup):
            summary = backups.make()
        self.model.back_up(side)
        same("the lasting backups", lasting & set(backups.present()), lasting)
        self.every_backup_restores(side)
        assert ("keep.tar" in summary) == (kept_backup != "intact"), summary

    @step(4, always, SIDES, (True, True, False), EITHER, EITHER)
    def restore(self, side: str, idle_before: bool, idle_after: bool, older: bool = False) -> None:
        if idle_before:
            self._work()
        number = self.driver.backups[side].present()[-2 if older else -1 :][0]
        # Sign-in waits for the other side, unless the operator allows it.
        assert not self._restore(side, number, not (idle_after and self.model.connected))
        if idle_after:
            self.wait()

    @step(1, replaceable)
    def restore_damaged(self, side: str, session: Session, part: str) -> None:
        """Restores the first backup with one damaged file, which the other side must return."""
        self._work()
        if (side, session, part) in replaceable(self.model):
            content = self.driver.records.sessions[session].files[part]
            with self.driver.backups[side].flipped_bit(content):
                assert self._restore(side, 0, allow_sign_in=False), "no damage was reported"
        self.wait()

    def _restore(self, side: str, number: int, allow_sign_in: bool) -> list[str]:
        self.model.restore(side, number)
        archive = self.driver.backups[side].archives[number]
        return self.driver.servers[side].restore(archive, allow_sign_in)

    @step(1, always)
    def wait(self) -> None:
        self._work()
        self.each_side_holds_what_it_should()
        self.officers_read_their_own_commune()

    def _work(self) -> None:
        self.driver.wait_until_idle()
        self.model.synchronise()

    # The comparisons

    def credentials_open_what_they_should(self) -> None:
        """Checks every issued credential's access against the model, except valid links."""
        model, driver = self.model, self.driver
        same("the members", driver.members(), model.cells.members)
        for credential in model.handed_out:
            password = min(model.valid(credential.person, "password"), default=None)
            if credential.kind == "link":
                valid = credential in model.cells.credentials
                assert valid or not driver.use_link(credential), f"{credential} still works"
            elif credential.kind != "card" or password:
                read = driver.cells_read(driver.browser_with(credential, password))
                if read or credential not in model.unreliable:
                    same(f"what {credential} opens", read, model.opens(credential))

    def each_side_holds_what_it_should(self) -> None:
        for side, disk in self.model.disks.items():
            same(f"served by the {side}", self.driver.served(side), disk.held)
            data_dir = self.driver.servers[side].config.data_dir
            same(f"stored by the {side}", self.driver.stored(data_dir), disk.files)
            ever = {item for item in disk.files if (f"hold of {side}", item) in disk.decisions}
            on_hold = {item for item in ever if self.driver.is_on_hold(side, *item)}
            same(f"on hold at the {side}", on_hold, self.model.on_hold(side))
        cells, committee = self.model.cells, self.model.committee
        members, suspended = self.driver.register()
        same("the register", members, committee.members)
        same("suspended in the register", suspended, committee.restricted("suspended"))
        same("suspended", self.driver.cells_with_suspension(), cells.restricted("suspended"))

    def every_backup_restores(self, side: str) -> None:
        backups = self.driver.backups[side]
        for number in backups.present():
            files = self.driver.stored(backups.restore_elsewhere(number))
            same(f"in backup {number}", files, self.model.backups[side][number].files)

    def officers_read_their_own_commune(self) -> None:
        pairs = list(product(OFFICERS, self.model.sessions))
        read = {pair for pair in pairs if self.driver.officer_reads(*pair)}
        same("read by officers", read, {pair for pair in pairs if self.model.officer_reads(*pair)})
        for session in sorted({session for _, session in read}):
            broken = self.driver.broken_checks(session)
            assert not broken, f"the verdict blames the cell for {session}: {broken}"


def same(subject: str, actual: set[Any], expected: set[Any]) -> None:
    extra, missing = sorted(actual - expected), sorted(expected - actual)
    assert actual == expected, f"{subject}: extra {extra}, missing {missing}"
