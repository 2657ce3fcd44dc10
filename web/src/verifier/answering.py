"""What the page calls: `chibo verify` with the same means, and its verdict as JSON."""

import json
import logging
from datetime import UTC, datetime, timedelta
from functools import lru_cache, partial
from pathlib import Path

from server.documents.issuing.log_check import verify_dossier_document
from server.documents.signatures import isolation
from server.session.law.replay import replay_findings
from server.verify.catalogue import phrase
from server.verify.command import verify_dossier
from server.verify.files.dossier import DossierVerdict, Means, unknown_verdict
from server.verify.findings import MARK
from server.verify.verdict.answering import QUESTIONS, vote_sentences
from voting.translatable import Language, join, translate

# For so long the clock stands, and a document that is met again is not checked again.
SITTING = timedelta(minutes=10)
_now = lru_cache(lambda: datetime.now(UTC))
forget = isolation.verify_pdf.cache_clear
logging.disable()


def answer(path: str, known: str, trust: str, language: Language = "vi") -> str:
    """`known`: fingerprints and hashes, one a line. `trust`: a folder that never changes."""
    if abs(datetime.now(UTC) - _now()) > SITTING:
        _now.cache_clear()
    signatures = partial(verify_dossier_document, now=_now(), trust_dir=Path(trust))
    means = Means(
        replay_findings, signatures, [line for line in known.splitlines() if line.strip()]
    )
    verdict = verify_dossier(Path(path), means) or unknown_verdict(phrase("command.no_dossier"))
    told = {name: getattr(verdict, name) for name in ("word", "headline", "reasons", "skipped")}
    checks = [join((MARK[one.level], one.sentence), ": ") for one in verdict.findings.found]
    told |= {"about": verdict.about, "caveats": verdict.caveats, "checks": checks}
    told["answers"] = _answers(verdict) if verdict.evidence else []
    return json.dumps(_translated(told, language))


def _translated(value: object, language: Language) -> object:
    if isinstance(value, dict):
        return {key: _translated(part, language) for key, part in value.items()}
    if isinstance(value, list):
        return [_translated(part, language) for part in value]
    return translate(value, language) if isinstance(value, str) else value


def _answers(verdict: DossierVerdict) -> list[dict[str, object]]:
    """The grounds of the second answer are the checks, which the page lists below."""
    answers, shown = verdict.answers, []
    for topic, question in QUESTIONS.items():
        one = getattr(answers, topic)
        grounds = [] if topic == "intact" else [ground.sentence for ground in one.grounds]
        if topic == "witnesses":
            grounds += vote_sentences(answers)
        words = {"question": question, "headline": one.headline, "sentence": one.sentence}
        shown.append({**words, "tone": one.tone, "grounds": grounds})
    return shown
