"""The committee's presence check, from a cell's encrypted recording to the verdict."""

import numpy as np
import pytest

from server.recordings.presence.jobs import sample_next_recording
from server.recordings.queries import samples
from server.recordings.storage import derived
from tests.server.recordings.presence.signals import hum, picture_file, sitting, sound_file, talk
from tests.support.installations import SESSION, Pair
from tests.support.reported import get_verdict, sentences
from tests.support.retention import Taping, reported

pytestmark = pytest.mark.needs("landlock")


async def test_looped_and_humming_audio_raises_doubt_without_breaking_verdict(pair: Pair):
    taping = await Taping.begun(pair[0])
    recording, loop = taping.made, np.tile(talk(1, 1.7), 3)
    recording.duration_ms = 5000
    for person, sound in {"p01": talk(2), "p02": loop, "p03": loop, "p04": hum()}.items():
        recording.media = {"audio": sound_file(sound)}
        recording.segment(f"TR_{person}", 0, person, "microphone", 0)
    recording.media = {"video": picture_file(sitting(0, 2, sway=0))}
    recording.segment("TR_photo", 0, "p01", "camera", 0)
    recording.duration_ms = 1000
    await reported(pair, taping)
    services = pair[1].services
    assert await sample_next_recording(services)
    assert await sample_next_recording(services) is None

    verdict = await get_verdict(pair[1])
    assert not sentences(verdict, "broken")
    grounds = {ground["code"]: ground for ground in verdict["answers"]["witnesses"]["grounds"]}
    assert ", 1/" in grounds["presence"]["sentence"]  # of those present, one is heard
    assert grounds["sample_left"]["sentence"].startswith("1 người")
    heard = grounds["sample_microphone"]
    assert heard["tone"] == "doubt"
    for part in ("1/4 người", "1 micrô chỉ có tiếng ù", "2 micrô lặp lại"):
        assert part in heard["sentence"]
    assert "1 máy ảnh có hình đứng yên" in grounds["sample_camera"]["sentence"]

    key = pair[0].services.keys.installation_id, SESSION
    assert await services.database.read(samples.results, *key)
    for delete_rows in derived.ROW_DELETERS:  # as the destruction does
        await services.database.write(delete_rows, SESSION)
    assert await services.database.read(samples.results, *key) is None
