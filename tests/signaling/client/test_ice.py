from aioice import stun

from signaling.client.ice import CONSENT, LOST_AFTER, Address, IceAgent

SERVER: Address = ("127.0.0.1", 7882)
UFRAG, PASSWORD = "server", "p" * 24


class LiteServer:
    """A fake ICE-lite server that answers connectivity checks signed with PASSWORD."""

    def __init__(self) -> None:
        self.nominated = False
        self.conflict = False

    def answer(self, data: bytes) -> bytes:
        request = stun.parse_message(data)
        assert request.check_message_integrity(PASSWORD.encode())
        self.nominated |= "USE-CANDIDATE" in request.attributes
        kind = stun.Class.ERROR if self.conflict else stun.Class.RESPONSE
        reply = stun.Message(stun.Method.BINDING, kind, request.transaction_id)
        if self.conflict:
            reply.attributes["ERROR-CODE"] = (487, "Role Conflict")
        reply.attributes["XOR-MAPPED-ADDRESS"] = ("127.0.0.1", 4000)
        reply.add_message_integrity(PASSWORD.encode())
        return bytes(reply)


def agent(*, controlling: bool = True) -> IceAgent:
    ice = IceAgent(controlling=controlling, now=0)
    ice.set_remote(UFRAG, PASSWORD)
    ice.add_candidate(SERVER)
    return ice


def connected() -> IceAgent:
    ice, server = agent(), LiteServer()
    for data, address in ice.poll(1):
        ice.receive(server.answer(data), address, 1)
    assert ice.selected == SERVER
    assert server.nominated
    return ice


def test_connectivity_check_is_retried_until_answered() -> None:
    ice, server = agent(), LiteServer()
    (lost,) = ice.poll(1)
    assert lost[1] == SERVER
    assert ice.poll(1.05) == []
    (again,) = ice.poll(1.1)
    ice.receive(server.answer(again[0]), SERVER, 1.2)
    assert ice.selected == SERVER


def test_stun_response_with_wrong_source_or_password_is_ignored() -> None:
    ice, server = agent(), LiteServer()
    (check,) = ice.poll(1)
    answer = server.answer(check[0])
    ice.receive(answer, ("127.0.0.1", 9), 1)
    assert ice.selected is None
    (check,) = ice.poll(2)
    forged = stun.parse_message(server.answer(check[0]))
    forged.add_message_integrity(b"another password")
    ice.receive(bytes(forged), SERVER, 2)
    assert ice.selected is None


def test_ice_role_conflict_switches_role() -> None:
    ice, server = agent(controlling=False), LiteServer()
    server.conflict = True
    (check,) = ice.poll(1)
    again = ice.receive(server.answer(check[0]), SERVER, 1)
    server.conflict = False
    ice.receive(server.answer(again[0][0]), SERVER, 1)
    assert ice.controlling
    assert ice.selected == SERVER


def test_ice_agent_answers_servers_check_and_selects_that_address() -> None:
    ice = IceAgent(controlling=False, now=0)
    ice.set_remote(UFRAG, PASSWORD)
    request = stun.Message(stun.Method.BINDING, stun.Class.REQUEST)
    request.attributes["USERNAME"] = f"{ice.ufrag}:{UFRAG}"
    request.add_message_integrity(ice.password.encode())
    reply, check = ice.receive(bytes(request), SERVER, 1)
    answer = stun.parse_message(reply[0])
    assert answer.check_message_integrity(ice.password.encode())
    ice.receive(LiteServer().answer(check[0]), SERVER, 1)
    assert ice.selected == SERVER


def test_silence_speeds_up_consent_checks_then_times_out() -> None:
    ice = connected()
    now, checks = 1.0, 0
    while now < 2.5:
        now += 0.5
        ice.heard(now)
        checks += len(ice.poll(now))
    assert checks == 1
    while ice.alive(now):
        now += 0.5
        checks += len(ice.poll(now))
    assert now - 2.5 < LOST_AFTER + 1
    assert checks >= 8


def test_incoming_media_keeps_connection_alive_until_consent_expires() -> None:
    ice = connected()
    now = 1.0
    while ice.alive(now) and now < 100:
        now += 0.5
        ice.heard(now)
        ice.poll(now)
    assert CONSENT <= now - 1 <= CONSENT + 1


def test_own_process_pause_does_not_count_as_server_silence() -> None:
    ice = connected()
    ice.poll(1.5)
    ice.poll(21.5)
    assert ice.alive(21.5)
    now = 21.5
    while ice.alive(now):
        now += 0.5
        ice.poll(now)
    assert now - 21.5 < LOST_AFTER + 1


def test_malformed_stun_packet_is_dropped() -> None:
    assert connected().receive(bytes(20), SERVER, 1) == []
