"""Revoking a lost device's key, as seen by the session law and by the verifier."""

import json
import secrets
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from server.accounts.identity.sign_in import add_factor
from server.base.keys import token_hash
from server.config import Config
from server.http.authenticate import csrf_token
from server.http.services import Services
from server.session.law.devices import MAX_DEVICE_KEYS
from server.session.law.refusal import Unlawful
from server.session.log import events
from server.store.accounts import accounts
from server.store.database import Connection
from server.store.meeting import events as event_store
from server.store.meeting import recoveries
from server.store.tables.accounts import account, sign_in
from server.store.tables.meeting import session
from server.store.tables.people import role
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from tests.support.live_session import SESSION, Person, inhabited
from tests.support.meeting import Meeting, at_vote
from tests.support.settings import settings
from voting.signing import PrivateKey, canonical_bytes, statement_hash, to_base64url

# ---- the law


def voting() -> Meeting:
    return at_vote().open_vote().cast("p02", "approve")


def test_revoked_key_cannot_vote_but_earlier_ballot_counts():
    m = voting()
    lost = m.keys["p02"]
    late = m.ballot("p02", "disapprove")
    m.give("p02", "revoke-device", key_id=lost.key_id)
    assert m.refused("p02", "cast-ballot", **late).code == "device_key_revoked"
    assert m.state.motions["m1"].ballots["p02"].choice == "approve"
    m.certify("p02").cast("p02", "abstain")
    assert m.state.motions["m1"].ballots["p02"].choice == "abstain"
    assert intact(m) == []


def test_device_key_revocation_is_owner_only_and_idempotent():
    m = voting()
    key_id = m.keys["p02"].key_id
    assert m.refused("p03", "revoke-device", key_id=key_id).code == "device_not_certified"
    m.give("p02", "revoke-device", key_id=key_id)
    seq = m.state.seq
    m.give("p02", "revoke-device", key_id=key_id)
    assert m.state.seq == seq
    shown = m.view("p02").my_keys
    assert [key.revoked_at is not None for key in shown] == [True]


def test_check_in_with_revoked_key_is_refused():
    m = at_vote().drop("p04").connect("p04").certify("p04")
    m.give("p04", "leave").give("p04", "revoke-device", key_id=m.keys["p04"].key_id)
    with pytest.raises(Unlawful, match="device_key_revoked"):
        m.check_in("p04")


# ---- the verifier, of logs that an operator wrote


def intact(m: Meeting) -> list[str]:
    rows = ({**x.header(), "hash": x.hash, "salt": x.salt, "body": x.body} for x in m.entries)
    findings = Findings()
    log = read_log([canonical_bytes(row) for row in rows], findings)
    read_session(log, findings)
    return [finding.sentence for finding in findings.found if finding.level == "broken"]


def test_verifier_reports_ballot_signed_by_revoked_key():
    m = voting()
    late = m.ballot("p02", "disapprove")
    m.append([events.DeviceKeyRevoked("p02", m.keys["p02"].key_id, "reset")], events.SYSTEM)
    line = m.state.seq
    forced = events.BallotCast(late["ballot"], late["signature"], statement_hash(late["ballot"]))
    m.append([forced], "p02")
    assert intact(m) == [f"Phiếu ở dòng {line + 1} ký bằng khóa máy đã thu hồi ở dòng {line}."]


@pytest.mark.parametrize("actor", ["p03", "system"])
def test_verifier_reports_unauthorised_key_revocation(actor: str):
    m = voting()
    m.append([events.DeviceKeyRevoked("p02", m.keys["p02"].key_id, "member")], actor)
    assert f"Thu hồi khóa máy ở dòng {m.state.seq} không hợp lệ." in intact(m)


# ---- over the wire: what ends a sign-in ends its keys


@pytest.fixture
async def town(tmp_path: Path) -> AsyncIterator[tuple[dict[str, Person], Services]]:
    async with inhabited(Config.load(settings(tmp_path))) as town:
        yield town


async def revocations(services: Services) -> list[tuple[str, dict[str, Any]]]:
    lines = await services.database.read(event_store.entries_after, SESSION, 0)
    revoked = [line for line in lines if line.type == "device-key-revoked"]
    return [(line.actor, json.loads(line.body)["data"]) for line in revoked]


async def test_revoking_sign_in_revokes_its_device_key(town: Any):
    people, services = town
    lost = people["p02"]
    await lost.certify()
    url = f"http://{lost.address}/api/me/sign-ins/signin2"
    answer = await lost.http.delete(url, headers=lost.headers)
    assert answer.status_code == 200, answer.text
    expected = {"person": "p02", "key_id": lost.key.key_id, "by": "member"}
    assert await revocations(services) == [("p02", expected)]


