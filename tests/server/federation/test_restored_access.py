"""Access that was withdrawn after a backup stays withdrawn when either side is restored."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any, get_args

import httpx
import pyotp
import pytest

from server.accounts.identity import recovery_codes
from server.accounts.identity.installation import first_administrator_link
from server.accounts.identity.queries import control, outside_identities
from server.accounts.identity.sign_in import add_factor
from server.base.keys import new_id
from server.base.times import vietnam_day
from server.federation.queries import register
from server.ops.backup.restored_copy import take_over
from server.ops.onboarding.queries.rosters import RosterWrites, write_rosters
from server.ops.recovery import revocations
from server.ops.recovery.queries import REAPPLY
from server.oversight.enrolment.devices import held_devices
from server.store.accounts import accounts, assignments, member_periods, people
from server.store.columns import whole_schema
from server.store.database import Connection
from server.store.federation import outbox, peer_keys, peers, restore_waits
from server.store.meeting import recoveries
from server.store.tables.accounts import factor
from server.store.tables.federation import RevocationKind, held_revocation
from server.store.tables.meeting import summons
from tests.server.oversight.confirmations.members import (
    MEMBERS,
    Phone,
    invitation,
    registered,
    visitor,
)
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    introduce,
    meeting_of,
    ok,
    send_once,
)
from tests.support.people import add_role
from tests.support.restoring import backed_up, restored
from tests.support.site import HASHED, PASSWORD
from tests.support.snapshots import from_snapshot
from tests.support.waiting import until

NEW_PASSWORD = "mat khau moi de thu 2"
NAMES = {
    "admin": "Đinh Thị Vân",
    "chung": "Lò Văn Chung",
    "men": "Hà Thị Mến",
    "thinh": "Quàng Văn Thịnh",
}


def now() -> datetime:
    return datetime.now(UTC)


async def run(site: Installation, statement: Any) -> None:
    await site.services.database.write(lambda conn: conn.execute(statement))


async def rows(site: Installation, table: str) -> list[Any]:
    query = whole_schema().tables[table].select()
    return await site.services.database.read(lambda conn: conn.execute(query).all())


async def exchange(cell: Installation) -> None:
    """Syncs rosters and revocations, trying the roster first as after a failed access check."""
    for peer in await rows(cell, "peer"):
        await cell.services.database.write(outbox.end_backoff, peer.id, now())
    await send_once(cell.services, "formats")
    roster = "roster_list", "roster"
    await send_once(cell.services, *roster, "comparison", "access_revocation", "access_check")
    await send_once(cell.services, *roster)


@dataclass
class Person:
    """A test user with password, authenticator and browser. `id` is account and member id."""

    site: Installation
    id: str
    secret: str = field(default_factory=pyotp.random_base32)
    cookies: httpx.Cookies | None = None
    csrf: str = ""

    @property
    def entry(self) -> dict[str, str]:
        phone = f"090000010{list(NAMES).index(self.id)}"
        return {"name": NAMES[self.id], "phone": phone, "kind": "official"}

    def create(self, conn: Connection, role: str, cell_id: str | None) -> None:
        people.create_account(conn, self.id, self.entry["phone"], NAMES[self.id], now())
        accounts.set_password(conn, self.id, HASHED)
        keys = self.site.services.keys
        add_factor(conn, keys, self.id, new_id(), "totp", self.secret, now(), confirmed=True)
        if cell_id:
            ids = {"id": self.id, "account_id": self.id, "cell_id": cell_id}
            people.create_member(conn, {**ids, **self.entry, "created_at": now()})
        if role:
            add_role(conn, self.id, role, now(), cell_id=cell_id, id=self.id)

    async def __call__(self, method: str, path: str, **body: Any) -> httpx.Response:
        headers = {"origin": self.site.url, "x-csrf": self.csrf}
        async with httpx.AsyncClient(cookies=self.cookies, headers=headers, timeout=60) as http:
            answer = await http.request(method, f"{self.site.url}/api/{path}", json=body or None)
        self.cookies = http.cookies
        return answer

    async def sign_in(self, password: str = PASSWORD, **code: str) -> str:
        """Signs in; returns "in" on success, otherwise the error code."""
        await run(self.site, factor.update().values(counter=-1))  # spares waiting for a new code
        code = code or {"kind": "totp", "code": pyotp.TOTP(self.secret).now()}
        answer = await self(
            "POST", "sign-in/password", phone=self.entry["phone"], password=password
        )
        if answer.is_success:
            answer = await self("POST", "sign-in/factor", **code)
        self.csrf = answer.json().get("csrf", "")
        return "in" if answer.is_success else answer.json()["code"]

    async def enrol_authenticator(self) -> str:
        secret = ok(await self("POST", "sign-in/totp"))["secret"]
        ok(await self("POST", "sign-in/totp/confirm", kind="totp", code=pyotp.TOTP(secret).now()))
        return str(secret)

    async def use_link(self, link: str, **more: str) -> None:
        token = link.partition("#")[2]
        ok(
            await self(
                "POST", "one-time-link/sign-in", token=token, new_password=NEW_PASSWORD, **more
            )
        )

    async def change_password(self) -> None:
        ok(await self("POST", "me/password", old_password=PASSWORD, new_password=NEW_PASSWORD))


class Cell:
    def __init__(self, pair: Pair) -> None:
        self.site, self.committee = pair
        self.admin, self.secretary, self.deputy, self.member = (Person(self.site, n) for n in NAMES)

    def create(self, conn: Connection) -> None:
        self.admin.create(conn, "administrator", None)
        self.secretary.create(conn, "secretary", "cell1")
        self.deputy.create(conn, "deputy", "cell1")
        self.member.create(conn, "", "cell1")
        summoned = {"member_id": "thinh", "person": "p05", "sent_at": now()}
        conn.execute(summons.insert().values(session_id=SESSION, **summoned))

    async def expel(self) -> None:
        await self.secretary.sign_in()
        left = {"left_at": str(vietnam_day(now())), "left_reason": "expelled"}
        ok(await self.secretary("PUT", "members/thinh", **self.member.entry, **left))

    async def reset_deputy(self) -> str:
        assert (await self.secretary.sign_in(), await self.admin.sign_in()) == ("in", "in")
        reset = ok(await self.secretary("POST", "members/men/reset", reason="Mất điện thoại"))
        return str(ok(await self.admin("POST", f"admin/resets/{reset['id']}/approve"))["link"])

    async def member_reads(self) -> bool:
        assert await self.member.sign_in() == "in"
        return (await self.member("GET", f"sessions/{SESSION}")).is_success

    async def registered(self) -> set[str]:
        read = self.committee.services.database.read
        return {row.person_id for row in await read(register.members_of, "installation1", "cell1")}


@pytest.fixture
async def cell(pair: Pair) -> Cell:
    return await from_snapshot(pair, registered_cell)


async def registered_cell(pair: Pair) -> Cell:
    created = Cell(pair)
    await created.site.hold(meeting_of(created.site))
    await created.site.services.database.write(created.create)
    await exchange(created.site)
    return created


def test_every_revocation_kind_has_handler_to_reapply_it_after_restore() -> None:
    assert set(REAPPLY) == set(get_args(RevocationKind)) - {"part"}


async def test_expulsion_and_account_reset_are_reapplied_after_restoring_old_backup(
    cell: Cell, monkeypatch
) -> None:
    monkeypatch.setattr(revocations, "BATCH", 1)
    phone = cell.deputy
    assert (await cell.member_reads(), await phone.sign_in()) == (True, "in")
    cookies, backup = phone.cookies, await backed_up(cell.site)
    await cell.expel()
    await cell.reset_deputy()
    await exchange(cell.site)
    held = [bytes.fromhex(row.encrypted) for row in await rows(cell.committee, "held_revocation")]
    assert len({len(record) for record in held}) == 1
    assert b"expelled" not in b"".join(held)
    entries = await rows(cell.committee, "register_entry")

    for _ in range(2):
        assert "--allow-sign-in" in await restored(cell.site, backup)
        phone.cookies = cookies
        assert (await phone("GET", "me")).status_code == 401
        assert await phone.sign_in() == "sign_in_waits"
        await exchange(cell.site)
        assert (await cell.member_reads(), await phone.sign_in()) == (False, "wrong_password")
        assert await rows(cell.committee, "register_entry") == entries

    await cell.secretary.sign_in()
    notices = (await cell.secretary("GET", "me/notices")).text
    assert "Đã thôi sinh hoạt: Quàng Văn Thịnh" in notices
    assert "cấp lại mật khẩu: Hà Thị Mến" in notices
    assert (await cell.secretary("POST", "members/men/invitation")).status_code == 409
    await phone.use_link(await cell.reset_deputy())
    assert await phone.sign_in(NEW_PASSWORD) == "wrong_code"
    phone.secret = await phone.enrol_authenticator()
    ok(await cell.secretary("PUT", "members/thinh", **cell.member.entry))
    await exchange(cell.site)

    await restored(cell.site, await backed_up(cell.site))  # this backup knows of the return
    await exchange(cell.site)
    assert (await cell.member_reads(), await phone.sign_in(NEW_PASSWORD)) == (True, "in")
    assert "thinh" in await cell.registered()


@pytest.mark.parametrize("reset_again", [False, True])
async def test_account_reset_replayed_after_restore_locks_out_unless_newer_reset(
    cell: Cell, reset_again: bool
) -> None:
    phone, backup = cell.deputy, await backed_up(cell.site)
    await cell.reset_deputy()
    await exchange(cell.site)
    await cell.committee.stop()
    await restored(cell.site, backup)
    await exchange(cell.site)
    assert await phone.sign_in() == "sign_in_waits"
    take_over(cell.site.config, now(), allow_sign_in=True)
    assert await phone.sign_in() == "in"
    await (phone.use_link(await cell.reset_deputy()) if reset_again else phone.change_password())
    await phone.sign_in(NEW_PASSWORD)
    phone.secret = await phone.enrol_authenticator()

    await cell.committee.start()
    await exchange(cell.site)
    assert (await phone("GET", "me")).is_success == reset_again
    assert await phone.sign_in(NEW_PASSWORD) == ("in" if reset_again else "wrong_password")


async def test_replaced_credentials_stay_revoked_after_both_sides_restore(cell: Cell) -> None:
    admin, services = cell.admin, cell.site.services
    write = services.database.write
    codes = await write(recovery_codes.replace, services.keys, "chung", now())
    code = {"kind": "recovery", "code": codes[0]}
    await write(outside_identities.link, "chung", "issuer", "subject", now())
    backups = [(site, await backed_up(site)) for site in (cell.committee, cell.site)]
    assert {await admin.sign_in(), await cell.member.sign_in()} == {"in"}
    assert await cell.secretary.sign_in(**code) == "in"
    await admin.change_password()
    await cell.member.enrol_authenticator()
    ok(await admin("PUT", "members/men/roles", roles=[]))
    await write(outside_identities.unlink, "chung", now())
    await exchange(cell.site)
    for site, backup in backups:
        await restored(site, backup)
        await exchange(cell.site)

    assert {await admin.sign_in(), await cell.member.sign_in()} == {"wrong_password"}
    assert await cell.secretary.sign_in(**code) == "wrong_code"
    assert await rows(cell.site, "outside_identity") == []
    write = cell.site.services.database.write
    assert await write(accounts.leaders_of, "cell1") == ["chung"]
    link = await write(first_administrator_link, cell.site.config, services.keys, now())
    await admin.use_link(link, name=admin.entry["name"], phone=admin.entry["phone"])
    assert await admin.sign_in(NEW_PASSWORD) == "in"
    assert ok(await admin("GET", "admin/resets"))["resets"] == []


async def test_imported_member_departure_and_role_end_are_reapplied_after_restore(cell: Cell):
    backup, writes = await backed_up(cell.site), RosterWrites()
    writes.changed_members["thinh"] = {"left_at": vietnam_day(now()), "left_reason": "died"}
    writes.ended_roles.add("men")
    await cell.site.services.database.write(write_rosters, writes, now())
    await exchange(cell.site)
    await restored(cell.site, backup)
    await exchange(cell.site)
    read = cell.site.services.database.read
    assert (await read(people.member_by_id, "thinh")).left_reason == "died"
    assert await read(accounts.leaders_of, "cell1") == ["chung"]


async def test_restored_cell_learns_of_members_expulsion_from_committees_roster(cell: Cell) -> None:
    backup = await backed_up(cell.site)
    await cell.expel()
    await exchange(cell.site)
    await run(cell.committee, held_revocation.update().values(encrypted="00"))
    await restored(cell.site, backup)
    await exchange(cell.site)
    assert (await cell.member_reads(), await cell.registered()) == (False, {"chung", "men"})
    await cell.admin.sign_in()
    notices = (await cell.admin("GET", "me/notices")).text
    assert "Không còn trong danh sách ở cấp trên" in notices
    assert "Đã thôi sinh hoạt" not in notices


async def test_older_backup_that_ran_by_mistake_costs_the_right_one_no_member(cell: Cell) -> None:
    older = await backed_up(cell.site, name="older")
    await cell.secretary.sign_in()
    newcomer = {"name": "Lò Thị Mới", "phone": "0900000177", "kind": "official"}
    new_id = ok(await cell.secretary("POST", "cells/cell1/members", **newcomer))["id"]
    await exchange(cell.site)
    newer = await backed_up(cell.site, name="newer")
    await cell.expel()
    await exchange(cell.site)

    await restored(cell.site, older)
    await exchange(cell.site)
    assert await cell.registered() == {"chung", "men"}
    await restored(cell.site, newer)
    await exchange(cell.site)
    assert await cell.registered() == {"chung", "men", new_id}


async def test_committee_holds_a_phone_after_a_recovery_outside_a_session_and_after_its_restore(
    cell: Cell,
) -> None:
    async def doubt_after_sending() -> str | None:
        await exchange(cell.site)
        await send_once(cell.site.services, "recoveries")
        peer_and_cell = "installation1", "cell1"
        held = await cell.committee.services.database.read(held_devices, *peer_and_cell)
        return next(iter(held.values()), None)

    await exchange(cell.site)
    registered_member = whole_schema().tables["registered_member"]
    await run(
        cell.committee, registered_member.update().filter_by(person_id="thinh").values(id="r3")
    )
    async with await cell.committee.officer() as officer, visitor(cell.committee) as http:
        await Phone(http, 3).enrolled(officer)
    backup = await backed_up(cell.committee)

    code = ok(await cell.member("POST", "recovery"))["code"]
    await cell.secretary.sign_in()
    verified = {"code": code, "verified_by": "call"}
    request = ok(await cell.secretary("POST", "members/thinh/recovery", **verified))
    assert await doubt_after_sending() is None
    await cell.deputy.sign_in()
    ok(await cell.deputy("POST", f"me/recoveries/{request['id']}", approve=True))
    assert await doubt_after_sending() == "recovered"

    await restored(cell.committee, backup)
    assert await doubt_after_sending() == "recovered"


async def test_restored_committee_recovers_revocations_from_cells(pair: Pair, tmp_path):
    site, committee = pair
    others = [Installation.prepare(tmp_path / name, "cell", name, name) for name in ("gone", "off")]
    for other in others:
        await other.start()
        await introduce(other, committee)
        await exchange(other)
        await other.stop()
    former, write = Person(committee, "men"), committee.services.database.write
    await write(former.create, "officer", None)
    grant = {"id": "g", "peer_id": "off", "cell_id": "c", "account_id": "men", "asked_at": now()}
    await write(assignments.request_grant, grant | {"until": now().date() + timedelta(days=9)})
    await registered(committee)
    await exchange(site)
    officer, admin = await committee.officer(), await committee.officer("administrator")
    async with officer, admin, visitor(committee) as http:
        lost, kept = [await Phone(http, n).enrolled(officer) for n in (1, 2)]
        await invitation(officer, 3)
        ok(await officer.post(f"{MEMBERS}/r1/contact", json={"contact": "0900000105"}))
        backup = await backed_up(committee)
        device = next(
            row for row in await rows(committee, "member_device") if row.member_id == "r1"
        )
        ok(await officer.post(f"{MEMBERS}/r1/devices/{device.id}/revoke", json={"disowned": True}))
        ok(await officer.post(f"{MEMBERS}/r1/contact", json={"contact": ""}))
        await write(assignments.end_grant, "g", now().date(), now())
        ok(await admin.delete("/api/admin/staff/men/roles/men"))
        ok(await admin.post("/api/admin/peers/gone/removal", json={"reason": "Mất máy"}))
    await exchange(site)

    await restored(committee, backup)
    read, later = committee.services.database.read, now() + 2 * restore_waits.PATIENCE
    assert await read(restore_waits.sign_in_waits, later)
    async with visitor(committee) as http:
        lost.http = kept.http = http
        assert (await lost.reads()).json()["code"] == "sign_in_waits"
        await exchange(site)
        assert await former.sign_in() == "sign_in_waits"  # the silent cell may know more
        assert not await read(restore_waits.sign_in_waits, later)
        await others[1].start()
        await exchange(others[1])
        await others[1].stop()
        assert [(await phone.reads()).status_code for phone in (lost, kept)] == [403, 200]
    assert await former.sign_in() == "in"
    assert (await former("GET", "officer/grants")).status_code == 403
    assert [row.id for row in await rows(committee, "peer") if not row.confirmed_at] == ["gone"]
    assert [row.id for row in await rows(committee, "member_device") if row.disowned] == [device.id]
    assert await rows(committee, "verified_contact") == []
    assert (await rows(committee, "reading_grant"))[0].ended_at
    assert all(r.used_at or r.revoked_at for r in await rows(committee, "enrolment_invitation"))


async def test_worker_reopens_sign_in_after_restore_of_either_side(cell: Cell) -> None:
    async def is_open(site: Installation) -> bool:
        return not await site.services.database.read(restore_waits.sign_in_waits, now())

    below, above = await backed_up(cell.site), await backed_up(cell.committee)
    async with cell.site.worker():
        await cell.expel()
        await until(lambda: rows(cell.committee, "held_revocation"))
        assert "--allow-sign-in" in await restored(cell.committee, above)
        await until(lambda: is_open(cell.committee))
    await restored(cell.site, below)
    async with cell.site.worker():
        await until(lambda: is_open(cell.site))
    assert not await cell.member_reads()


@pytest.mark.parametrize("recorded", [True, False])
async def test_restored_cell_keeps_a_suspension_and_leaves_the_register(cell: Cell, recorded: bool):
    backup, since = await backed_up(cell.site), vietnam_day(now()) - timedelta(days=3)
    await cell.secretary.sign_in()
    change = {"suspended": True, "detained": recorded, "effective_on": str(since)}
    ok(await cell.secretary("PUT", "members/thinh", **cell.member.entry, **change))
    await exchange(cell.site)
    if not recorded:  # as by an earlier release
        await run(cell.committee, held_revocation.delete())
    entries = await rows(cell.committee, "register_entry")
    await restored(cell.site, backup)
    await exchange(cell.site)
    assert await rows(cell.committee, "register_entry") == entries
    history = await cell.site.services.database.read(member_periods.history_of, "thinh")
    assert (history.member.suspended, history.member.detained) == (True, recorded)
    assert (history.stored("suspended").days == [since]) == recorded
    await cell.admin.sign_in()
    assert "đình chỉ sinh hoạt: Quàng Văn Thịnh" in (await cell.admin("GET", "me/notices")).text


async def test_used_card_codes_and_a_transferred_account_do_not_come_back(cell: Cell) -> None:
    services, secret, member = cell.site.services, pyotp.random_base32(), cell.member
    card = services.keys, "men", "card", "card", secret, now()
    await services.database.write(lambda conn: add_factor(conn, *card, confirmed=True))
    other = {"id": "cell2", "name": "Chi bộ 2", "created_at": now()}
    await services.database.write(people.create_cell, other)
    backup = await backed_up(cell.site)
    await cell.admin.sign_in()
    left = {"left_at": str(vietnam_day(now())), "left_reason": "transferred"}
    ok(await cell.admin("PUT", "members/thinh", **member.entry, **left))
    ok(await cell.admin("POST", "cells/cell2/members", **member.entry))
    assert await cell.deputy.sign_in(kind="card", code=pyotp.HOTP(secret).at(1)) == "in"
    await exchange(cell.site)
    await restored(cell.site, backup)
    await exchange(cell.site)

    assert [row.counter for row in await rows(cell.site, "factor") if row.id == "card"] == [1]
    await cell.secretary.sign_in()
    ok(await cell.secretary("PUT", "members/thinh", **member.entry))
    account = await cell.site.services.database.read(control.load, "thinh")
    assert account.managing_cell is None
    assert (await cell.secretary("POST", "members/thinh/reset", reason="Mất máy")).is_client_error


async def test_restored_committee_recovers_assignments_and_replaced_keys(pair: Pair) -> None:
    site, committee = pair
    write, today = committee.services.database.write, vietnam_day(now())
    cells = [("installation1", name) for name in ("taken", "freed", "of a new officer")]
    for name in ("men", "chung"):
        await write(Person(committee, name).create, "officer", None)
    await write(assignments.assign, cells[1], ["chung"], now())
    times = {"enrolled_at": now(), "confirmed_at": now()}
    await write(peers.put_peer, {"id": "far", "kind": "cell", "key_id": "0", "spki": "0", **times})
    backup = await backed_up(committee)
    await write(Person(committee, "thinh").create, "officer", None)
    for cell, officers in zip(cells, (["chung"], [], ["thinh"]), strict=True):
        await write(assignments.assign, cell, officers, now())

    def replace_key(conn: Connection, key: str) -> None:
        old = peers.peer_by_id(conn, "far")
        peer_keys.replace_key(conn, old, key, key, "administrator", now(), acceptance=key * 900)

    for key in "12":
        await write(replace_key, key)
    await exchange(site)
    await restored(committee, backup)
    await exchange(site)

    read = committee.services.database.read
    scope = await read(assignments.access_scope, "men", today)
    assert [scope.covers_cell(cell) for cell in cells] == [False, True, False]
    assert await read(peer_keys.keys_of, "far") == ["2", "1", "0"]
    assert await read(peer_keys.acceptances, "far") == ["1" * 900, "2" * 900]


@pytest.mark.parametrize("backed_up_when", ["shown", "verified", "approved", "used"])
async def test_restore_at_any_step_of_a_recovery_keeps_the_old_phone_out(
    cell: Cell, backed_up_when: str
) -> None:
    member = cell.member
    began = now() - timedelta(seconds=1)
    assert {await one.sign_in() for one in (member, cell.secretary, cell.deputy)} == {"in"}
    old_cookies = member.cookies
    backups = []

    async def reached(step: str) -> None:
        if step == backed_up_when and not backups:
            backups.append(await backed_up(cell.site))

    async def recover() -> tuple[str, str]:
        asked = ok(await cell.secretary("POST", "recovery"))
        await reached("shown")
        typed = {"code": asked["code"], "verified_by": "call"}
        request = ok(await cell.secretary("POST", "members/thinh/recovery", **typed))
        await reached("verified")
        ok(await cell.deputy("POST", f"me/recoveries/{request['id']}", approve=True))
        await reached("approved")
        link = ok(await cell.secretary("POST", "recovery/progress", secret=asked["secret"]))["link"]
        await cell.admin.use_link(link)  # in a browser that is signed in as nobody
        await reached("used")
        return asked["secret"], link.partition("#")[2]

    secret, token = await recover()
    await exchange(cell.site)
    await restored(cell.site, backups[0])
    assert await member.sign_in() != "in"
    await exchange(cell.site)

    member.cookies = old_cookies
    assert (await member("GET", "me")).status_code == 401
    assert await member.sign_in() == "wrong_password"
    assert ok(await cell.admin("POST", "recovery/progress", secret=secret))["state"] == "ended"
    reused = await cell.admin(
        "POST", "one-time-link/sign-in", token=token, new_password=NEW_PASSWORD
    )
    assert reused.json()["code"] == "link_unknown"
    stated = await cell.site.services.database.read(recoveries.since, SESSION, began)
    assert all(row.verifier_name for row in stated), "a lock is no recovery by the host's command"

    assert {await one.sign_in() for one in (cell.secretary, cell.deputy)} == {"in"}
    assert ok(await cell.deputy("GET", "me/recoveries"))["recoveries"] == []
    await recover()
    assert await member.sign_in(NEW_PASSWORD) == "wrong_code"  # the old authenticator
    await member.enrol_authenticator()
    assert (await member("GET", f"sessions/{SESSION}")).is_success
