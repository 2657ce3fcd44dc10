"""Repeated ICE checks have the same effect whether Python or native code answers them."""

import random
import select
from collections.abc import AsyncIterator

import pytest

from signaling.sfu import stun
from signaling.sfu.ice import CONSENT, QUIET, RESTART_GRACE
from signaling.sfu.mux import Mux
from tests.signaling.srtp_clients import Member
from tests.support.ipv6 import LOOPBACKS


class Rig:
    """One client with two addresses, and an engine port on a simulated clock."""

    def __init__(self, host: str) -> None:
        self.now, self.chance = 100.0, random.Random(1)
        self.mux = Mux(lambda: self.now)
        port = self.mux.bind(host, 0)
        self.members = [Member(self.mux, host, port) for _ in range(2)]
        self.ice = self.members[0].peer.ice
        self.username, self.password = f"{self.ice.ufrag}:c", self.ice.password

    def request(self, nominate: bool = True, priority: int = 0) -> bytes:
        transaction = self.chance.randbytes(12)
        return stun.request(self.username, self.password, transaction, nominate, priority)

    def answered(self, data: bytes, address: int = 0) -> bool:
        sock = self.members[address].sock
        sock.send(data)
        select.select([self.mux._sock], [], [], 20)
        self.mux._read(self.mux._sock)
        if not select.select([sock], [], [], 0)[0]:
            return False
        expected = stun.success(stun.parse(data), *sock.getsockname()[:2], self.password)
        assert sock.recv(2048) == expected
        return True

    def check_for_a_minute(self) -> None:
        for _ in range(12):
            self.now += 5
            assert self.answered(self.request())

    def restart(self) -> None:
        self.members[0].peer.restart_ice()

    def uses(self, address: int) -> bool:
        return self.ice.path.address == self.members[address].sock.getsockname()


@pytest.fixture(params=LOOPBACKS)
async def rig(request: pytest.FixtureRequest, media_path: str) -> AsyncIterator[Rig]:
    rig = Rig(request.param)
    rig.check_for_a_minute()
    yield rig
    for member in rig.members:
        await member.close()
    rig.mux.close()


@pytest.mark.parametrize("media_path", ["native"], indirect=True)
async def test_repeated_checks_are_answered_without_python(rig: Rig) -> None:
    rig.mux.on_check = lambda *arguments: None
    rig.check_for_a_minute()


async def test_consent_expires_after_the_last_check_and_returns_with_the_next(rig: Rig) -> None:
    assert rig.ice.check_consent(rig.now + CONSENT)
    rig.now += CONSENT + 1
    assert not rig.ice.check_consent(rig.now)
    assert rig.ice.path is None
    assert rig.answered(rig.request())
    assert rig.uses(0)


async def test_damaged_check_gets_no_answer_and_renews_no_consent(rig: Rig) -> None:
    rig.now += CONSENT + 1
    data = rig.request()
    for at in range(len(data) - 8):  # the fingerprint is not signed
        assert not rig.answered(data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :])
        assert not rig.answered(data[: at + 1])
    assert not rig.ice.check_consent(rig.now)


async def test_path_is_replaced_only_after_its_checks_have_stopped(rig: Rig) -> None:
    for address in (0, 1):
        rig.now += QUIET - 1
        assert rig.answered(rig.request(nominate=False), 1)
        assert rig.uses(address)


async def test_same_check_from_another_known_address_moves_the_path(rig: Rig) -> None:
    for address in (1, 1, 0, 0, 1):
        assert rig.answered(rig.request(), address)
        assert rig.uses(address)


async def test_late_copy_of_the_last_check_does_not_move_the_path_back(rig: Rig) -> None:
    assert rig.answered(last := rig.request())
    assert rig.answered(rig.request(priority=9), 1)
    assert rig.answered(last)
    assert rig.uses(1)


async def test_second_restart_revokes_the_credentials_of_repeated_checks(rig: Rig) -> None:
    rig.restart()
    rig.check_for_a_minute()
    rig.restart()
    assert not rig.answered(rig.request())
    assert rig.ice.check_consent(rig.now + CONSENT + RESTART_GRACE)
