"""Reading attachments aloud, with Piper and an English voice from Hugging Face."""

import asyncio
import io
import os
import ssl
from pathlib import Path

import av
import numpy as np
import pytest

from server.base.errors import NotFound, Unavailable
from server.meeting.convening import reading_aloud
from server.ops.speech_model.fetch_voice import fetch_voice_command
from server.ops.speech_model.hub import FetchFailed
from tests.support.convening import SESSION, Cell

PAPER = SESSION + "/documents/{document_id}"
SPEECH, PASSAGE = PAPER + "/speech", PAPER + "/speech/{number}"


@pytest.fixture
async def paper(cell: Cell, pdf) -> dict[str, str]:
    draft = await cell.draft()
    uploaded = await cell.upload(draft.id, pdf(1, words=12))
    return {"session_id": draft.id, "document_id": uploaded.id}


@pytest.fixture
def piper(monkeypatch: pytest.MonkeyPatch) -> None:
    programs = Path(__file__).parents[4] / "build/piper/bin"
    assert (programs / "piper").exists(), "Piper is missing: run `make tools`"
    monkeypatch.setenv("PATH", str(programs), prepend=os.pathsep)


def stored_speech(cell: Cell) -> list[str]:
    return [name for name in cell.desk.services.blobs.files.names() if name.endswith(".mp3")]


async def test_read_aloud_is_unavailable_without_voice_model(cell: Cell, paper) -> None:
    assert (await cell.desk("GET", SPEECH, **paper)).blocks == []
    with pytest.raises(NotFound):
        await cell.desk("GET", PASSAGE, **paper, number="0")


def test_invalid_voice_name_is_refused_before_download(tmp_path: Path) -> None:
    with pytest.raises(FetchFailed, match="vi_VN-vais1000-medium"):
        fetch_voice_command("../giọng", {**os.environ, "CHIBO_DATA": str(tmp_path)})
    assert not (tmp_path / "voices").exists()


@pytest.mark.usefixtures("piper")
@pytest.mark.needs("piper")
async def test_damaged_voice_model_raises_voice_failed_and_stores_no_audio(cell: Cell, paper):
    folder = cell.desk.services.config.voice.folder
    folder.mkdir(parents=True)
    for name in ("a.onnx", "a.onnx.json"):
        (folder / name).write_text("{}")
    with pytest.raises(Unavailable) as failure:
        await cell.desk("GET", PASSAGE, **paper, number="0")
    assert failure.value.code == "voice_failed"
    assert stored_speech(cell) == []


@pytest.mark.usefixtures("piper")
@pytest.mark.needs("piper", "huggingface.co")
async def test_speech_is_synthesised_once_and_deleted_with_attachment(
    cell: Cell, paper, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(  # tests/conftest.py leaves out the public authorities
        ssl.SSLContext, "load_default_certs", lambda own, *_: own.set_default_verify_paths()
    )
    environ = {**os.environ, "CHIBO_DATA": str(cell.desk.services.config.data_dir)}
    await asyncio.to_thread(fetch_voice_command, "en_US-ljspeech-medium", environ)
    assert (await cell.desk("GET", SPEECH, **paper)).blocks == [0, 1]

    spoken, synthesise = [], reading_aloud.synthesise
    monkeypatch.setattr(
        reading_aloud, "synthesise", lambda *args: spoken.append(args[2]) or synthesise(*args)
    )
    first, second = await asyncio.gather(
        *(cell.desk("GET", PASSAGE, **paper, number="1") for _ in range(2))
    )
    assert first.body == second.body
    assert [words[:11] for words in spoken] == ["Lorem ipsum"]
    with av.open(io.BytesIO(first.body)) as file:
        samples = np.concatenate([frame.to_ndarray()[0] for frame in file.decode(audio=0)])
    assert 3 < len(samples) / 22_050 < 15
    assert np.sqrt(np.mean(samples**2)) > 0.02

    for number in ("2", "-1", "01", "x"):
        with pytest.raises(NotFound):
            await cell.desk("GET", PASSAGE, **paper, number=number)
    assert len(stored_speech(cell)) == 1
    await cell.desk("DELETE", PAPER, **paper)
    assert stored_speech(cell) == []
