"""What the members of one session have answered, for the verdict and for the officer's list."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from server.accounts.messages import direct
from server.base.texts import say
from server.config import Config
from server.oversight.confirmations.links import Contact, contact_of
from server.oversight.confirmations.testimony import testimony
from server.oversight.enrolment.devices import devices_of, independent_devices
from server.store.accounts import assignments
from server.store.confirmations.rows import (
    ConfirmationAnswerRow,
    ConfirmationRoundRow,
    ConfirmationRow,
    SentLink,
)
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.enrolment import devices
from server.store.federation.rows import ReceivedReport
from server.store.oversight import confirmations as store
from server.verify.answers import Ground, Outside, Statement, Tone


@dataclass(frozen=True, slots=True)
class AskedMember:
    row: ConfirmationRow
    answers: Sequence[ConfirmationAnswerRow]
    links: Sequence[SentLink]
    counted: Statement | None
    contact: Contact

    @property
    def to_call(self) -> bool:
        """A confirmation through the cell's own address does not replace the call."""
        return self.row.sampled and self.counted in (None, Statement("confirmed", "cell_contact"))


@dataclass(frozen=True, slots=True)
class Hearing:
    """`round` is None until the job has read the report."""

    round: ConfirmationRoundRow | None
    members: Sequence[AskedMember]
    independent: set[str]  # ids of devices
    renamed: set[str]  # ids of members whose devices stopped working when the cell renamed them
    anybody_enrolled: bool
    by_card: set[str]  # ids of devices whose holder no officer has seen


def load_hearing(conn: Connection, session_id: str) -> Hearing:
    cell = assignments.cell_of(conn, session_id)
    independent = independent_devices(conn, *cell) if cell else set()
    answers: Mapping[str, list[ConfirmationAnswerRow]] = defaultdict(list)
    links: Mapping[str, list[SentLink]] = defaultdict(list)
    for answer in store.answers_of_session(conn, session_id):
        answers[answer.confirmation_id].append(answer)
    for link in store.links_of_session(conn, session_id):
        links[link.confirmation_id].append(link)
    members = [
        AskedMember(
            one,
            answers[one.id],
            links[one.id],
            testimony(one, answers[one.id], independent),
            contact_of(conn, one),
        )
        for one in store.of_session(conn, session_id)
    ]
    registered = [one.row.member_id for one in members if one.row.member_id]
    issued = devices.of_members(conn, registered)
    enrolled = {one.member_id for one in issued if not one.revoked_at}
    renamed = {one for one in enrolled if not devices_of(conn, one)}
    by_card = {one.id for one in issued if one.way == "card" and one.checked_at is None}
    asked = store.round_of(conn, session_id)
    return Hearing(asked, members, independent, renamed, bool(issued), by_card)


async def members_statements(services: CoreServices, report: ReceivedReport) -> Outside:
    """The members' part of the third answer."""
    hearing = await services.database.read(load_hearing, report.session_id)
    return Outside(
        witnesses=(
            *obstacles(hearing, services.config),
            *_other_disputes(hearing),
            *_by_card(hearing),
            *_nobody_enrolled(hearing),
        ),
        statements={
            one.row.person: one.counted for one in hearing.members if one.row.person and one.counted
        },
        asked=bool(hearing.members),
    )


def _ground(tone: Tone, code: str, **params: object) -> Ground:
    return Ground(tone, f"confirmation_{code}", say(f"confirmation.ground.{code}", **params))


def obstacles(hearing: Hearing, config: Config) -> Iterator[Ground]:
    """What the committee could not ask, and why. Only several renamings are a doubt."""
    if hearing.round is None:
        return
    if hearing.round.asked_at is None:
        yield _ground("info", "never_asked")
        return
    silent = [one for one in hearing.members if one.counted is None]
    channels, unlinked = direct.channels(config), [one for one in silent if not one.links]
    held_back = sum(bool(one.contact.addresses(channels)) for one in unlinked)
    unsent = len(unlinked) - held_back
    failed = sum(bool(one.links) and all(x.state == "failed" for x in one.links) for one in silent)
    if not hearing.round.with_register:
        yield _ground("info", "no_register")
    elif unsent:
        yield _ground("info", "no_contact" if channels else "no_channel", n=unsent)
    if held_back:
        yield _ground("info", "held_back", n=held_back)
    if failed:
        yield _ground("info", "not_delivered", n=failed)
    if renamed := sum(
        one.row.member_id in hearing.renamed and not (one.counted and one.counted.way == "device")
        for one in hearing.members
    ):
        yield _ground("doubt" if renamed > 1 else "open", "renamed", n=renamed)
    if to_call := sum(member.to_call for member in hearing.members):
        yield _ground("info", "to_call", n=to_call)


def _nobody_enrolled(hearing: Hearing) -> Iterator[Ground]:
    """Waiting will bring no direct witness, and that is not the members' doing."""
    if any(one.row.member_id for one in hearing.members) and not hearing.anybody_enrolled:
        yield _ground("info", "nobody_enrolled")


def _by_card(hearing: Hearing) -> Iterator[Ground]:
    """A card may pass through the cell's hands, and works for whoever holds it."""
    seen = hearing.independent - hearing.by_card
    if count := sum(
        one.counted == Statement("confirmed", "device")
        and not any((answer.proof or {}).get("device") in seen for answer in one.answers)
        for one in hearing.members
    ):
        yield _ground("info", "by_card", n=count)


def _other_disputes(hearing: Hearing) -> Iterator[Ground]:
    """The disputes that `Outside.statements` cannot carry."""
    for one in hearing.members:
        name, standing = one.row.statement["name"], one.counted and one.counted.answer
        if standing == "disputed" and not one.row.person:
            yield _ground("bad", "left_out_disputes", name=name)
        elif standing == "confirmed" and any(
            answer.answer == "disputed" and answer.outcome != "unfounded" for answer in one.answers
        ):
            yield _ground("doubt", "two_answers", name=name)
    unfounded = (answer.outcome == "unfounded" for one in hearing.members for answer in one.answers)
    if count := sum(unfounded):
        yield _ground("info", "unfounded", n=count)
