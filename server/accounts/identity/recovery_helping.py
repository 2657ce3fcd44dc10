"""The leaders' side of a recovery: one verifies the member and types the code, another approves.

The first has every right that the account has, or administers it. At least one of the two leads
the cell that manages the account. Neither sees the link that the approval creates.
"""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from server.accounts.identity import (
    access_grants,
    back_in,
    links,
    recovery,
    second_person,
    throttling,
)
from server.accounts.identity import recovery_models as models
from server.accounts.identity.device_keys import revoke_device_keys
from server.accounts.identity.queries import control, recoveries, throttle
from server.accounts.identity.recovery_waiting import STEP_LASTS, hash_of_code, link_token
from server.accounts.identity.second_leader import are_two_people, would_make_dependent
from server.accounts.identity.tables import RecoveryRequestRow
from server.accounts.messages.queue import enqueue_news, enqueue_push
from server.base.errors import BadInput, Conflict, Forbidden, NotFound, Refused
from server.base.keys import Keyring, new_id
from server.base.names import is_generated_number, namesake_labels
from server.base.texts import say
from server.http.call import Call
from server.http.services import Services
from server.store.accounts import accounts, people, sign_ins
from server.store.caller import Actor
from server.store.database import Connection
from server.store.meeting.recoveries import account_at, seats_of
from server.store.tables.accounts import AccountRow

TYPING = throttling.Limit("recovery-code", 10, timedelta(seconds=30))
NUMBER_WATCHED = timedelta(days=90)


@dataclass(frozen=True, slots=True)
class Approvers:
    asked: list[str]  # the cell's other leaders, else the administrators
    reserves: list[str]  # administrators who are not asked, in case no leader can be reached
    dependent: list[str]  # leaders who are not asked, because one person may hold both accounts

    def __contains__(self, account_id: str | None) -> bool:
        return account_id in self.asked or account_id in self.reserves


def _approvers(conn: Connection, verifier_id: str | None, account_id: str, day: date) -> Approvers:
    leaders = control.holders(conn, "vouch", account_id, day)
    administrators = []
    if verifier_id in leaders:
        administrators = control.holders(conn, "administer", account_id, day)
    other_people = [person for person in (*leaders, *administrators) if person != verifier_id]
    independent = [one for one in other_people if are_two_people(conn, one, verifier_id or "", day)]
    asked_leaders = [leader for leader in leaders if leader in independent]
    reserves = [person for person in independent if person not in leaders]
    dependent = [
        leader for leader in leaders if leader in other_people and leader not in independent
    ]
    return (
        Approvers(asked_leaders, reserves, dependent)
        if asked_leaders
        else Approvers(reserves, [], dependent)
    )


def _require_may_start(conn: Connection, actor: Actor, account_id: str) -> None:
    """Raises Refused, naming who can help, unless the actor may start and somebody can approve."""
    if not control.allows(conn, actor.account_id, "recover", account_id, actor.today):
        raise _refusal(conn, actor, account_id)
    approvers = _approvers(conn, actor.account_id, account_id, actor.today)
    if approvers.asked:
        return
    if approvers.dependent:
        names = control.names(conn, approvers.dependent)
        raise Conflict("recovery_approver_dependent", names=names)
    if control.holders(conn, "vouch", account_id, actor.today):
        raise Conflict("recovery_without_approver")
    raise control.refusal(conn, "vouch", account_id, actor.today)


def _refusal(conn: Connection, actor: Actor, account_id: str) -> Refused:
    if actor.account_id == account_id:
        return Forbidden("recovery_own")
    if not control.allows(conn, actor.account_id, "vouch", account_id, actor.today):
        return control.refusal(conn, "vouch", account_id, actor.today)
    if starters := control.holders(conn, "recover", account_id, actor.today):
        return Forbidden("recovery_outranked", names=control.names(conn, starters))
    return Forbidden("recovery_only_at_host")


