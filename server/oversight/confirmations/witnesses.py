"""Collects the members' confirmations of a session for the verdict and the officer's list."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from server.accounts.messages import direct
from server.config import Config
from server.oversight.confirmations import queries
from server.oversight.confirmations.links import Contact, contact_of
from server.oversight.confirmations.queries import SentLink
from server.oversight.confirmations.tables import (
    ConfirmationAnswerRow,
    ConfirmationRoundRow,
    ConfirmationRow,
)
from server.oversight.confirmations.testimony import Holds, Outdated, testimony, why_outdated
from server.oversight.enrolment.devices import device_holds, devices_of, doubted_devices
from server.oversight.enrolment.queries import devices
from server.store.accounts import assignments
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.peers import ReceivedReport
from server.verify.answers import Ground, Outside, Statement, ground
from server.verify.catalogue import phrase


@dataclass(frozen=True, slots=True)
class AskedMember:
    row: ConfirmationRow
    answers: Sequence[ConfirmationAnswerRow]
    links: Sequence[SentLink]
    counted: Statement | None
    contact: Contact

    @property
    def to_call(self) -> bool:
        """Whether an officer must telephone this sampled member, who has not answered
        independently. After a recovery no device settles that, because it may be the lost one.
        """
        if self.row.sampled and "recovered_at" in self.row.statement:
            return not any(answer.way == "call" for answer in self.answers)
        counted = self.counted
        through_cell = not counted or (counted.answer, counted.way) == ("confirmed", "cell_contact")
        return self.row.sampled and through_cell

    @property
    def has_answered_in_full(self) -> bool:
        """Whether a trusted device has answered, and more than a link shows."""
        counted = self.counted
        return bool(counted and counted.way == "device" and not counted.is_abridged)

    @property
    def outdated(self) -> Outdated | None:
        return None if self.counted else why_outdated(self.row, self.answers)

    @property
    def disputes_unsummoned(self) -> bool:
        return not self.row.person and bool(self.counted and self.counted.answer == "disputed")

    @property
    def answered_both_ways(self) -> bool:
        """Whether the member's device confirmed while a dispute through the cell is open."""
        confirmed = bool(self.counted and self.counted.answer == "confirmed")
        return confirmed and any(answer.is_open_dispute for answer in self.answers)


@dataclass(frozen=True, slots=True)
class Hearing:
    """Members' confirmations and disputes of a session. `round` is None before its processing."""

    round: ConfirmationRoundRow | None
    members: Sequence[AskedMember]
    holds: Holds
    renamed: set[str]  # ids of members whose devices stopped working when the cell renamed them
    anybody_enrolled: bool
    seen: set[str]  # ids of trusted devices, except those whose card no officer saw being used
    with_device: set[str]  # ids of members
    doubted: set[str]  # ids of held and revoked devices


def load_hearing(conn: Connection, session_id: str) -> Hearing:
    asked = queries.of_session(conn, session_id)
    registered = [row.member_id for row in asked if row.member_id]
    cell = assignments.cell_of(conn, session_id)
    holds = device_holds(conn, *cell) if cell else {}
    answers: Mapping[str, list[ConfirmationAnswerRow]] = defaultdict(list)
    links: Mapping[str, list[SentLink]] = defaultdict(list)
    for answer in queries.answers_of_session(conn, session_id):
        answers[answer.confirmation_id].append(answer)
    for link in queries.links_of_session(conn, session_id):
        links[link.confirmation_id].append(link)
    members = [
        AskedMember(
            row,
            answers[row.id],
            links[row.id],
            testimony(row, answers[row.id], holds),
            contact_of(conn, row),
        )
        for row in asked
    ]
    issued = devices.of_members(conn, registered)
    enrolled = {device.member_id for device in issued if not device.revoked_at}
    renamed = {member_id for member_id in enrolled if not devices_of(conn, member_id)}
    by_card = {row.id for row in issued if row.way == "card" and row.checked_at is None}
    never_trusted = {device_id for device_id, hold in holds.items() if hold.since is None}
    seen = {row.id for row in issued} - by_card - never_trusted
    round_ = queries.round_of(conn, session_id)
    doubted = doubted_devices(conn, *cell) if cell else set()
    return Hearing(
        round=round_,
        members=members,
        holds=holds,
        renamed=renamed,
        anybody_enrolled=bool(issued),
        seen=seen,
        with_device=enrolled - renamed,
        doubted=doubted,
    )


