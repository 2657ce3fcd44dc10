"""Requests suggestions from the organisation's language model (LLM), and validates them.

The model may select and shorten, but never write. Displayed text is assembled from syllables that
were spoken and figures that were counted.
"""

import asyncio
import json
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from datetime import datetime, timedelta
from functools import partial

import structlog

from server.base.errors import Conflict, Refused, TooMany
from server.base.settings.transcription import ModelServer, ModelUnavailable
from server.base.texts import say
from server.base.times import VIETNAM
from server.recordings.queries import transcripts
from server.recordings.tables import TranscriptRow
from server.recordings.transcription import model_output, private_http
from server.recordings.transcription import storage as transcription_storage
from server.recordings.transcription.models import (
    Advice,
    AdviceBody,
    AdviceFailure,
    SpokenLine,
    Suggestion,
    Transcript,
)
from server.recordings.transcription.transcript import display_lines
from server.store.core import CoreServices
from server.store.rows import Values
from signaling.shared.tasks import spawn

LLM_TIMEOUT = timedelta(minutes=10)  # for all parts of one question
MAX_PROMPT_CHARS = (
    2500  # characters asked about at once: what overflows a context loses its instructions
)
MAX_TOKENS = 1200  # of one part
MAX_ANSWERS = 60  # of one part
MAX_CONCURRENT_REQUESTS = 2  # per process
MONTHS = 12  # sessions that are compared
# Ollama reads the first option, llama.cpp and vLLM the second. Strict servers reject either.
_EFFORT: dict[str, object] = {"reasoning_effort": "none"}
_TEMPLATE: dict[str, object] = {"chat_template_kwargs": {"enable_thinking": False}}
NO_THINKING: Sequence[dict[str, object]] = (_EFFORT | _TEMPLATE, _TEMPLATE, _EFFORT, {})
Prompt = tuple[str, Callable[[object], Suggestion | None]]  # the text and its answer's validator
log = structlog.get_logger()
_running_queries: set[asyncio.Task[None]] = set()


class _NoAnswer(ModelUnavailable):
    """The language model replied with only reasoning, or was cut off before its answer."""

    def __init__(self, cause: AdviceFailure, reason: str) -> None:
        super().__init__(reason)
        self.cause = cause


async def request_suggestions(
    services: CoreServices, session_id: str, body: AdviceBody, now: datetime
) -> None:
    """Asks the language model for suggestions on a transcript, in the background.

    Raises Conflict if no model is configured or there is no material, and TooMany if too
    many requests are running.
    """
    server = services.config.words.language_model
    if server is None:
        raise Conflict("no_language_model")
    questions = await _questions(services, session_id, body)
    if not questions:
        raise Conflict(f"nothing_for_{body.about}")
    if len(_running_queries) >= MAX_CONCURRENT_REQUESTS:
        raise TooMany("language_model_busy", retry_after=30)
    item = body.item if body.about == "summary" else None
    pending = Advice(
        about=body.about, item=item, asked_at=now, state="waiting", suggestions=[], dropped=0
    )
    await _store_advice(services, session_id, pending)

    async def wait() -> None:
        try:
            await _store_advice(
                services, session_id, await query_language_model(server, pending, questions)
            )
        except Refused as refusal:
            log.warning("advice_not_kept", session=session_id, reason=refusal.code)

    task = spawn(wait())
    _running_queries.add(task)
    task.add_done_callback(_running_queries.discard)


def expire_if_stale(advice: Advice, now: datetime) -> Advice:
    """Marks a timed-out language model request as failed, in case its process died."""
    lost = advice.state == "waiting" and now - advice.asked_at > LLM_TIMEOUT
    return advice.model_copy(update={"state": "failed"}) if lost else advice


async def query_language_model(
    server: ModelServer, advice: Advice, questions: Sequence[Prompt]
) -> Advice:
    judged: list[Suggestion | None] = []
    try:
        async with asyncio.timeout(LLM_TIMEOUT.total_seconds()):
            for material, guard in questions:
                reply = await _reply(server, say(f"words.ask.{advice.about}"), material)
                judged += await asyncio.to_thread(list, map(guard, _answers(reply)))
    except (ModelUnavailable, TimeoutError) as error:
        log.warning("language_model", reason=str(error) or "too slow")
        slow = "slow" if isinstance(error, TimeoutError) else None
        cause = error.cause if isinstance(error, _NoAnswer) else slow
        return advice.model_copy(update={"state": "failed", "cause": cause})
    unique = {(answer.text, *answer.cites): answer for answer in judged if answer}.values()
    fields = {
        "suggestions": sorted(unique, key=lambda answer: answer.topic),
        "dropped": judged.count(None),
    }
    return advice.model_copy(update={"state": "done", **fields})


