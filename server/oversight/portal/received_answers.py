"""Makes the committee's answers translatable. It sends the English only of their grounds."""

from dataclasses import replace

from server.verify.answers import Answer, Fact
from server.verify.catalogue import templates
from voting.stored_english import recognise
from voting.translatable import join, with_english


def translatable_answer(answer: Answer) -> Answer:
    grounds = tuple(
        replace(row, sentence=with_english(row.sentence, row.english or row.sentence))
        for row in answer.grounds
    )
    quoted = (row.sentence for row in grounds if row.sentence and row.sentence in answer.sentence)
    if ground := next(quoted, ""):
        before, _, after = answer.sentence.partition(ground)
        sentence = join([_words(before.strip()), ground, _words(after.strip())])
    else:
        sentence = _words(answer.sentence)
    return replace(
        answer,
        headline=_words(answer.headline),
        sentence=with_english(answer.sentence, sentence),
        grounds=grounds,
        facts=tuple(Fact(_figure(fact.label), _figure(fact.value)) for fact in answer.facts),
    )


def _words(text: str) -> str:
    return recognise(text, lambda: templates("answers"), nested=["permit", "calls"])


def _figure(text: str) -> str:
    known = templates("facts") + templates("session")
    if text in dict(known):
        return recognise(text, lambda: known)
    parts = (recognise(part, lambda: known, nested=["length"]) for part in text.split("; "))
    return with_english(text, join(parts, "; "))
