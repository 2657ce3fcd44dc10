"""Makes the answers in a verdict received from the committee translatable.

The committee sends an answer in Vietnamese, with English only for its grounds. The English of the
other parts is recovered by matching their Vietnamese against our own text templates. A text that
matches no template, such as one from another release, stays Vietnamese.
"""

from collections.abc import Sequence
from dataclasses import replace

from server.verify.answers import Answer, Fact, Ground
from server.verify.catalogue import templates
from voting.stored_english import recognise
from voting.translatable import join, with_english


def translatable_answer(answer: Answer) -> Answer:
    """Returns the answer with the same Vietnamese texts, each paired with its English."""
    grounds = tuple(_translatable_ground(ground) for ground in answer.grounds)
    return replace(
        answer,
        headline=_recognise_answer_text(answer.headline),
        sentence=with_english(answer.sentence, _translatable_sentence(answer.sentence, grounds)),
        grounds=grounds,
        facts=tuple(_translatable_fact(fact) for fact in answer.facts),
    )


def _translatable_ground(ground: Ground) -> Ground:
    english = ground.english or ground.sentence
    return replace(ground, sentence=with_english(ground.sentence, english))


def _translatable_sentence(sentence: str, grounds: Sequence[Ground]) -> str:
    """Makes an answer's sentence translatable. It may quote one of the answer's grounds.

    The quoted ground has its English already, so only the text around it is matched to templates.
    """
    for ground in grounds:
        if ground.sentence and ground.sentence in sentence:
            prefix, _, suffix = sentence.partition(ground.sentence)
            opening = _recognise_answer_text(prefix.strip())
            ending = _recognise_answer_text(suffix.strip())
            return join([opening, ground.sentence, ending])
    return _recognise_answer_text(sentence)


def _recognise_answer_text(text: str) -> str:
    # The parameters `permit` and `calls` are generated from templates too.
    return recognise(text, lambda: templates("answers"), nested=["permit", "calls"])


def _translatable_fact(fact: Fact) -> Fact:
    return Fact(_recognise_fact_text(fact.label), _recognise_fact_text(fact.value))


def _recognise_fact_text(text: str) -> str:
    """Makes a fact's label or value translatable. It may have several parts, joined by "; "."""
    fact_templates = templates("facts") + templates("session")
    vietnamese_templates = {vietnamese for vietnamese, _ in fact_templates}
    if text in vietnamese_templates:  # a fixed text is not split, even if it has a semicolon
        return recognise(text, lambda: fact_templates)
    parts = (
        recognise(part, lambda: fact_templates, nested=["length"]) for part in text.split("; ")
    )
    return with_english(text, join(parts, "; "))
