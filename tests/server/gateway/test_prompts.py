"""The sources of the telephone's prompts."""

import asyncio

import pytest

from recording.audio import RATE, wav
from server.config import Config
from server.gateway import prompts
from server.gateway.media.codecs import MIX_RATE, read_sound
from server.gateway.prompts import prepare_prompts, prompt_texts, prompts_folder, voice_fault
from signaling.shared.backoff import Backoff
from tests.support.call_signals import share_of, tone
from tests.support.settings import GATEWAY_ON, settings

FIRST = next(iter(prompt_texts()))


@pytest.fixture
def config(tmp_path):
    """An installation whose body has recorded every prompt but the first."""
    for code in prompt_texts().keys() - {FIRST}:
        (tmp_path / f"{code}.wav").write_bytes(recording(500))
    return Config.load(settings(tmp_path, **GATEWAY_ON, CHIBO_SIP_PROMPTS_DIR=str(tmp_path)))


def recording(hertz):
    return wav(tone(hertz, RATE, 0.5).tobytes())


async def test_a_replaced_recording_is_played(config, tmp_path):
    for hertz in (700, 900):
        (tmp_path / f"{FIRST}.wav").write_bytes(recording(hertz))
        assert share_of(hertz, read_sound(await prepare_prompts(config) / FIRST), MIX_RATE) > 0.9


@pytest.mark.parametrize("length", [0, 20, 44, 3000])
async def test_a_truncated_recording_is_named_and_telephones_stay_off_until_it_is_replaced(
    config, tmp_path, length, monkeypatch
):
    monkeypatch.setattr(prompts, "BACKOFF", Backoff(0.01, 1.0))
    (tmp_path / f"{FIRST}.wav").write_bytes(recording(700)[:length])
    assert f"{FIRST}.wav" in voice_fault(config)
    preparing = asyncio.create_task(prepare_prompts(config))
    await asyncio.sleep(0)
    assert not prompts_folder(config).exists()
    (tmp_path / f"{FIRST}.wav").write_bytes(recording(700))
    assert (await preparing / FIRST).read_bytes() == recording(700)


async def test_a_recording_may_be_named_in_capitals(config, tmp_path):
    (tmp_path / f"{FIRST}.wav".upper()).write_bytes(recording(700))
    assert (await prepare_prompts(config) / FIRST).read_bytes() == recording(700)


@pytest.mark.needs("espeak-ng")
async def test_a_prompt_without_recording_is_synthesised(config):
    sound = read_sound(await prepare_prompts(config) / FIRST)
    assert len(sound) > MIX_RATE
    assert sound.max() > 5000
