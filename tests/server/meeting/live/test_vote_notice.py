"""Whose video a full engine pauses when the application tells it of a vote."""

import asyncio
from dataclasses import replace
from types import SimpleNamespace

import pytest

from server.config import Config
from server.meeting.live.media import MediaReconciler, member_token, recorder_token
from server.session.log.state import Place
from signaling import twirp
from signaling.config import MediaConfig
from signaling.engine import TICK, Engine
from signaling.messages import JoinParameters
from signaling.send_queue import SendQueue
from tests.support.meeting import at_vote
from tests.support.settings import settings
from tests.support.waiting import until

KEY, SECRET = "key", "a-secret-for-tests-of-32-bytes-or-more"


@pytest.mark.parametrize(("hands", "paused"), [(False, {"p04.a", "p010.a"}), (True, set())])
async def test_vote_spares_chair_secretary_recorder_and_hands(tmp_path, hands, paused) -> None:
    config = Config.load(settings(tmp_path, LIVEKIT_API_KEY=KEY, LIVEKIT_API_SECRET=SECRET))
    engine, meeting = Engine(MediaConfig(KEY, SECRET, udp_port=0, tcp_port=0)), at_vote()
    state = meeting.open_vote().state
    if hands:
        in_room = replace(state.members["p05"], place=Place.IN_ROOM)
        state = replace(state, members={**state.members, "p05": in_room})

    async def send_data(request) -> None:
        assert request.destination_identities, "LiveKit would send it to everybody"
        twirp.send_data(engine, request)

    log = SimpleNamespace(cached=lambda _: state)
    media = MediaReconciler(config, None, log, lambda: state.time, None, None)
    media._api = SimpleNamespace(room=SimpleNamespace(send_data=send_data))
    engine._update_shedding = lambda _lag, now: engine.shedder.update(0.05, now)
    engine.shedder.crowded, engine.shedder.behind = True, 0.05
    await engine.start()
    try:
        people = (state.chair, state.secretary, "p04", "p010")
        tokens = [member_token(config, state.session, f"{person}.a") for person in people]
        for token in (*tokens, recorder_token(config, state.session)):
            engine.connect(engine.authorise_join(token), JoinParameters(single=True), SendQueue())
        media.apply_entries(state.session, meeting.entries)
        await asyncio.gather(*media._notices)
        connections = engine.rooms[state.session].connections.values()
        await asyncio.sleep(2 * TICK)
        await until(lambda: all(each.downlink.late for each in connections), 5)
        assert {c.participant.identity for c in connections if c.downlink._yields} == paused
    finally:
        await engine.stop()