async def _account_to_recover(call: Call) -> AccountRow:
    account = await recovery.account_of_member(call, "recover")
    await call.services.database.read(_require_may_start, call.actor, account.id)
    return account


async def show_recovery_facts(call: Call) -> models.RecoveryFacts:
    """Returns the number to call back, the warnings and who would approve the member's recovery."""
    account = await _account_to_recover(call)
    return await call.services.database.read(_facts, call.actor, call.actor.account_id, account.id)


def _facts(
    conn: Connection, reader: Actor, verifier_id: str | None, account_id: str
) -> models.RecoveryFacts:
    account = accounts.by_id(conn, account_id)
    assert account is not None
    approvers = _approvers(conn, verifier_id, account_id, reader.today)
    connected_accounts = recoveries.in_session(conn, [account_id, *approvers.asked])
    change = recoveries.last_number_change(conn, account_id, reader.now - NUMBER_WATCHED)
    makes_dependent = would_make_dependent(conn, verifier_id or "", account_id, reader.today)
    better = (
        control.holders(conn, "administer", account_id, reader.today) if makes_dependent else []
    )
    return models.RecoveryFacts(
        name=_namesake_label(conn, account_id) or account.name,
        phone=None if is_generated_number(account.phone) else account.phone,
        in_session=account_id in connected_accounts,
        number_change=models.NumberChange(at=change[0], by=change[1]) if change else None,
        approvers=[
            models.RecoveryApprover(
                name=accounts.name_of(conn, id_), in_session=id_ in connected_accounts
            )
            for id_ in approvers.asked
        ],
        reserves=[accounts.name_of(conn, id_) for id_ in approvers.reserves],
        dependent=[accounts.name_of(conn, id_) for id_ in approvers.dependent],
        makes_dependent=makes_dependent,
        better_verifiers=[accounts.name_of(conn, id_) for id_ in better],
        may_issue_card=control.allows(conn, reader.account_id, "card", account_id, reader.today),
    )


def _namesake_label(conn: Connection, account_id: str) -> str | None:
    home = control.load(conn, account_id).home
    if home is None:
        return None
    return namesake_labels(people.current_members(conn, home.cell_id)).get(home.id)


async def find_waiting_browser(call: Call[models.RecoveryCodeBody]) -> models.WaitingBrowser:
    """Describes the browser that shows a code, without using the code. Rate limited."""
    account = await _account_to_recover(call)
    return models.WaitingBrowser.from_row(await _request_with_code(call, account.id))


async def _request_with_code(
    call: Call[models.RecoveryCodeBody], account_id: str
) -> RecoveryRequestRow:
    database = call.services.database
    keys = call.services.keys
    code_hash = hash_of_code(keys, call.body.code)
    attempt = throttling.key(keys, TYPING, call.account_id)
    await database.write(throttling.count_attempt, [attempt], call.now)
    row = await database.read(lambda conn: recoveries.find(conn, code_hash=code_hash))
    if row is None or row.state != "shown" or row.expires_at <= call.now:
        raise _code_refusal(row, account_id, call.now)
    # Anybody can get a right code, so one must not clear the earlier failures.
    await database.write(throttle.refund_attempt, [attempt.hash])
    return row


def _code_refusal(row: RecoveryRequestRow | None, account_id: str, now: datetime) -> Refused:
    """A leader who comes second must not ask for a new code, which would end the first request."""
    if row and row.account_id == account_id and row.state != "ended" and row.expires_at > now:
        return Conflict("recovery_code_typed")
    return BadInput("recovery_code_unknown")


async def start_recovery(call: Call[models.StartRecoveryBody]) -> models.Recovery:
    """Records that the caller has verified the member behind a code, and asks a second person."""
    account = await _account_to_recover(call)
    if call.body.verified_by == "call" and is_generated_number(account.phone):
        raise BadInput("recovery_without_number")
    row = await _request_with_code(call, account.id)
    started_recovery = await call.services.database.write(_start, call, account, row)
    for seat in await call.services.database.read(seats_of, [account.id]):
        await call.services.session.record_recovery_wait(
            seat.session_id, seat.person, row.created_at, call.now + STEP_LASTS, call.now
        )
    return started_recovery


