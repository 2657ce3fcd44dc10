"""Self-hosted speech and language models: allowed addresses and checks of their output."""

import json
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from structlog.testing import capture_logs

from server.base.settings.transcription import ModelServer, ModelUnavailable, is_allowed_url
from server.config import Config, ConfigError
from server.ops.launch import Plan, programs
from server.recordings.queries import transcripts
from server.recordings.recogniser.remote import RemoteRecogniser, build_prompt, spoken_words
from server.recordings.transcription import language_model, model_output, private_http
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import Advice
from tests.server.recordings.transcription.sitting import Sitting
from tests.server.recordings.transcription.speaking import clip
from tests.server.recordings.transcription.transcripts import SAID, SPOKEN, mend, transcript
from tests.support.installations import ok
from tests.support.speech_model import SPEECH_MODEL
from tests.support.waiting import until

SHORTER = "tôi không đồng ý chi hai mươi lăm triệu đồng sửa nhà văn hoá"


class Answering(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["content-length"]))
        self.server.asked.append((self.path, self.headers["authorization"], body))
        rejected = any(option in body for option in self.server.unknown)
        self.send_response(400 if rejected else self.server.status)
        self.send_header("location", "/elsewhere")
        self.end_headers()
        self.wfile.write(json.dumps(self.server.answer).encode())

    def log_message(self, *_: Any) -> None:
        pass


@pytest.fixture
def own() -> Iterator[Any]:
    with HTTPServer(("127.0.0.1", 0), Answering) as server:
        server.asked, server.status, server.answer, server.unknown = [], 200, {}, []
        server.named = ModelServer(f"http://127.0.0.1:{server.server_port}/v1", "model", "token")
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        yield server
        server.shutdown()


def test_model_url_must_be_private_address() -> None:
    """Checks the URLs as text only, without a DNS lookup or a connection."""
    for host in ("127.0.0.1:8080", "10.1.2.3", "172.31.0.1", "192.168.1.9", "[fd12::1]", "ai.lan"):
        assert is_allowed_url(f"http://{host}/v1")
    public = ("203.0.113.7", "172.32.0.1", "169.254.0.9", "0.0.0.0", "[::ffff:203.0.113.7]")
    for host in (*public, "[2001:db8::1]", "a:b@10.0.0.1", "10.0.0.1:x", "[", ""):
        assert not is_allowed_url(f"http://{host}/v1")
    assert private_http.pick_private_address(["::1", "127.0.0.1"]) == "127.0.0.1"
    for leads_to in ([], ["203.0.113.7"], ["10.0.0.1", "203.0.113.7"]):
        with pytest.raises(ModelUnavailable):
            private_http.pick_private_address(leads_to)


def test_invalid_settings_abort_startup_but_missing_model_skips_transcriber(tmp_path: Path) -> None:
    for name, value, message in (
        ("CHIBO_SCRIBE", "no", "on hoặc off"),
        ("CHIBO_LLM_URL", "https://203.0.113.7/v1", "mạng nội bộ"),
        ("CHIBO_SCRIBE_URL", "http://10.0.0.2", "CHIBO_SCRIBE_MODEL"),
        ("CHIBO_SCRIBE_DIR", str(tmp_path), "encoder"),
    ):
        with pytest.raises(ConfigError, match=message):
            Config.load({name: value}, at_work=False)

    def started(**env: str) -> bool:
        return ("scribe",) in [
            program.command for program in programs(Plan(env, False, at_work=False))
        ]

    model = {"CHIBO_SCRIBE_DIR": str(SPEECH_MODEL)}
    assert started(**model)
    assert not started(**model, CHIBO_SCRIBE="off")
    assert not started(**model, CHIBO_KIND="committee")
    assert not started()