def build_prompts(lines: Sequence[SpokenLine], petitions: bool) -> Iterator[Prompt]:
    """Splits utterances into prompts. Speakers' names are left out; we attribute the text."""
    parts: list[dict[int, SpokenLine]] = []
    for line in lines:
        if (
            not parts
            or sum(len(row.text) for row in (*parts[-1].values(), line)) > MAX_PROMPT_CHARS
        ):
            parts.append({})
        parts[-1][line.id] = line
    for part in parts:
        material = "\n".join(f"[{row.id}] {row.text}" for row in part.values())
        yield (
            material,
            partial(
                model_output.validate_topic if petitions else model_output.validate_excerpt,
                lines=part,
            ),
        )


async def _questions(services: CoreServices, session_id: str, body: AdviceBody) -> list[Prompt]:
    row, text = await transcription_storage.load_transcript(services, session_id)
    if body.about == "months":
        months = await _months(services, row)
        material = "\n".join(f"[{n}] {json.dumps(month[1])}" for n, month in enumerate(months))
        return (
            [(material, partial(model_output.validate_comparison, months=months))]
            if len(months) > 1
            else []
        )
    utterances = await asyncio.to_thread(
        display_lines, text, (line for line in text.utterances if line.said)
    )
    if body.about == "petitions":
        return list(build_prompts([line for line in utterances if line.likely == "petition"], True))
    return list(build_prompts([line for line in utterances if line.item == body.item], False))


async def _months(services: CoreServices, last: TranscriptRow) -> list[model_output.SessionCounts]:
    rows = await services.database.read(transcripts.with_text, last.cell_id)
    counts = []
    for row in reversed([old for old in rows if old.held_at <= last.held_at][:MONTHS]):
        if text := await transcription_storage.try_load_transcript(services, row.session_id):
            day = f"{row.held_at.astimezone(VIETNAM):%d/%m/%Y}"
            counts.append((day, await asyncio.to_thread(_session_counts, text)))
    return list(counts)


def _session_counts(text: Transcript) -> dict[str, int]:
    utterances = display_lines(text, (line for line in text.utterances if line.said))
    counts = Counter[str](line.likely for line in utterances if line.likely)
    counts["speakers"] = len({line.person for line in utterances})
    counts["minutes"] = round(sum(line.to_ms - line.from_ms for line in utterances) / 60_000)
    return {measure: counts[measure] for measure in model_output.MEASURES}


async def _reply(server: ModelServer, task: str, material: str) -> str:
    messages = [{"role": "system", "content": task}, {"role": "user", "content": material}]
    body = {"model": server.model, "temperature": 0, "max_tokens": MAX_TOKENS, "messages": messages}
    requests = [{"json": body | options} for options in NO_THINKING]
    seconds = LLM_TIMEOUT.total_seconds()
    match await private_http.post_first_accepted(server, "chat/completions", seconds, requests):
        case {"choices": [{"message": dict(message)} as choice, *_]}:
            return _answer_text(message, choice.get("finish_reason") == "length")
    raise ModelUnavailable("the answer has no text")


def _answer_text(message: dict[str, object], cut_off: bool) -> str:
    """Strips the reasoning from a model's reply. Raises ModelUnavailable if nothing is left."""
    content = message.get("content")
    whole = content if isinstance(content, str) else ""
    text = whole.rpartition("</think>")[2].partition("<think>")[0]
    thought = text != whole or message.get("reasoning") or message.get("reasoning_content")
    if "}" not in text and thought and (cut_off or not text.strip()):
        raise _NoAnswer("thinking", "the model spent its tokens on thinking")
    if "}" not in text and cut_off:
        raise _NoAnswer("cut_off", f"the model gave no answer within {MAX_TOKENS} tokens")
    if not text.strip():
        raise ModelUnavailable("the answer has no text")
    return text


def _answers(reply: str) -> list[object]:
    """Extracts the flat JSON objects from a model's reply, with None for each invalid one."""
    objects: list[object] = []
    for piece in reply.split("}")[:-1][:MAX_ANSWERS]:
        if "{" in piece:
            try:
                objects.append(json.loads(piece[piece.rindex("{") :] + "}"))
            except ValueError, RecursionError:
                objects.append(None)
    return objects or [None]


async def _store_advice(services: CoreServices, session_id: str, new: Advice) -> None:
    def put(_row: TranscriptRow, text: Transcript) -> tuple[Transcript, Values]:
        others = [old for old in text.advice if (old.about, old.item) != (new.about, new.item)]
        return text.model_copy(update={"advice": [*others, new]}), {}

    await transcription_storage.update_transcript(services, session_id, put)
