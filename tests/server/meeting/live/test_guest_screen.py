"""What the server adds to a guest's screen from outside the log."""

from contextlib import AsyncExitStack
from pathlib import Path

from server.config import Config
from tests.support.live_session import begin_first_item, inhabited, recorder
from tests.support.online_guest import OnlineGuest
from tests.support.settings import settings
from tests.support.waiting import until

INVITATION = {"name": "An", "organisation": "Xã", "kind": "officer", "place": "remote"}


async def test_guest_is_told_of_the_recording_only_while_the_recorder_reports(
    tmp_path: Path,
) -> None:
    async with AsyncExitStack() as leaving:
        config = Config.load(settings(tmp_path))
        people, services = await leaving.enter_async_context(inhabited(config))
        reporting = leaving.enter_context(recorder(services))
        chair = people["p01"]
        await begin_first_item([chair, people["p03"]], leaving)
        invitation = (await chair.post("guests", INVITATION)).raise_for_status().json()
        guest = OnlineGuest(chair, invitation)
        assert not (await guest.screen("ask"))["recorded"]
        await chair.give("answer-guest", guest=guest.id, admitted=True)
        assert (await guest.screen())["recorded"]

        async def is_told_of_the_stop() -> bool:
            screen = await guest.screen()
            return screen["stage"] == "in" and not screen["recorded"]

        reporting.cancel()
        await until(is_told_of_the_stop, 40)