async def test_removing_a_factor_keeps_the_device_key_of_the_device_that_does_it(town: Any):
    people, services = town
    member = people["p02"]
    await member.certify()
    for kind in ("totp", "card"):
        factor = "account2", kind, kind, "", datetime.now(UTC)
        await services.database.write(add_factor, services.keys, *factor, confirmed=True)
    url = f"http://{member.address}/api/me/factors/card"
    answer = await member.http.delete(url, headers=member.headers)
    assert answer.status_code == 200, answer.text
    assert await revocations(services) == []


async def test_account_reset_revokes_members_device_keys(town: Any):
    people, services = town
    lost, secretary = people["p02"], people["p01"]
    await lost.certify()
    base = f"http://{secretary.address}/api"
    body = {"reason": "Mất điện thoại ở chợ"}
    reset = await secretary.http.post(
        f"{base}/members/member2/reset", json=body, headers=secretary.headers
    )
    assert reset.status_code == 200, reset.text
    assert await revocations(services) == []
    headers = await administrator(services, secretary.headers)
    approve = f"{base}/admin/resets/{reset.json()['id']}/approve"
    done = await secretary.http.post(approve, headers=headers)
    assert done.status_code == 200, done.text
    expected = {"person": "p02", "key_id": lost.key.key_id, "by": "reset"}
    assert await revocations(services) == [("system", expected)]
    (recovery,) = (await services.session.state(SESSION)).recoveries
    assert (recovery.person, recovery.how, recovery.approver) == ("p02", "", "A")


async def test_recovery_that_the_log_missed_is_stated_once_before_the_next_device_key(town: Any):
    people, services = town
    now = datetime.now(UTC)
    for reset_id, approved_at in (("before the summons", now - timedelta(days=90)), ("new", now)):
        row = {"id": reset_id, "account_id": "account2", "reason": "", "requested_at": approved_at}
        row |= {"approved_at": approved_at, "secretary_id": "account1", "verified_by": "in_person"}
        row |= {"administrator_id": "account3"}
        await services.database.write(accounts.request_reset, row)
    await people["p02"].certify()
    await people["p03"].certify()
    lines = await services.database.read(event_store.entries_after, SESSION, 0)
    types = [line.type for line in lines if line.type in ("account-recovered", "device-certified")]
    assert types == ["account-recovered", "device-certified", "device-certified"]


async def test_recovery_skips_a_session_whose_convening_wrote_no_log(town: Any):
    database = town[1].database
    (seat,) = await database.read(recoveries.seats_of, ["account2"])
    assert seat.session_id == SESSION
    await database.write(lambda conn: conn.execute(session.update().values(head_seq=0)).close())
    assert await database.read(recoveries.seats_of, ["account2"]) == []


async def administrator(services: Services, like: dict[str, str]) -> dict[str, str]:
    token, now = secrets.token_urlsafe(32), datetime.now(UTC)

    def write(conn: Connection) -> None:
        conn.execute(account.insert().values(id="admin", phone="0999", name="A", created_at=now))
        grant = {"id": "r9", "account_id": "admin", "role": "administrator", "granted_at": now}
        conn.execute(role.insert().values(**grant))
        times = dict.fromkeys(("created_at", "last_seen_at", "factor_at", "stepped_up_at"), now)
        conn.execute(
            sign_in.insert().values(
                id="signin9",
                token_hash=token_hash(token),
                account_id="admin",
                expires_at=now + timedelta(hours=1),
                **times,
            )
        )

    await services.database.write(write)
    csrf = csrf_token(services.keys, "signin9")
    return like | {"Cookie": f"chibo={token}", "X-CSRF": csrf}


async def test_member_exceeding_device_key_limit_in_session_gets_409(town: Any):
    """Each key adds a log entry, which the upper committee also stores."""
    people, _ = town
    member = people["p02"]
    first = member.key
    for _ in range(MAX_DEVICE_KEYS):
        await member.certify()
        member.key = PrivateKey.generate()
    body = {"spki": to_base64url(member.key.public.spki), "label": "máy thử"}
    one_more = await member.post("device-keys", body)
    assert (one_more.status_code, one_more.json()["code"]) == (409, "device_keys_too_many")
    member.key = first
    await member.certify()  # those that it has stay good
    await people["p03"].certify()
