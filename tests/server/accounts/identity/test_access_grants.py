"""No sequence of invitations, resets and other grants lets a user take over an account."""

from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import count, product
from pathlib import Path
from typing import Any

import pytest

from server.accounts.identity import access_grants
from server.base.keys import new_id
from server.base.texts import say, template
from server.routes import ROUTES
from server.store.accounts import accounts, people
from server.store.database import Connection
from server.store.tables.messages import notice
from tests.server.accounts.identity.links import NEW, token_of
from tests.support.site import HASHED, Browser
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village

STRANGER, COLLEAGUE = "0900000177", "0900000178"
GIVERS = {
    "member": MEMBER,
    "deputy": DEPUTY,
    "secretary": SECRETARY,
    "another cell's secretary": STRANGER,
    "administrator": COLLEAGUE,
}
# What each may become by opening an account that nobody has opened yet. "" is a plain member.
MAY_BECOME: dict[str, set[str]] = {
    "member": set(),
    "deputy": {"", "deputy"},
    "secretary": {"", "deputy", "secretary"},
    "another cell's secretary": set(),
    "administrator": {"", "deputy", "secretary", "officer", "administrator", "gone"},
}
TARGETS = ("", "deputy", "secretary", "administrator", "gone", "settled")


@dataclass
class Target:
    """A member whose account a test tries to take over.

    `kind` is their role, "gone" (moved to the other cell) or "settled" (has a password).
    """

    kind: str
    phone: str
    name: str
    account: str
    member: str
    own: bool  # they, or two people together, have decided who opens this account
    links: list[str] = field(default_factory=list)
    cards: list[list[str]] = field(default_factory=list)


class Hands(Village):
    """The village test site with a second cell and a signed-in browser for each role."""

    other_cell = ""
    browsers: dict[str, Browser]
    numbers: Iterator[int]

    async def settle(self) -> None:
        await super().settle()
        self.services.rate_limiter.enforced = False
        self.numbers = count(1)
        await self.person(MEMBER, "Quàng Văn Thịnh")
        await self.person(COLLEAGUE, "Mùa A Phong", "administrator")
        first = await self.signed_in(ADMINISTRATOR)
        cell = {"name": "Chi bộ bản Khác", "committee": "Đảng ủy xã Mường Tha"}
        self.other_cell = (await first.ok("POST", "/api/cells", cell))["id"]
        path = f"/api/cells/{self.other_cell}/members"
        body = {"name": "Vàng A Lạ", "phone": STRANGER, "kind": "official"}
        member = await first.ok("POST", path, body)
        await first.ok("PUT", f"/api/members/{member['id']}/roles", {"roles": ["secretary"]})
        await self.person(STRANGER, "Vàng A Lạ")
        self.browsers = {name: await self.signed_in(phone) for name, phone in GIVERS.items()}
        self.browsers["first administrator"] = first

    async def target(self, kind: str) -> Target:
        n = next(self.numbers)
        names = "ABCDEGHIKLMNOPQRSTUVXY"
        name = f"Lò Thị {names[n // 22 % 22]}{names[n % 22].lower()}"
        target = Target(kind, f"0911{n:06d}", name, new_id(), new_id(), own=kind == "settled")
        await self.services.database.write(self._enter, target)
        return target

    def _enter(self, conn: Connection, target: Target) -> None:
        now = self.clock() - timedelta(days=2)
        people.create_account(conn, target.account, target.phone, target.name, now)
        line = {"account_id": target.account, "name": target.name, "phone": target.phone}
        line |= {"kind": "official", "created_at": now}
        gone = {"left_at": now.date()} if target.kind == "gone" else {}
        people.create_member(conn, {**line, **gone, "id": target.member, "cell_id": self.cell_id})
        if target.kind == "gone":
            later = {"created_at": now + timedelta(hours=1)}
            people.create_member(
                conn, {**line, **later, "id": new_id(), "cell_id": self.other_cell}
            )
        if target.kind == "settled":
            accounts.set_password(conn, target.account, HASHED)
        if target.kind in ("deputy", "secretary", "officer", "administrator"):
            cell_id = self.cell_id if target.kind in ("deputy", "secretary") else None
            role = {"id": new_id(), "account_id": target.account, "role": target.kind}
            people.grant_role(conn, {**role, "cell_id": cell_id, "granted_at": now})

    async def act(self, act: str, giver: str, to: Target) -> bool:
        """Attempts a grant as `giver`, saves any link or card, and returns whether it worked."""
        browser, path = self.browsers[giver], f"/api/members/{to.member}"
        line = {"name": to.name, "phone": to.phone, "kind": "official"}
        match act:
            case "invitation" | "card":
                answer = await browser("POST", f"{path}/{act}")
            case "asked":
                answer = await browser("POST", f"{path}/reset", {"reason": "Mất điện thoại"})
            case "return" | "number":
                to_phone = f"0922{next(self.numbers):06d}" if act == "number" else to.phone
                answer = await browser("PUT", path, {**line, "phone": to_phone})
                to.phone = to_phone if answer.status_code == 200 else to.phone
            case "entry":
                cell_id = self.other_cell if giver.startswith("another") else self.cell_id
                answer = await browser("POST", f"/api/cells/{cell_id}/members", line)
                if answer.status_code == 200:
                    to.member = answer.json()["id"]
            case "role":
                answer = await browser("PUT", f"{path}/roles", {"roles": ["administrator"]})
            case "reset":  # by two others, who hand the link to the member
                asked = await self.browsers["secretary"](
                    "POST", f"{path}/reset", {"reason": "Mất điện thoại"}
                )
                if asked.status_code != 200:
                    return False
                approve = f"/api/admin/resets/{asked.json()['id']}/approve"
                await self.browsers["first administrator"].ok("POST", approve)
                to.own = True
                return True
            case "raised":  # by an administrator, who does not know what went before
                other = self.browsers["first administrator"]
                answer = await other("PUT", f"{path}/roles", {"roles": ["administrator"]})
                to.kind = "administrator" if answer.status_code == 200 else to.kind
                return answer.status_code == 200
            case other:
                raise AssertionError(other)
        issued = answer.json()
        to.links += [issued["link"]] if issued.get("link") else []
        to.cards += [issued["codes"]] if issued.get("codes") else []
        return answer.status_code == 200

    async def opened(self, to: Target) -> bool:
        """Returns whether any link issued for the target still sets the password."""
        for link in to.links:
            browser = self.browser(f"10.1.{next(self.numbers) % 250}.9")
            body = {"token": token_of(link), "new_password": NEW}
            if (await browser("POST", "/api/one-time-link/sign-in", body)).status_code == 200:
                return True
        return False


