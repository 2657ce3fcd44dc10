"""Builds the addendum (phần bổ sung) to a report that the upper committee returned.

The addendum accompanies the sealed report and changes nothing in it. Each correction
names the version that it creates and the SHA-256 of the version that it corrects.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from server.base.texts import say, wording_before
from server.session.log.state import State
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Signature,
    date_vi,
    paragraph,
    place_date,
    sentence,
    superior_of,
    time_vi,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.origins import Origin, TypedText
from server.session.minutes.phrases import comrade, footer, group_hex_digits, within_sentence


@dataclass(frozen=True, slots=True)
class CorrectionFacts:
    """One logged correction of a report; `seq` and `head` identify its log entry."""

    version: int
    corrects: str
    reason: str
    text: TypedText
    by: str
    at: datetime
    seq: int
    head: str


def correction_facts(state: State) -> tuple[CorrectionFacts, ...]:
    return tuple(
        CorrectionFacts(
            version=c.version,
            corrects=c.corrects,
            reason=c.reason,
            text=TypedText(c.text, Origin.ADDED_LATER),
            by=state.name(c.person),
            at=c.at,
            seq=c.seq,
            head=c.head,
        )
        for c in state.corrections
    )


def text(key: str, **params: object) -> str:
    return say(f"reports.addendum.{key}", **params)


def addendum_document(facts: SessionFacts, corrections: Sequence[CorrectionFacts]) -> Document:
    """Builds the addendum from all corrections so far (at least one), oldest first."""
    last = corrections[-1]
    return Document(
        kind="addendum",
        superior=superior_of(facts.committee),
        issuer=facts.cell_name.upper(),
        number=text("number", version=last.version),
        place_date=place_date(facts.committee, last.at),
        title=text("title"),
        subject=text("subject", title=within_sentence(facts.title)),
        addressee=say("reports.report.to", committee=facts.committee),
        blocks=tuple(_blocks(facts, corrections)),
        left=Signature((text("writer"),), last.by),
        recipients=(),
        right=Signature((say("reports.minutes.presiding"),), facts.chair),
        footer=footer(replace(facts.record.state, seq=last.seq, head=last.head)),
    )


def _blocks(facts: SessionFacts, corrections: Sequence[CorrectionFacts]) -> Iterable[Block]:
    yield paragraph(text("unchanged", seq=facts.head_seq, head=group_hex_digits(facts.head[:16])))
    for correction in corrections:
        yield Heading(text("heading", number=correction.version - 1, version=correction.version))
        # From wording 1 on, each line of the reason is a paragraph of its own.
        reason, *more = (
            [correction.reason] if wording_before(1) else _lines(correction.reason) or [""]
        )
        yield paragraph(
            text("returned", committee=facts.committee, reason=sentence(reason)), text("why")
        )
        yield from (paragraph(sentence(line)) for line in more)
        answer = correction.text.map(lambda words: "\n".join(map(sentence, _lines(words))))
        for turn, line in enumerate(_lines(answer.cited())):
            # Wording 1 added the label before the first line of the answer.
            yield paragraph(line, "" if turn or wording_before(1) else text("answer"))
        yield paragraph(
            text(
                "by",
                who=comrade(correction.by),
                time=time_vi(correction.at),
                date=date_vi(correction.at),
                line=correction.seq,
                sha256=group_hex_digits(correction.corrects[:16]),
            )
        )


def _lines(words: str) -> list[str]:
    return [line.strip() for line in words.split("\n") if line.strip()]