def _start(
    conn: Connection,
    call: Call[models.StartRecoveryBody],
    account: AccountRow,
    row: RecoveryRequestRow,
) -> models.Recovery:
    actor = call.actor
    now = call.now
    access_grants.prepare_grant(conn, access_grants.RECOVERY_ASKED, actor, account.id)
    back_in.close_recoveries(conn, account.id, now)
    verification = {
        "account_id": account.id,
        "verifier_id": actor.account_id,
        "verified_by": call.body.verified_by,
        "verified_at": now,
    }
    if not recoveries.advance(conn, row, "verified", **verification, expires_at=now + STEP_LASTS):
        raise _code_refusal(recoveries.find(conn, id=row.id), account.id, now)
    words = {"by": accounts.name_of(conn, actor.account_id), "name": account.name}
    words |= {"link": second_person.PAGE, "request": row.id}
    asked_approvers = _approvers(conn, actor.account_id, account.id, actor.today).asked
    access_grants.notify_accounts(conn, "recovery_waits", asked_approvers, words, now)
    # The approval will end the old devices' subscriptions, so they are told now.
    enqueue_push(conn, "recovery", _home_entries(conn, account.id), now)
    actor.audit(conn, "recovery.start", account.name, account.id)
    return _view(conn, actor, _request(conn, row.id))


def _home_entries(conn: Connection, account_id: str) -> list[str]:
    home = control.load(conn, account_id).home
    return [home.id] if home else []


async def list_recoveries(call: Call) -> models.Recoveries:
    """Lists the recoveries that wait for the caller's approval, and those that they started."""
    return await call.services.database.read(_recoveries, call.actor)


def _recoveries(conn: Connection, actor: Actor) -> models.Recoveries:
    request_views = [
        _view(conn, actor, row)
        for row in recoveries.typed(conn, actor.now)
        if _is_own(conn, actor, row) or (row.state == "verified" and _may_decide(conn, actor, row))
    ]
    return models.Recoveries(recoveries=request_views)


def _is_own(conn: Connection, actor: Actor, row: RecoveryRequestRow) -> bool:
    return row.verifier_id == actor.account_id and _verifier_has_right(conn, row, actor.today)


def _may_decide(conn: Connection, actor: Actor, row: RecoveryRequestRow) -> bool:
    if not _verifier_has_right(conn, row, actor.today):
        return False
    return actor.account_id in _approvers(conn, row.verifier_id, row.account_id or "", actor.today)


def _verifier_has_right(conn: Connection, row: RecoveryRequestRow, day: date) -> bool:
    return control.allows(conn, row.verifier_id, "recover", row.account_id or "", day)


def _view(conn: Connection, reader: Actor, row: RecoveryRequestRow) -> models.Recovery:
    signed_in = sign_ins.latest_since(row.account_id, row.verified_at)
    return models.Recovery.from_row(
        row,
        signed_in_at=conn.scalar(signed_in),
        member=_facts(conn, reader, row.verifier_id, row.account_id or ""),
        browser=models.WaitingBrowser.from_row(row),
        verifier=accounts.name_of(conn, row.verifier_id),
        own=row.verifier_id == reader.account_id,
    )


def _request(conn: Connection, request_id: str) -> RecoveryRequestRow:
    row = recoveries.find(conn, id=request_id)
    if row is None or row.account_id is None:
        raise NotFound
    return row


