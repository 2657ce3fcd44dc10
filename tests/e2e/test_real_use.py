"""Installs by the manual's commands, then holds a session over TLS and reports it."""

import asyncio
from pathlib import Path

import pytest

from server.demo.seed import seed_accounts, seed_over_http
from server.ops.launch import plan_from_environment
from server.ops.settings_file import read
from tests.e2e.installed import KINDS, Installed
from tests.e2e.meeting import CHAIR, SEN, other_act
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(400),
    pytest.mark.slow(slice=7),
]


class WithDemoPeople(Installed):
    def answers(self, kind: str) -> tuple[str, ...]:
        (other,) = set(KINDS) - {kind}
        return "CHIBO_DEMO=1", f"CHIBO_DEMO_OTHER_URL=https://localhost:{self.ports[other]}"

    async def settle(self) -> None:
        """Seeds the demo's people, pairs the installations and convenes a session."""
        configs = [plan_from_environment(read(self.data / f"{kind}.env")).config for kind in KINDS]
        for config in configs:
            await asyncio.to_thread(seed_accounts, config)
        await seed_over_http(configs[0], configs[1])


async def test_documented_install_commands_give_working_session_and_report(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "root.pem"))
    stack = WithDemoPeople(tmp_path)
    try:
        stack.start()
        assert "nghe lại được tiếng của mình qua wss://" in stack.run("cell", "check")
        await stack.settle()
        async with chromium(stack.trust) as browser:
            chair = await Screen.open(stack, browser, CHAIR, DESKTOP)
            sen = await Screen.open(stack, browser, SEN, PHONE)
            for screen in (chair, sen):
                await screen.sign_in()
            await sen.enter_as_member()
            await chair.enter_as_chair()
            await chair.press_step()  # opens the session
            for screen in (chair, sen):
                await screen.sees_moving_pictures()
            # Two of twenty can decide nothing: the report says so.
            await other_act(chair, "Dừng hẳn buổi họp")
            await chair.page.get_by_label("Lý do").fill("Không còn ai dự họp")
            await chair.page.get_by_role("dialog").get_by_role("button").last.click()
            await chair.press("Xem văn bản và biên nhận")
            await chair.sees("BN 0001")
            assert not chair.troubles + sen.troubles
    finally:
        stack.stop()
