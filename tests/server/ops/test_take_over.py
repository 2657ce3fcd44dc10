"""`chibo take-over` ends every credential that may have been used up since the backup."""

import re
from datetime import UTC, datetime

import pytest

from server.base.times import hour_vi
from server.ops.backup.copy_marker import mark_copy
from server.ops.backup.queries import ending_statements
from server.ops.backup.restored_copy import take_over
from server.store.columns import whole_schema
from tests.support.site import PASSWORD
from tests.support.village import ADMINISTRATOR, MEMBER, SECRETARY, Village, village

__all__ = ["village"]

CREDENTIAL = re.compile(
    r"token|secret$|password|credential|(code|subject|key)_hash|spki|_key$|sign_in"
    r"|^(expires|used|revoked|ended)_at|(link|code|card|invitation|device)$"
)
ENDED = {statement.table.name for statement in ending_statements(datetime.now(UTC))}
# People need these to come in again. The other installation keeps their revocations.
LASTING = {
    *("account", "passkey", "recovery_code", "outside_identity"),
    *("role", "reading_grant", "member_device", "peer", "room_system"),
}
OPENS_NOTHING = {
    *("device_key", "signing_key", "rehearsal_device"),  # of use only within a sign-in
    *("dispatch", "former_key", "key_directory", "committee_box"),  # keys that verify the past
    "box_secret",  # in no backup
    *("body", "body_link", "cell", "notice", "confirmation", "job_lease", "presence"),
}


def test_every_credential_table_is_listed_as_revoked_or_exempt_at_take_over() -> None:
    suspects = {
        name
        for name, table in whole_schema().tables.items()
        if any(map(CREDENTIAL.search, [name, *table.c.keys()]))
    }
    assert suspects - ENDED == LASTING | OPENS_NOTHING


@pytest.mark.parametrize("phone", [SECRETARY, ADMINISTRATOR])
@pytest.mark.usefixtures("database_url")
async def test_take_over_revokes_cookies_and_links_and_notifies_leaders(
    village: Village, phone: str
):
    leader, invite = await village.signed_in(phone), f"/api/members/{village.members[MEMBER]}"

    async def use(invitation: dict[str, str]) -> int:
        body = {"token": invitation["link"].partition("#")[2], "new_password": PASSWORD}
        return (await village.browser()("POST", "/api/one-time-link/sign-in", body)).status_code

    old, backup_at = await leader.ok("POST", f"{invite}/invitation"), village.clock()
    await village.services.database.write(mark_copy, backup_at)
    village.clock.forward(minutes=5)
    assert hour_vi(backup_at) in take_over(village.config, village.clock())
    assert (await leader("GET", "/api/me")).status_code == 401
    assert await use(old) == 400

    leader = await village.signed_in(phone)
    take_over(village.config, village.clock())  # a repeated command signs nobody out
    notices = (await leader("GET", "/api/me/notices")).text
    assert ("Nhập lại đảng phí" in notices) == (phone == SECRETARY)
    assert await use(await leader.ok("POST", f"{invite}/invitation")) == 200
