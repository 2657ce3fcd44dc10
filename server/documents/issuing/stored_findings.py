"""Makes the stored findings on a signed document translatable again."""

from server.base import texts
from server.verify import catalogue
from voting.stored_english import recognise


def stored_finding(sentence: str) -> str:
    return recognise(
        sentence,
        lambda: (
            catalogue.templates("issuing")
            + texts.templates("signatures.fault.", "signatures.hint.")
        ),
        nested=["why"],
    )
