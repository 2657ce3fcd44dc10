"""The steps of the test. Each acts on the installations and on the model, which must agree."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import product
from random import Random
from typing import Any

from tests.server.communes.driver import Driver
from tests.server.communes.model import (
    CELLS,
    COMMUNES,
    OLD_SESSIONS,
    PEOPLE,
    SIDES,
    Credential,
    Membership,
    Model,
    Session,
)

Choices = Callable[[Model], Iterable[tuple[Any, ...]]]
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


def destructible(model: Model) -> list[tuple[str, Session, str]]:
    return [
        (side, session, part)
        for side, disk in model.disks.items()
        for session, part in disk.held
        if part == "recording" or (part == "attachment" and session in OLD_SESSIONS)
        if model.connected
    ]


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

    @step(2, destructible)
    def destroy(self, side: str, session: Session, part: str) -> None:
        self._work()
        if (side, session, part) in destructible(self.model):
            if self.driver.accept(session):
                self._work()
            self.driver.destroy(side, session, part)
            self.model.destroy(side, session, part)
        self.wait()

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

    @step(2, always, SIDES)
    def back_up(self, side: str) -> None:
        self.driver.servers[side].back_up()
        self.model.back_up(side)

    @step(4, always, SIDES, (True, True, False), EITHER)
    def restore(self, side: str, idle_before: bool, idle_after: bool) -> None:
        if idle_before:
            self._work()
        # Sign-in waits for the other side, unless the operator allows it.
        self.driver.servers[side].restore(allow_sign_in=not (idle_after and self.model.connected))
        self.model.restore(side)
        if idle_after:
            self.wait()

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
            files = {(session, part) for session, part in disk.held if part != "report"}
            same(f"stored by the {side}", self.driver.stored(side), files)
        same("the register", self.driver.registered_members(), self.model.committee.members)

    def officers_read_their_own_commune(self) -> None:
        pairs = list(product(COMMUNES, self.model.sessions))
        read = {pair for pair in pairs if self.driver.officer_reads(*pair)}
        same("read by officers", read, {pair for pair in pairs if self.model.officer_reads(*pair)})
        for session in sorted({session for _, session in read}):
            broken = self.driver.broken_checks(session)
            assert not broken, f"the verdict blames the cell for {session}: {broken}"


def same(subject: str, actual: set[Any], expected: set[Any]) -> None:
    extra, missing = sorted(actual - expected), sorted(expected - actual)
    assert actual == expected, f"{subject}: extra {extra}, missing {missing}"
