"""A restore at any step of a recovery lets neither the old phone nor a used link back in."""

from datetime import timedelta

import pytest

from server.store.meeting import recoveries
from tests.server.federation.test_restored_access import NEW_PASSWORD, Cell, cell, exchange, now
from tests.support.installations import SESSION, ok
from tests.support.restoring import backed_up, restored

__all__ = ["cell"]
STEPS = ("shown", "verified", "approved", "used")


@pytest.mark.parametrize("backed_up_when", STEPS)
async def test_old_phone_stays_out_and_the_member_gets_in(cell: Cell, backed_up_when: str) -> None:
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
    reused = await cell.admin("POST", "one-time-link", token=token, new_password=NEW_PASSWORD)
    assert reused.json()["code"] == "link_unknown"
    stated = await cell.site.services.database.read(recoveries.since, SESSION, began)
    assert all(row.verifier_name for row in stated), "a lock is no recovery by the host's command"

    assert {await one.sign_in() for one in (cell.secretary, cell.deputy)} == {"in"}
    assert ok(await cell.deputy("GET", "me/recoveries"))["recoveries"] == []
    await recover()
    assert await member.sign_in(NEW_PASSWORD) == "wrong_code"  # the old authenticator
    await member.enrol_authenticator()
    assert (await member("GET", f"sessions/{SESSION}")).is_success