async def decide_recovery(call: Call[models.RecoveryDecisionBody]) -> models.Recoveries:
    """Approves or refuses a recovery. Approving ends all of the member's credentials but the card.

    Whoever started the recovery can only withdraw it.
    """
    services = call.services
    actor = call.actor
    request_id = call.path["recovery_id"]
    if call.body.approve:
        row = await services.database.read(_open_request, actor, request_id)
        account_id = row.account_id or ""
        chairs = await _chairs(services, account_id)
        await services.database.write(_approve, services.keys, actor, request_id, chairs)
        await revoke_device_keys(services, account_id, "reset", call.now)
    else:
        await services.database.write(_refuse, actor, request_id)
    return await list_recoveries(call)


def _open_request(conn: Connection, actor: Actor, request_id: str) -> RecoveryRequestRow:
    row = _request(conn, request_id)
    if not (_is_own(conn, actor, row) or _may_decide(conn, actor, row)):
        raise NotFound
    if row.state != "verified" or row.expires_at <= actor.now:
        raise Conflict("approval_over")
    return row


async def _chairs(services: Services, account_id: str) -> set[str]:
    """Returns the chairs of the sessions that the member is summoned to and that have not ended."""
    chairs = set()
    for seat in await services.database.read(seats_of, [account_id]):
        state = await services.session.state(seat.session_id)
        chair = await services.database.read(account_at, seat.session_id, state.chair)
        if chair:
            chairs.add(chair)
    return chairs


def _refuse(conn: Connection, actor: Actor, request_id: str) -> None:
    row = _open_request(conn, actor, request_id)
    if not recoveries.end(conn, row, actor.now):
        raise Conflict("approval_over")
    name = accounts.name_of(conn, row.account_id)
    words = {"by": accounts.name_of(conn, actor.account_id), "name": name}
    recipients = {row.verifier_id or "", row.account_id or ""} - {actor.account_id}
    access_grants.notify_accounts(conn, "recovery_refused", recipients, words, actor.now)
    actor.audit(conn, "recovery.refuse", name, row.account_id)


def _approve(
    conn: Connection, keys: Keyring, actor: Actor, request_id: str, chairs: set[str]
) -> None:
    now = actor.now
    account_id = _request(conn, request_id).account_id or ""
    control.lock(conn, account_id)
    row = _open_request(conn, actor, request_id)
    if row.verifier_id == actor.account_id:
        raise Forbidden("second_person_needed")
    account = control.load(conn, account_id)
    other_cell_decides = any(cell_id != account.managing_cell for _, cell_id in account.offices)
    expires_at = now + (recovery.RESET_LINK_LASTS if other_cell_decides else STEP_LASTS)
    if not recoveries.advance(conn, row, "approved", expires_at=expires_at):
        raise Conflict("approval_over")
    accounts.close_request_notices(conn, "recovery_waits", row.id, now)
    recipients = {*chairs, *recovery.leaders_over(conn, account_id), row.verifier_id or ""}
    asker = accounts.name_of(conn, row.verifier_id)
    access_grants.prepare_grant(
        conn, access_grants.RECOVERY, actor, account_id, recipients, asker=asker
    )
    enqueue_news(conn, "recovered", _home_entries(conn, account_id), now, now)
    back_in.close_resets(conn, account_id, now)  # approving one would end the new link
    _record_reset(conn, actor, row)
    # The verifier is the issuer, because using the link checks the issuer's rights again.
    issuer = Actor(row.verifier_id, now, new_id)
    token = link_token(keys, row)
    link_id = recovery.write_link(conn, issuer, account_id, links.RECOVERY, token, expires_at)
    second_person.ask_about_reset(conn, issuer, account_id, link_id)
    actor.audit(conn, "recovery.approve", accounts.name_of(conn, account_id), account_id)


def _record_reset(conn: Connection, approver: Actor, row: RecoveryRequestRow) -> None:
    values = {
        "id": row.id,
        "account_id": row.account_id,
        "reason": say("recovery_request.reason"),
        "requested_at": row.verified_at,
        "secretary_id": row.verifier_id,
        "verified_by": row.verified_by,
        "administrator_id": approver.account_id,
        "approved_at": approver.now,
    }
    accounts.request_reset(conn, values)
