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
        """Whether this member was drawn for a telephone call, and has not answered independently.

        After a recovery, an answer from a device does not replace the call, because the device may
        be the lost one.
        """
        if self.row.sampled and "recovered_at" in self.row.statement:
            return not any(answer.way == "call" for answer in self.answers)
        statement = self.counted
        lacks_independent_answer = not statement or (statement.answer, statement.way) == (
            "confirmed",
            "cell_contact",
        )
        return self.row.sampled and lacks_independent_answer

    @property
    def is_call_required(self) -> bool:
        """Whether the call is about something that other members' confirmations cannot settle."""
        statement = self.row.statement
        return self.to_call and ("recovered_at" in statement or statement["part"] == "put_out")

    @property
    def has_answered_in_full(self) -> bool:
        """Whether a trusted device has answered after being shown more than a link shows."""
        statement = self.counted
        return bool(statement and statement.way == "device" and not statement.is_abridged)

    @property
    def outdated(self) -> Outdated | None:
        return None if self.counted else why_outdated(self.row, self.answers)

    @property
    def disputes_unsummoned(self) -> bool:
        return not self.row.person and bool(self.counted and self.counted.answer == "disputed")

    @property
    def answered_both_ways(self) -> bool:
        """Whether the member's device confirmed while a dispute through the cell is open."""
        has_confirmed = bool(self.counted and self.counted.answer == "confirmed")
        return has_confirmed and any(answer.is_open_dispute for answer in self.answers)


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
    requests = queries.of_session(conn, session_id)
    member_ids = [row.member_id for row in requests if row.member_id]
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
        for row in requests
    ]
    member_devices = devices.of_members(conn, member_ids)
    enrolled_member_ids = {device.member_id for device in member_devices if not device.revoked_at}
    renamed_member_ids = {
        member_id for member_id in enrolled_member_ids if not devices_of(conn, member_id)
    }
    unchecked_card_ids = {
        row.id for row in member_devices if row.way == "card" and row.checked_at is None
    }
    never_trusted_ids = {device_id for device_id, hold in holds.items() if hold.since is None}
    seen_device_ids = {row.id for row in member_devices} - unchecked_card_ids - never_trusted_ids
    round_ = queries.round_of(conn, session_id)
    doubted_device_ids = doubted_devices(conn, *cell) if cell else set()
    return Hearing(
        round=round_,
        members=members,
        holds=holds,
        renamed=renamed_member_ids,
        anybody_enrolled=bool(member_devices),
        seen=seen_device_ids,
        with_device=enrolled_member_ids - renamed_member_ids,
        doubted=doubted_device_ids,
    )


async def members_statements(services: CoreServices, report: ReceivedReport) -> Outside:
    """Returns the members' confirmations and disputes, for the witness part of the verdict."""
    hearing = await services.database.read(load_hearing, report.session_id)
    return Outside(
        grounds=(
            *obstacles(hearing, services.config),
            *_dispute_notes(hearing),
            *_outdated_notes(hearing, services.clock()),
            *_card_notes(hearing),
            *_enrolment_notes(hearing),
            *_limit_notes(hearing, services.clock()),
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


def _outdated_notes(hearing: Hearing, now: datetime) -> Iterator[Ground]:
    """Yields notes on confirmations that a later change has voided."""
    summoned_members = [member for member in hearing.members if member.row.person]
    can_answer = any(now < member.row.expires_at for member in summoned_members)
    remedy = phrase("witnesses.remedy_device") if can_answer else ""
    for reason, count in Counter(member.outdated for member in summoned_members).items():
        if reason:
            yield ground(f"confirmations.{reason}", n=count, remedy=remedy)


def _limit_notes(hearing: Hearing, now: datetime) -> Iterator[Ground]:
    """Yields notes on what further answers can no longer confirm."""
    requests = [member.row for member in hearing.members if member.row.person]
    if requests and all("record" not in row.statement for row in requests):
        yield ground("confirmations.earlier")
    if requests and all(row.expires_at <= now for row in requests):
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
    yield from _delivery_notes(hearing.members, hearing.round, config)
    renamed_count = sum(
        member.row.member_id in hearing.renamed
        and not (member.counted and member.counted.way == "device")
        for member in hearing.members
    )
    if renamed_count:
        key = "confirmations.renamed_several" if renamed_count > 1 else "confirmations.renamed"
        yield ground(key, n=renamed_count)
    if call_count := sum(member.is_call_required for member in hearing.members):
        yield ground("confirmations.to_call", n=call_count)


def _delivery_notes(
    members: Sequence[AskedMember], round_: ConfirmationRoundRow, config: Config
) -> Iterator[Ground]:
    """Yields notes on the members who have no counted answer and whom no link has reached."""
    silent_members = [member for member in members if member.counted is None]
    channels = direct.channels(config)
    members_without_link = [member for member in silent_members if not member.links]
    held_back_count = sum(
        bool(member.contact.addresses(channels)) for member in members_without_link
    )
    no_address_count = len(members_without_link) - held_back_count
    failed_count = sum(_all_links_failed(member) for member in silent_members)
    if not round_.with_register:
        yield ground("confirmations.no_register")
    elif no_address_count:
        key = "confirmations.no_contact" if channels else "confirmations.no_channel"
        yield ground(key, n=no_address_count)
    if held_back_count:
        yield ground("confirmations.held_back", n=held_back_count)
    if failed_count:
        yield ground("confirmations.not_delivered", n=failed_count)


def _all_links_failed(member: AskedMember) -> bool:
    return bool(member.links) and all(link.state == "failed" for link in member.links)


def _enrolment_notes(hearing: Hearing) -> Iterator[Ground]:
    """Notes in the verdict that no member has an enrolled device on which to confirm."""
    if any(member.row.member_id for member in hearing.members) and not hearing.anybody_enrolled:
        yield ground("confirmations.nobody_enrolled")


def _card_notes(hearing: Hearing) -> Iterator[Ground]:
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
    outcomes = [answer.outcome for member in hearing.members for answer in member.answers]
    if unfounded_count := outcomes.count("unfounded"):
        yield ground("confirmations.unfounded", n=unfounded_count)