# Of all that one person hands out alone, an invitation is what opens an account: it comes before
# or after each other act, of theirs or of others.
ACTS = ("card", "asked", "return", "number", "entry", "role", "reset", "raised")
CHAINS = [("invitation",), *((a, "invitation") for a in ACTS), *(("invitation", a) for a in ACTS)]


@pytest.fixture
async def hands(tmp_path: Path) -> AsyncIterator[Hands]:
    site = Hands(tmp_path)
    async with site.running():
        await site.settle()
        yield site


@pytest.mark.slow(slice=16)
async def test_no_sequence_of_access_grants_lets_giver_into_forbidden_account(hands: Hands) -> None:
    wrong = []
    for giver, kind in product(GIVERS, TARGETS):
        useless = set()
        for chain in CHAINS:
            if chain[0] in useless:
                continue
            to = await hands.target(kind)
            done = [await hands.act(act, giver, to) for act in chain]
            if not done[0]:
                useless.add(chain[0])
            allowed = to.kind in MAY_BECOME[giver] and not to.own
            if await hands.opened(to) and not allowed:
                wrong.append(f"{giver} with {kind or 'member'}: {', then '.join(chain)}")
    assert not wrong


def requests(
    hands: Hands, fresh: Target, settled: Target, gone: Target
) -> dict[access_grants.PrivilegeGrant, Any]:
    """Returns a valid request for each kind of access grant: caller, path and JSON."""
    number = {"name": settled.name, "phone": "0933000001", "kind": "official"}
    back = {"name": gone.name, "phone": gone.phone, "kind": "official"}
    guest = {"name": "Vàng A Lạ", "phone": STRANGER, "kind": "official"}
    code, seen = {"kind": "totp", "code": "123456"}, {"fingerprint": "x"}
    return {
        access_grants.INVITATION: ("secretary", f"/api/members/{fresh.member}/invitation", None),
        access_grants.CARD: ("secretary", f"/api/members/{settled.member}/card", None),
        access_grants.ASKED: (
            "secretary",
            f"/api/members/{settled.member}/reset",
            {"reason": "Mất máy"},
        ),
        access_grants.NUMBER: (
            "secretary",
            f"/api/members/{settled.member}",
            number,
        ),
        access_grants.RETURN: ("secretary", f"/api/members/{gone.member}", back),
        access_grants.ENTRY: ("secretary", f"/api/cells/{hands.cell_id}/members", guest),
        access_grants.ROLE: (
            "administrator",
            f"/api/members/{settled.member}/roles",
            {"roles": ["officer"]},
        ),
        access_grants.RESET: ("administrator", "/api/admin/resets/{reset}/approve", None),
        access_grants.AUTHENTICATOR: ("secretary", "/api/sign-in/totp/confirm", code),
        access_grants.PASSKEY: ("secretary", "/api/sign-in/new-passkey", {"credential": {}}),
        access_grants.RECOVERY_CODES: ("secretary", "/api/me/recovery-codes", None),
        access_grants.OUTSIDE_IDENTITY: (
            "secretary",
            "/api/me/sso/callback",
            {"code": "a", "state": "b"},
        ),
        access_grants.LIST_INVITATIONS: ("administrator", "/api/admin/invitation-cards", None),
        access_grants.PEER_BODY: (
            "administrator",
            f"/api/admin/bodies/{hands.services.keys.installation_id}/committee",
            {"committee_id": ""},
        ),
        access_grants.PEER_KEY: ("administrator", "/api/admin/peers/1/confirm", seen),
        access_grants.PEER_NEXT_KEY: ("administrator", "/api/admin/peers/1/key", seen),
        access_grants.PEER_ADDRESS: (
            "administrator",
            "/api/admin/peers/1/address",
            {"url": "https://a"},
        ),
    }