async def members_statements(services: CoreServices, report: ReceivedReport) -> Outside:
    """Returns the members' confirmations and disputes, for the witness part of the verdict."""
    hearing = await services.database.read(load_hearing, report.session_id)
    return Outside(
        grounds=(
            *obstacles(hearing, services.config),
            *_dispute_notes(hearing),
            *_outdated(hearing, services.clock()),
            *_by_card(hearing),
            *_nobody_enrolled(hearing),
            *_limits(hearing, services.clock()),
        ),
        statements={
            member.row.person: member.counted
            for member in hearing.members
            if member.row.person and member.counted
        },
        asked=bool(hearing.members),
        other_disputes=tuple(_other_disputes(hearing)),
        awaited=[
            member.row.person
            for member in hearing.members
            if member.row.member_id in hearing.with_device
            and services.clock() < member.row.expires_at
            and not member.has_answered_in_full
        ],
    )


def _outdated(hearing: Hearing, now: datetime) -> Iterator[Ground]:
    """Yields notes on confirmations that a later change has voided."""
    summoned = [member for member in hearing.members if member.row.person]
    can_answer = any(now < member.row.expires_at for member in summoned)
    remedy = phrase("witnesses.remedy_device") if can_answer else ""
    for reason, count in Counter(member.outdated for member in summoned).items():
        if reason:
            yield ground(f"confirmations.{reason}", n=count, remedy=remedy)


def _limits(hearing: Hearing, now: datetime) -> Iterator[Ground]:
    """Yields notes on what further answers can no longer confirm."""
    summoned = [member.row for member in hearing.members if member.row.person]
    if summoned and all("record" not in row.statement for row in summoned):
        yield ground("confirmations.earlier")
    if summoned and all(row.expires_at <= now for row in summoned):
        yield ground("confirmations.over")


def obstacles(hearing: Hearing, config: Config) -> Iterator[Ground]:
    """Yields verdict notes on why some members could not be asked to confirm a session.

    Several renamed members count as suspicious.
    """
    if hearing.round is None:
        return
    if hearing.round.asked_at is None:
        yield ground("confirmations.never_asked")
        return
    silent = [member for member in hearing.members if member.counted is None]
    channels = direct.channels(config)
    unlinked = [row for row in silent if not row.links]
    held_back = sum(bool(member.contact.addresses(channels)) for member in unlinked)
    unsent = len(unlinked) - held_back
    failed = sum(bool(row.links) and all(x.state == "failed" for x in row.links) for row in silent)
    if not hearing.round.with_register:
        yield ground("confirmations.no_register")
    elif unsent:
        key = "confirmations.no_contact" if channels else "confirmations.no_channel"
        yield ground(key, n=unsent)
    if held_back:
        yield ground("confirmations.held_back", n=held_back)
    if failed:
        yield ground("confirmations.not_delivered", n=failed)
    if renamed := sum(
        member.row.member_id in hearing.renamed
        and not (member.counted and member.counted.way == "device")
        for member in hearing.members
    ):
        key = "confirmations.renamed_several" if renamed > 1 else "confirmations.renamed"
        yield ground(key, n=renamed)
    if to_call := sum(member.to_call for member in hearing.members):
        yield ground("confirmations.to_call", n=to_call)


def _nobody_enrolled(hearing: Hearing) -> Iterator[Ground]:
    """Notes in the verdict that no member has an enrolled device on which to confirm."""
    if any(member.row.member_id for member in hearing.members) and not hearing.anybody_enrolled:
        yield ground("confirmations.nobody_enrolled")


def _by_card(hearing: Hearing) -> Iterator[Ground]:
    """Yields a note on devices enrolled with a printed code, which the cell could have misused."""
    if count := sum(
        bool(member.counted and member.counted.is_direct)
        and not any(answer.device_id in hearing.seen for answer in member.answers)
        for member in hearing.members
    ):
        yield ground("confirmations.by_card", n=count)


def _other_disputes(hearing: Hearing) -> Iterator[Statement]:
    for member in hearing.members:
        if member.counted and member.disputes_unsummoned:
            yield member.counted
        elif member.answered_both_ways:
            yield Statement("disputed", "cell_contact")


def _dispute_notes(hearing: Hearing) -> Iterator[Ground]:
    """Yields verdict notes on disputes: unfounded, contradicted, or by uninvited members."""
    for member in hearing.members:
        if member.disputes_unsummoned:
            yield ground("confirmations.left_out_disputes", name=member.row.statement["name"])
        elif member.answered_both_ways:
            ways = {answer.way for answer in member.answers if answer.is_open_dispute}
            key = "two_answers" if "cell_contact" in ways else "two_answers_device"
            yield ground(f"confirmations.{key}", name=member.row.statement["name"])
    unfounded = (answer.outcome == "unfounded" for row in hearing.members for answer in row.answers)
    if count := sum(unfounded):
        yield ground("confirmations.unfounded", n=count)
