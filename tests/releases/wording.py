"""The sentences that go into a session's log and documents, in each version of the wording.

`python -m tests.releases.wording N > tests/releases/wording/N.json` records version N.
"""

import json
import re
import sys
from pathlib import Path

from server.base.texts import catalogue, in_wording, template

VERSIONED = re.compile(
    r"""(reports|untimed)\..*
    | issuing\.(?!place\.|sending\.|found\.).*
    | ballots\.(column|effect|kind|minutes|motion|verdict|who)\..*
    | drafts\.(minutes|motion|place)\..*
    | course\.(minutes|secret)\..*
    | (session\.recorder|recordings\.gap)\..*
    | desk\.sat_in | words\.summons""",
    re.VERBOSE,
)


def sentences_of(version: int) -> dict[str, str]:
    codes = {re.sub(r"\.wording\d+\.", ".", code) for code in catalogue()}
    sentences = {}
    with in_wording(version):
        for code in sorted(filter(VERSIONED.fullmatch, codes)):
            try:
                sentences[code] = template(code)
            except KeyError:
                continue  # only earlier versions have it
    return sentences


def recorded_sentences(version: int) -> dict[str, str]:
    """Returns a wording version's recorded sentences by merging each version's changes.

    A null in a version's file removes the sentence.
    """
    merged = {}
    for number in range(version + 1):
        merged |= json.loads((Path(__file__).parent / f"wording/{number}.json").read_text("utf-8"))
    return {code: text for code, text in merged.items() if text is not None}


if __name__ == "__main__":
    now, before = sentences_of(int(sys.argv[1])), recorded_sentences(int(sys.argv[1]) - 1)
    changes = {code: now.get(code) for code in now | before if now.get(code) != before.get(code)}
    print(json.dumps(changes, ensure_ascii=False, indent=0))
