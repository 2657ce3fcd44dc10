"""Recovering an installation whose key files are lost and have no backup."""

from pathlib import Path

import pytest

from server.accounts.identity.installation import first_administrator_link
from server.base.keys import KeysUnusable, fingerprint
from server.ops.key_rotation import RotationRefused, replace_lost_keys
from server.ops.queries import heartbeats
from server.store.accounts import accounts
from tests.support.site import PASSWORD
from tests.support.village import ADMINISTRATOR, SECRETARY, Village

NEW_PASSWORD = "mat khau moi 2"


async def test_replacing_lost_keys_keeps_installation_id_and_resets_credentials(tmp_path: Path):
    before = Village(tmp_path)
    async with before.running():
        await before.settle()
        thief = await before.signed_in(SECRETARY)
    with pytest.raises(RotationRefused, match="rotate-key"):
        replace_lost_keys(before.config, before.clock())
    for file in before.config.keys_dir.iterdir():
        file.unlink()
    with pytest.raises(KeysUnusable, match="replace-lost-keys"):
        async with Village(tmp_path).running():
            pass
    output = replace_lost_keys(before.config, before.clock())

    after = Village(tmp_path)
    after.clock.now = before.clock.now
    async with after.running():
        keys = after.services.keys
        assert keys.installation_id == before.services.keys.installation_id
        assert fingerprint(keys.seal.public.spki) in output
        browser = after.browser()
        browser.http.cookies = thief.http.cookies
        assert (await browser("GET", "/api/me")).status_code == 401
        known = {"phone": SECRETARY, "password": PASSWORD}
        assert (await browser("POST", "/api/sign-in/password", known)).status_code == 401
        link = await after.services.database.write(
            first_administrator_link, after.config, keys, after.clock()
        )
        assert link
        chosen = {"token": link.partition("#")[2], "new_password": NEW_PASSWORD}
        who = {"name": "Đinh Thị Vân", "phone": ADMINISTRATOR}
        await browser.ok("POST", "/api/one-time-link/sign-in", chosen | who)
        assert len(await after.services.database.read(accounts.administrator_ids)) == 1
        signing_in = {"phone": ADMINISTRATOR, "password": NEW_PASSWORD}
        assert (await browser.ok("POST", "/api/sign-in/password", signing_in))["enrol"]


async def test_lost_keys_cannot_be_replaced_while_server_runs(tmp_path: Path) -> None:
    site = Village(tmp_path)
    async with site.running():
        await site.services.database.write(heartbeats.beat, "app", "one", site.clock())
    (site.config.keys_dir / "seal.pem").unlink()
    with pytest.raises(RotationRefused, match="dừng chibo"):
        replace_lost_keys(site.config, site.clock())
