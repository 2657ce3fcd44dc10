"""Requesting, stopping, resuming and downloading a film of a session's recording."""

import asyncio
import hashlib
import json
import shutil
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.recordings.films.jobs import render_next_film
from server.recordings.queries import films
from tests.server.recordings.films.watching import beeps, probed
from tests.support.handover import OFFICER, handed_over, reported
from tests.support.installations import SESSION, Pair, ok
from tests.support.recorded import Recorded
from tests.support.retention import leader
from tests.support.waiting import until
from voting.signing import PublicKey


@pytest.fixture
async def finished(pair: Pair, media: dict[str, bytes], monkeypatch: pytest.MonkeyPatch) -> Pair:
    """A reported recording with voices at 0, 20, 30 and 40 s, and an invalid file at 10 s."""
    write = Recorded.segment

    def real(self: Recorded, track: str, *rest: Any) -> None:
        self.media = self.media if track == "TR_odd" else media
        write(self, track, *rest)

    monkeypatch.setattr(Recorded, "segment", real)
    await reported(pair, ("TR_odd", 0, "p05", "microphone", 10))
    return pair


async def film(officer: httpx.AsyncClient) -> dict[str, Any]:
    return ok(await officer.get(f"{OFFICER}/films"))["films"][0]


@pytest.mark.needs("ffmpeg")
async def test_committee_renders_video_with_cell_server_gone_and_resumes_after_stop(
    finished: Pair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    cell_side, committee = finished
    await handed_over(finished)
    await cell_side.stop()
    shutil.rmtree(cell_side.config.data_dir)
    url, data = f"{OFFICER}/films/video", committee.config.data_dir
    async with await committee.officer() as officer:
        assert (await officer.post(f"{OFFICER}/films/other")).status_code == 404
        ok(await officer.post(url))
        with monkeypatch.context() as machine:
            machine.setenv("PATH", "")
            await render_next_film(committee.services)
        assert "sudo apt install ffmpeg" in (await film(officer))["why"]

        async def begun() -> bool:
            rows = await committee.services.database.read(films.films_by_kind, SESSION)
            return rows["video"].parts_done > 0

        ok(await officer.post(url))
        work = asyncio.create_task(render_next_film(committee.services))
        await until(begun, 200)
        ok(await officer.delete(url))
        await work
        stopped = await film(officer)
        assert (stopped["state"], stopped["why"]) == ("stopped", "")
        assert 0 < stopped["percent"] < 100
        assert (await officer.get(url)).json()["code"] == "film_not_made"
        assert not list((data / "scratch").glob("*/files"))

        assert ok(await officer.post(url))["films"][0]["percent"] == stopped["percent"]
        await render_next_film(committee.services)
        whole, proof = (await officer.get(url)).content, ok(await officer.get(f"{url}/parentage"))
        assert (await officer.get(url, headers={"range": "bytes=4-7"})).content == b"ftyp"
        lines = ok(await officer.get(OFFICER))["access"]["lines"]
    digest = hashlib.sha256(whole).hexdigest()
    assert [(row["act"], row["about"]) for row in lines[1:]] == [("filmed", ""), ("film", digest)]
    assert PublicKey.from_text(proof["spki"]).verify(proof["record"], proof["signature"])
    assert (proof["record"]["sha256"], proof["record"]["left_out"]) == (digest, ["TR_odd-0.webm"])
    (tmp_path / "film.mp4").write_bytes(whole)
    assert [round(at, -2) for at in beeps(tmp_path / "film.mp4")] == [0, 20_000, 30_000, 40_000]
    files = [path for path in (data / "blobs/derived").rglob("*") if path.is_file()]
    assert not [path for path in files if ".mkv" in str(path) or b"ftypisom" in path.read_bytes()]


@pytest.mark.needs("ffmpeg")
async def test_audio_only_export_omits_altered_segments(finished: Pair, tmp_path: Path):
    cell_side, url = finished[0], f"/api/sessions/{SESSION}/films/audio"
    with (cell_side.config.recording_dir / SESSION / "segments/TR_mic4-00000.webm").open("ab") as f:
        f.write(b"\0")
    async with await leader(cell_side) as secretary:
        ok(await secretary.post(url))
        await render_next_film(cell_side.services)
        (tmp_path / "sound.m4a").write_bytes((await secretary.get(url)).content)
        assert ok(await secretary.get(url.rpartition("/")[0]))["films"][1]["left_out"] == 2
        shutil.rmtree(cell_side.config.data_dir / "blobs/derived")
        assert (await secretary.get(url)).json()["code"] == "film_damaged"
        assert ok(await secretary.post(url))["films"][1]["state"] == "making"
    assert "video" not in {row["codec_type"] for row in probed(tmp_path / "sound.m4a")["streams"]}
    assert [round(at, -2) for at in beeps(tmp_path / "sound.m4a")] == [0, 30_000, 40_000]


@pytest.mark.needs("ffmpeg")
async def test_film_of_an_earlier_release_is_offered_again(finished: Pair):
    services = finished[0].services
    listing = f"/api/sessions/{SESSION}/films"
    async with await leader(finished[0]) as secretary:
        ok(await secretary.post(f"{listing}/audio"))
        await render_next_film(services)
        row = (await services.database.read(films.films_by_kind, SESSION))["audio"]
        assert not ok(await secretary.get(listing))["films"][1]["faulty_decoder"]

        provenance = json.loads(row.parentage)
        del provenance["record"]["audio_decoder"]
        earlier = {"parentage": json.dumps(provenance), "left_out": []}
        await services.database.write(films.change, row, earlier)
        assert ok(await secretary.get(listing))["films"][1]["faulty_decoder"]
        assert ok(await secretary.post(f"{listing}/audio"))["films"][1]["state"] == "making"
        await render_next_film(services)
        again = ok(await secretary.get(listing))["films"][1]
    assert (again["state"], again["faulty_decoder"]) == ("done", False)
