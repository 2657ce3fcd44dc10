"""A room system and a telephone stay in one session for MINUTES: `make soak` runs this.

Each minute both must hear each other, and the hall must see a member. The application is killed
after a third of the time, and the engine after two. At the end the telephone votes.
"""

import asyncio
import sys
import tempfile
import time
from functools import partial
from pathlib import Path

import numpy as np

from recording import synthetic
from server.demo.members import fresh_token
from signaling.client.member import SyntheticMember
from tests.bench.processes import own_megabytes
from tests.support.drive import run_session
from tests.support.sip_session import sip_session, soon
from tests.support.softphones import HALL_HERTZ, TELEPHONE_HERTZ
from tests.support.waiting import until

MINUTES = 40


def has_moved(before, picture):
    return np.abs(np.asarray(picture)[:600] - before).mean() > 1


async def stay_connected(session, minutes, _chair):
    hall, telephone, stack = session.hall, session.telephone, session.stack
    began = time.monotonic()
    for minute in range(1, minutes + 1):
        if role := {minutes // 3: "app", 2 * minutes // 3: "media"}.get(minute):
            stack.kill(role)
        await asyncio.sleep(began + 60 * minute - time.monotonic())
        assert not hall.call_ended
        assert not telephone.call_ended
        await until(lambda: hall.hears(TELEPHONE_HERTZ) and telephone.hears(HALL_HERTZ))
        await session.until_call("attending")
        before = np.asarray(await hall.display(), int)[:600]
        await soon(hall.display, partial(has_moved, before))
        print(f"minute {minute}: {own_megabytes(stack.pid('gateway')):.0f} MB", flush=True)


async def main(folder, minutes):
    synthetic.portrait(folder / "camera", "Đảng viên", hue=120)
    async with sip_session(folder, 2 * minutes + 10) as session:
        port = session.stack.env["CHIBO_SIP_TLS_PORT"]
        session.hall.dial(f"sip:hop@127.0.0.1:{port}")
        await soon(session.hall_status, "waiting".__eq__)
        await asyncio.gather(session.connect_hall(), session.dial())
        url = f"ws://127.0.0.1:{session.stack.media_port}"
        member = SyntheticMember(url, fresh_token(session.members[1]), video=folder / "camera")
        await member.start()
        hooks = {
            "finish_roll_call": lambda _: session.vouch_for_caller(),
            "approve_agenda": partial(stay_connected, session, minutes),
            "close_vote": lambda _: session.vote_by_telephone("2"),
        }
        assert hooks.keys() <= set(
            await run_session(session.chair, session.members[0], session.members, hooks)
        )
        await member.stop()
        assert [motion["disapprove"] for motion in session.chair.view["motions"]] == [1, 1]
        await until(lambda: session.hall.call_ended and session.telephone.call_ended)
        print("Both calls lasted, and the telephone voted.")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        asyncio.run(main(Path(scratch), int(sys.argv[1]) if sys.argv[1:] else MINUTES))