def test_remote_recogniser_ignores_proxy_and_refuses_redirects(
    own: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("http_proxy", f"http://127.0.0.1:{own.server_port}")
    monkeypatch.setenv("no_proxy", "")
    own.answer = {"text": " Kính\nthưa."}
    assert RemoteRecogniser(own.named).recognise(clip(), ["Lường Thị Sen"]) == [
        ("Kính", None),
        ("thưa.", None),
    ]
    ((path, bearer, body),) = own.asked
    assert (path, bearer) == ("/v1/audio/transcriptions", "Bearer token")  # a proxy gets the URL
    assert b"WAVE" in body
    assert "Lường Thị Sen".encode() in body
    own.status = 307
    with pytest.raises(ModelUnavailable, match="307"):
        RemoteRecogniser(own.named).recognise(clip(), [])
    assert len(own.asked) == 2


def test_recogniser_retries_without_verbose_json_if_server_rejects_it(own: Any) -> None:
    own.answer, own.unknown = {"text": "Nhất trí."}, [b"verbose_json"]
    assert len(RemoteRecogniser(own.named).recognise(clip(), [])) == 2
    assert [b"verbose_json" in body for *_, body in own.asked] == [True, False]


@pytest.mark.parametrize(
    ("segment", "kept"),
    [
        ({"text": "Hãy subscribe cho kênh Ghiền Mì Gõ Để không bỏ lỡ những video hấp dẫn"}, ""),
        ({"text": "Tôi đồng ý. Cảm ơn các bạn đã theo dõi!"}, "Tôi đồng ý."),
        ({"text": "Nhất trí.", "no_speech_prob": 0.65, "avg_logprob": -0.4}, "Nhất trí."),
        ({"text": "Đề nghị đăng ký kênh Zalo."}, "Đề nghị đăng ký kênh Zalo."),
        ({"text": "Xin cảm ơn.", "no_speech_prob": None}, "Xin cảm ơn."),
        ({"text": "Xin chào.", "no_speech_prob": 0.93, "avg_logprob": -0.3}, ""),
        ({"text": "Xin chào.", "no_speech_prob": 0.65, "avg_logprob": -1.4}, ""),
        ({"text": "đi đi đi đi đi đi", "compression_ratio": 9.1}, ""),
        ({"text": "Lò Văn Chung, Lường Thị Sen, " * 4}, ""),  # more than fits into the time
        ({"text": " ... "}, ""),
    ],
)
def test_whisper_hallucinations_are_dropped(segment: dict[str, Any], kept: str) -> None:
    assert spoken_words({"text": segment["text"], "segments": [segment]}, 2.0) == kept.split()


def test_long_prompt_is_truncated_with_important_phrases_last() -> None:
    called = [f"đồng chí {name}" for name in ("Sen", "Duyên", "Quyết")]
    names = [f"Nguyễn Thị Phượng {n}" for n in range(80)]
    prompt = build_prompt(["Chi bộ bản Nà Lúa", "Làm đường " + "rất dài " * 90, *called, *names])
    assert len(prompt.encode()) < 520  # about 223 of Whisper's tokens
    assert "Quyết, Duyên, đồng chí Sen, Làm đường" in prompt
    assert prompt.endswith("Chi bộ bản Nà Lúa")


@pytest.mark.parametrize(
    ("message", "finish", "cause"),
    [
        ({"content": "", "reasoning": "Để xem"}, "length", "thinking"),
        ({"content": None, "reasoning_content": "Để xem"}, "length", "thinking"),
        ({"content": '<think>Có thể là {"id": 0}'}, "length", "thinking"),
        ({"content": "Kính thưa"}, "length", "cut_off"),
        ({"content": '<think>{"id": 9}</think>{"id": 0, "topic": "land"}'}, "stop", None),
    ],
)
async def test_model_reasoning_is_disabled_and_failure_cause_is_reported(
    own: Any, message: dict[str, Any], finish: str, cause: str | None
) -> None:
    own.answer = {"choices": [{"message": message, "finish_reason": finish}]}
    own.unknown = [b"chat_template_kwargs"]
    now = datetime.now(UTC)
    pending = Advice(
        about="petitions", item=None, asked_at=now, state="waiting", suggestions=[], dropped=0
    )
    prompts = list(language_model.build_prompts([SAID[0]], petitions=True))
    with capture_logs() as logged:
        advice = await language_model.query_language_model(own.named, pending, prompts)
    assert json.loads(own.asked[-1][2])["reasoning_effort"] == "none"
    assert (advice.state, advice.cause, advice.dropped) == ("failed" if cause else "done", cause, 0)
    assert len(logged) == bool(cause)


@pytest.mark.parametrize(
    ("cited", "text"),
    [
        (7, SHORTER),
        (1, SHORTER),
        ([0], SHORTER),
        (0, SHORTER.removeprefix("tôi không ")),
        (0, SHORTER.replace("hai", "ba")),
        (0, SHORTER.replace("mươi lăm ", "")),
        (0, f"đồng chí Duyên nói {SHORTER}"),
        (0, ""),
        (1, "việc làm đường giao đồng chí Duyên phụ trách"),
    ],
)
def test_excerpt_with_false_quote_name_or_number_is_dropped(cited: Any, text: str) -> None:
    assert model_output.validate_excerpt({"id": cited, "text": text}, SAID) is None


@given(st.integers(0, 24), st.integers(0, 5), st.sampled_from(["", "năm", "Sen", "<b>", "9"]))
def test_accepted_excerpt_is_verbatim_and_keeps_negation_and_amount(at: int, cut: int, put: str):
    parts = SPOKEN[0].split()
    parts[at : at + cut] = [put]
    if excerpt := model_output.validate_excerpt({"id": 0, "text": " ".join(parts)}, SAID):
        assert all(piece.strip() in SAID[0].text for piece in excerpt.text.split("…"))
        assert "không đồng ý" in excerpt.text
        assert "hai mươi lăm triệu đồng" in excerpt.text


async def test_minute_taker_receives_only_validated_model_suggestions(sitting: Sitting, own: Any):
    services, earlier = sitting.site.services, datetime.now(UTC) - timedelta(days=30)
    await services.database.write(transcripts.begin, "s0", "", "cell1", earlier)
    taught = mend(transcript("bản hủi lướt"), 0, "bản Huổi Lướt")
    await transcription_storage.update_transcript(
        services, "s0", lambda *_: (taught, {"stage": "logged"})
    )
    await sitting.says("p04", SPOKEN[0])
    await sitting.says("p05", "kiến nghị làm cầu hủi lướt")
    unset = await sitting.ask("p03", "heard/advice", {"about": "petitions"})
    assert unset.json()["code"] == "no_language_model"
    sitting.set(language_model=own.named)
    services.rate_limiter.enforced = False

    async def advised(about: str, *answers: Any) -> tuple[str, list[Any], int]:
        reply = f"Vâng:\n```json\n{json.dumps(answers)}\n```"
        own.answer = {"choices": [{"message": {"content": reply}}]}
        ok(await sitting.ask("p03", "heard/advice", {"about": about, "item": "i1"}))

        async def done() -> Any:
            last = ok(await sitting.ask("p03", "heard"))["advice"][-1]
            return last["state"] != "waiting" and last

        last = await until(done)
        return last["state"], [hint["text"] for hint in last["suggestions"]], last["dropped"]

    summary = await advised("summary", {"id": 1, "text": SHORTER}, {"id": 2, "text": SHORTER})
    assert summary == ("done", [f"… {SHORTER.replace('hoá', 'hóa')} …"], 1)
    topics = await advised("petitions", {"id": 2, "topic": "roads"}, {"id": 2, "topic": "5 tỷ"})
    assert topics == ("done", ["Kiến nghị làm cầu Huổi Lướt"], 1)  # as corrected a month ago
    more = {"measure": "speakers", "from": 0, "to": 1, "trend": "up"}
    _, (compared,), dropped = await advised("months", more, more | {"trend": "down"})
    assert "tăng từ 1" in compared
    assert dropped == 1
    own.status = 500
    assert await advised("months") == ("failed", [], 0)
    mended = await sitting.ask("p03", "heard/lines/1", {"before": "", "text": "Khác."}, "PUT")
    assert ok(mended)["advice"][0]["suggestions"] == []
    assert await sitting.site.events("note-added") == []
