"""`chibo model fetch`, against a mock of Hugging Face and once against the real hub."""

import hashlib
import io
import json
import os
import ssl
import threading
from collections.abc import Iterator
from functools import partial
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest

from server.cli import main
from server.config import Config
from server.demo.run import make_plans, show_addresses
from server.ops.backup.reader import is_empty
from server.ops.setup import command
from server.ops.speech_model import fetch
from server.ops.speech_model.hub import FetchFailed, Hub
from server.recordings.recogniser.transducer import read_vocabulary, trial_error
from tests.support.authority import Authority
from tests.support.https_server import https_server

ENCODER = "encoder-epoch-3.int8.onnx"
FIRST, SECOND = "a" * 40, "b" * 40


class HubMock(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        hub, name = self.server, self.path.rpartition("/")[2]
        if "missing" in self.path:
            self.reply(404, b"")
        elif "/tree/" in self.path:
            self.reply(200, json.dumps([listing(*file) for file in hub.files.items()]).encode())
        elif self.path.startswith("/api/"):
            self.reply(200, json.dumps({"sha": hub.sha, "cardData": {"license": "mit"}}).encode())
        else:
            start = int(self.headers.get("range", "bytes=0-")[6:-1]) if hub.ranges else 0
            hub.sent.append((name, start))
            data = hub.damaged.pop(name, hub.files[name])[start:]
            self.reply(206 if start else 200, data, hub.breaks.pop(name, None))

    def reply(self, status: int, data: bytes, break_at: int | None = None) -> None:
        self.send_response(status)
        self.send_header("content-length", str(len(data)))
        self.end_headers()
        self.wfile.write(data[:break_at])

    def log_message(self, *_: Any) -> None:
        pass


def listing(name: str, data: bytes) -> dict[str, Any]:
    oid = hashlib.sha1(b"blob %d\0%s" % (len(data), data)).hexdigest()
    large = {"oid": "0" * 40, "lfs": {"oid": hashlib.sha256(data).hexdigest()}}
    return {"path": name, "size": len(data), "oid": oid} | (large if "onnx" in name else {})


@pytest.fixture
def hub(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """A mock model hub, with the trial run of models stubbed."""
    with HTTPServer(("127.0.0.1", 0), HubMock) as server:
        names = (ENCODER, "encoder-epoch-3.onnx", "decoder.onnx", "joiner.onnx", "tokens.txt")
        server.files = {name: name.encode() * 100 for name in (*names, "../outside", "model.pt")}
        server.sha, server.ranges, server.sent = FIRST, True, []
        server.breaks, server.damaged = {}, {}
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        monkeypatch.setenv("HF_ENDPOINT", f"http://127.0.0.1:{server.server_port}")
        monkeypatch.setenv("CHIBO_DATA", str(tmp_path))
        monkeypatch.setenv("CHIBO_SCRIBE", "on")
        monkeypatch.delenv("HF_TOKEN", raising=False)
        monkeypatch.setattr(fetch, "fetch_model", partial(fetch.fetch_model, trial=lambda _: ""))
        yield server
        server.shutdown()


def config() -> Config:
    return Config.load(os.environ, at_work=False)


def checked() -> str:
    return " ".join(map(str, command.check_speech_model(config())))


def test_check_suggests_model_fetch_which_enables_captions(
    hub: Any, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert (config().words.recognises, config().words.captions) == (False, False)
    assert checked().startswith("! ")
    assert "chibo model fetch" in checked()
    assert main(["model", "fetch"]) == 0
    output = capsys.readouterr().out
    for part in (fetch.DEFAULT_MODEL, FIRST, "Giấy phép: mit", "100 %", "khởi động lại"):
        assert part in output
    assert {name for name, _ in hub.sent} == {ENCODER, "decoder.onnx", "joiner.onnx", "tokens.txt"}
    assert (config().words.recognises, config().words.captions) == (True, True)
    assert f"{fetch.DEFAULT_MODEL}, phiên bản {FIRST}" in checked()
    assert is_empty(tmp_path)  # a backup can still be restored
    assert main(["model", "fetch"]) == 0
    assert len(hub.sent) == 4


def test_another_model_stays_in_use_until_the_default_is_fetched(hub: Any) -> None:
    assert main(["model", "fetch", "g-group-ai-lab/gipformer1.5-68M-rnnt"]) == 0
    assert config().words.captions
    assert "gipformer" in checked()
    hub.sha = SECOND
    assert main(["model", "fetch"]) == 0
    assert "csukuangfj/sherpa-onnx-zipformer-vi-int8-2025-04-20" in checked()


def test_demo_hints_at_model_fetch_until_model_is_installed(
    hub: Any, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for hinted in (True, False):
        capsys.readouterr()
        show_addresses(make_plans(tmp_path, os.environ, None), None)
        assert ("model fetch" in capsys.readouterr().out) == hinted
        assert main(["model", "fetch"]) == 0


def test_setup_offers_speech_model_download_only_for_cells(hub: Any, tmp_path: Path) -> None:
    questions = []

    def decline(question: str, _usual: str) -> str:
        questions.append(question)
        return "không"

    committee = Config.load({**os.environ, "CHIBO_KIND": "committee"}, at_work=False)
    for settings in (committee, config()):
        assert not command.offer_speech_model(settings, tmp_path / "chibo.env", "nobody", decline)
    assert (len(questions), hub.sent) == (1, [])


@pytest.mark.parametrize("ranges", [True, False])
def test_partly_downloaded_model_is_not_used_and_next_fetch_completes_it(hub: Any, ranges: bool):
    hub.ranges, hub.breaks = ranges, {ENCODER: 1000}
    assert main(["model", "fetch"]) == 1
    assert not config().words.recognises
    assert main(["model", "fetch"]) == 0
    assert hub.sent[1] == (ENCODER, 1000 * ranges)
    assert (config().words.folder / ENCODER).read_bytes() == hub.files[ENCODER]


@pytest.mark.parametrize("name", [ENCODER, "tokens.txt"])
def test_corrupt_model_download_keeps_previous_model(
    hub: Any, tmp_path: Path, name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["model", "fetch"]) == 0
    hub.sha, hub.damaged = SECOND, {name: hub.files[name][::-1]}
    assert main(["model", "fetch"]) == 1
    assert f"{name} không khớp mã băm" in capsys.readouterr().err
    assert FIRST in checked()
    assert main(["model", "fetch"]) == 0
    assert SECOND in checked()
    assert not list(tmp_path.rglob(FIRST))


def test_unusable_speech_model_is_refused_with_cause(
    hub: Any, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(FetchFailed, match="không chạy được"):
        fetch.fetch_model(Hub("a/b", os.environ), tmp_path / "current", trial=trial_error)
    assert not list(tmp_path.rglob("*.onnx"))
    del hub.files["joiner.onnx"]
    for name, cause in (("a/missing", "404"), ("../a", "CHIBO_SCRIBE_DIR"), ("a/b", "joiner")):
        assert main(["model", "fetch", name]) == 1
        assert cause in capsys.readouterr().err
    assert not config().words.recognises


def test_model_fetch_reports_untrusted_certificate_authority(tmp_path: Path) -> None:
    with (
        https_server(*Authority(tmp_path).issue("localhost")) as url,
        pytest.raises(FetchFailed, match="SSL_CERT_FILE"),
    ):
        Hub("a/b", {"HF_ENDPOINT": url}).describe()


def test_speech_vocabulary_is_read_from_bpe_model(tmp_path: Path) -> None:
    from sentencepiece import SentencePieceTrainer

    model, text = io.BytesIO(), iter(["ĐỒNG CHÍ SEN", "CHI BỘ ĐỒNG Ý"] * 5)
    options = {"vocab_size": 30, "hard_vocab_limit": False, "minloglevel": 2, "num_threads": 1}
    SentencePieceTrainer.train(sentence_iterator=text, model_writer=model, **options)
    (tmp_path / "bpe.model").write_bytes(model.getvalue())
    scores = dict(line.split("\t") for line in read_vocabulary(tmp_path).splitlines())
    assert float(scores["Ồ"]) < 0


@pytest.mark.needs("huggingface.co")
def test_download_from_real_hugging_face_resumes_and_verifies(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(  # tests/conftest.py leaves out the public authorities
        ssl.SSLContext, "load_default_certs", lambda own, *_: own.set_default_verify_paths()
    )
    hub, seen = Hub("openai/whisper-tiny", os.environ), []
    model, files = hub.describe()
    assert model.licence == "apache-2.0"
    assert len(files["model.safetensors"].lfs.oid) == 64
    hub.download(model.sha, files["config.json"], tmp_path, seen.append)
    whole = (tmp_path / "config.json").read_bytes()
    os.truncate(tmp_path / "config.json", 100)
    hub.download(model.sha, files["config.json"], tmp_path, seen.append)
    assert (tmp_path / "config.json").read_bytes() == whole
    with pytest.raises(FetchFailed, match="CHIBO_SCRIBE_URL"):
        fetch.fetch_model(hub, tmp_path / "current")


def test_missing_voice_is_named_instead_of_its_repository(hub: Any) -> None:
    with pytest.raises(FetchFailed, match="a/voices/tree/main/vi/missing "):
        Hub("a/voices", os.environ).describe("vi/missing")
