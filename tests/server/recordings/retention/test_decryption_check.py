"""Detecting encrypted files that match their hashes but decrypt wrongly or not at all."""

from datetime import timedelta

import pytest
from pyrage import x25519

from recording.encryption import encryptor
from server.recordings.committee import decryption_check
from server.recordings.keys import session_keys
from tests.support.handover import OFFICER
from tests.support.installations import SESSION, Pair
from tests.support.reported import get_verdict, rechecked_verdict, sentences
from tests.support.retention import Taping, reported


async def test_verdict_marks_recording_unchecked_if_decryption_key_is_wrong_or_missing(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    taping = await Taping.begun(pair[0])
    taping.made.seal = encryptor(str(x25519.Identity.generate().to_public()))
    await reported(pair, taping)
    assert "không mở được 1/3 tệp" in sentences(await rechecked_verdict(pair[1]), "unchecked")
    await session_keys.destroy_keys(pair[1].services, SESSION)
    monkeypatch.setattr(decryption_check, "RECORDING_FINISH_DELAY", timedelta(0))
    assert "chưa có khóa" in sentences(await rechecked_verdict(pair[1]), "unchecked")


async def test_swapped_or_duplicated_content_is_detected_despite_encryption(pair: Pair):
    taping = await Taping.begun(pair[0])
    recording, seal = taping.made, taping.made.seal
    recording.media = {"audio": b"once more " * 500}
    for index in (0, 1):
        recording.segment("TR_mic2", index, "p02", "microphone", 20 * index)
    recording.seal = lambda _: seal(b"something else")
    await reported(pair, taping)
    broken = sentences(await get_verdict(pair[1]), "broken")
    assert "2 tệp của bản ghi giống hệt nhau" in broken
    assert "1/5 tệp giải mã thử có nội dung khác" in broken
    async with await pair[1].officer() as officer:
        assert (await officer.get(f"{OFFICER}/recording/TR_mic1-1.webm")).is_client_error
