"""No sign-in ends during a session."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from server.base.keys import token_hash
from server.config import Config
from server.store.accounts import permissions, sign_ins
from server.store.database import Connection, Database
from server.store.tables.accounts import sign_in
from tests.support.live_session import settle
from tests.support.settings import settings
from tests.support.village import SECRETARY, Village


@pytest.mark.parametrize("path", ["/api/me/factor", "/api/sign-in/factor"])
async def test_fresh_second_factor_renews_a_sign_in_up_to_a_limit(
    village: Village, path: str
) -> None:
    browser = await village.signed_in(SECRETARY)
    for _ in range(31):  # 310 hours, just under the 13 days that leave one for a session
        village.clock.forward(hours=10)
        await browser.ok("POST", path, {"kind": "totp", "code": village.code(SECRETARY)})
    village.clock.forward(hours=3)
    assert (await browser("GET", "/api/me")).status_code == 401


@pytest.mark.parametrize(("hours_before_session", "lasts"), [(1, True), (-1, True), (13, False)])
async def test_sign_in_outlasts_its_week_only_around_a_session(
    tmp_path: Path, database_url: str, hours_before_session: int, lasts: bool
) -> None:
    config = Config.load(settings(tmp_path, database_url))
    hashed = token_hash((await settle(config))["p04"])
    visit = datetime.now(UTC) - timedelta(hours=hours_before_session)
    week_ends = visit + timedelta(minutes=30)

    def visit_and_stay_silent(conn: Connection) -> bool:
        begun = week_ends - sign_ins.USUAL
        aged = {"created_at": begun, "factor_at": begun, "expires_at": week_ends}
        conn.execute(sign_in.update().filter_by(token_hash=hashed).values(**aged))
        sign_ins.touch(conn, permissions.sign_ins_by_token(conn, [hashed], visit)[hashed].id, visit)
        return bool(permissions.sign_ins_by_token(conn, [hashed], visit + timedelta(hours=5)))

    database = Database(config.database_url)
    assert await database.write(visit_and_stay_silent) == lasts
    database.close()