async def test_access_grants_need_step_up_and_notify_recipient(hands: Hands):
    people_ = [await hands.target(kind) for kind in ("", "settled", "gone")]
    gone = people_[2].account
    await hands.services.database.write(accounts.set_password, gone, HASHED)
    acts = requests(hands, *people_)
    tested_elsewhere = {
        access_grants.PAIRING,
        access_grants.TELEPHONE_CODE,
        access_grants.CELL_INVITATIONS,
        access_grants.RECOVERY_ASKED,
        access_grants.RECOVERY,
        *access_grants.STAFF_GRANTS,
    }
    assert {*acts, *tested_elsewhere} == set(access_grants.PRIVILEGE_GRANTS)
    hands.clock.forward(minutes=11)
    for grant, (who, path, body) in acts.items():
        answer = await hands.browsers[who](grant.route.split()[0], path, body)
        assert (answer.status_code, answer.json()["code"]) == (403, "step_up_needed"), grant.name
    for name in ("secretary", "administrator"):
        code = {"kind": "totp", "code": hands.code(GIVERS[name])}
        await hands.browsers[name].ok("POST", "/api/me/factor", code)
    reset = ""
    for grant, (who, path, body) in acts.items():
        if grant.to != access_grants.MEMBER or grant is access_grants.LIST_INVITATIONS:
            continue
        answer = await hands.browsers[who].ok(
            grant.route.split()[0], path.replace("{reset}", reset), body
        )
        reset = answer["id"] if grant is access_grants.ASKED else reset
        text = await hands.services.database.read(newest_notice, f"given_{grant.name}")
        assert {"secretary": "Lò Văn Chung", "administrator": "Mùa A Phong"}[who] in text


def test_every_grant_to_a_member_has_a_notice_that_names_the_grantor() -> None:
    for grant in access_grants.PRIVILEGE_GRANTS:
        if grant.to == access_grants.MEMBER:
            assert "{by}" in template(f"notice.given_{grant.name}")


def newest_notice(conn: Connection, code: str) -> str:
    rows = conn.execute(notice.select().where(notice.c.code == code)).mappings().all()
    return say(f"notice.{rows[-1]['code']}", **rows[-1]["params"])


def test_routes_returning_secrets_are_listed_as_privilege_grants() -> None:
    """A route that returns a link, code or key must be a listed grant or an exception here."""
    secrets = {"link", "codes", "code", "key", "token", "secret"}
    giving = {
        f"{route.method} {route.path}"
        for route in ROUTES
        if route.answer and secrets & set(route.answer.model_fields)
    }
    # These answer a caller who has just proved a pairing code, its key or a sign-in.
    redeemed = {
        "POST /api/sign-in/totp",
        "POST /api/sessions/{session_id}/media-token",
        "POST /api/recovery/progress",
        "POST /api/room-device",
        "POST /api/room-device/screen",
        "POST /api/peer/vault/{session_id}",  # a cell's own session key, wrapped to that cell
    }
    # A cell's number in the Party's lists; a code that opens nothing until a key is confirmed.
    harmless = {"POST /api/cells", "PUT /api/cells/{cell_id}", "POST /api/admin/peers/code"}
    harmless.add("POST /api/recovery")  # its code opens nothing until two people have agreed
    harmless.add("POST /api/peer/boxes/{box}/key")  # the public half of a trustee's key
    harmless.add("POST /api/sessions/{session_id}/telephone/my-code")  # the caller's own
    # A guest's link leads only to the waiting room, from which the chair admits them.
    harmless |= {f"POST /api/sessions/{{session_id}}/guests{to}" for to in ("", "/{guest}/link")}
    assert giving - redeemed - harmless <= {way.route for way in access_grants.PRIVILEGE_GRANTS}
