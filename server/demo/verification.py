"""Runs the checks of `chibo verify` on a dossier's bytes, and returns what they found."""

from datetime import UTC, datetime
from functools import partial

from server.demo.models import DemoFinding, DemoPart, DemoVerdict, DemoWords
from server.documents.issuing.log_check import verify_dossier_document
from server.session.law.replay import replay_findings
from server.verify.answers import Fact, Tone
from server.verify.catalogue import phrase
from server.verify.files.dossier import Means, check_dossier
from server.verify.files.enclosed import unzipped
from voting.translatable import translate


def verdict_on(dossier: bytes) -> DemoVerdict:
    signatures = partial(verify_dossier_document, now=datetime.now(UTC))
    intact = check_dossier(unzipped(dossier), Means(replay_findings, signatures)).answers.intact
    faults = [row for row in intact.grounds if row.tone == "bad"]
    # The checks of the BagIt bag come first, but name only a file.
    first = min(faults, key=lambda row: row.key.startswith("bag."), default=None)
    return DemoVerdict(
        tone=intact.tone,
        headline=_words(intact.headline),
        altered=first.part if first else "",
        sentence=_words((first or intact).sentence),
        parts=list(map(_part, intact.facts)),
        findings=[DemoFinding(tone=row.tone, words=_words(row.sentence)) for row in intact.grounds],
    )


def _part(fact: Fact) -> DemoPart:
    tones: dict[str, Tone] = {phrase("facts.good"): "good", phrase("facts.bad"): "bad"}
    tone = tones.get(fact.value, "info")
    return DemoPart(tone=tone, label=_words(fact.label), value=_words(fact.value))


def _words(text: str) -> DemoWords:
    return DemoWords(vi=str(text), en=translate(text, "en"))
