"""Compares a dossier's keys with fingerprints that the reader obtained elsewhere.

Only this check detects a dossier that is forged as a whole, or an outdated one.
"""

import re
from collections.abc import Collection, Sequence

from server.verify.catalogue import phrase
from server.verify.findings import Findings, fingerprint
from voting.signing import PublicKey, to_base64url
from voting.succession import Rotation, successors

KEY_OWNERS = {"cell": phrase("terms.cell"), "committee": phrase("terms.committee")}


def fingerprint_digits(key: PublicKey) -> str:
    return fingerprint(key).replace(" ", "").lower()


def with_successors(key: PublicKey, changes: Sequence[Rotation]) -> tuple[PublicKey, ...]:
    """Returns the key and the keys that replaced it in turn. Raises BrokenSuccession."""
    of = next((row.installation for row in changes if row.former == to_base64url(key.spki)), "")
    return (key, *successors(key, of, changes))


def compare_fingerprints(
    known: Sequence[str],
    cell: Sequence[PublicKey],
    upper: Sequence[Sequence[PublicKey]],
    hashes: Collection[str],
    findings: Findings,
) -> None:
    """Compares the reader's `known` fingerprints with the dossier's keys and log hashes.

    `upper` has each key that signed as the committee, with its successors.
    """
    here = dict.fromkeys(hashes, phrase("fingerprints.entry"))
    for side, keys in (("committee", [key for line in upper for key in line]), ("cell", cell)):
        whose = KEY_OWNERS[side]
        here |= {fingerprint_digits(key): phrase("fingerprints.key", whose=whose) for key in keys}
        if keys and not any(fingerprint_digits(key) in known for key in keys):
            prints = ", ".join(dict.fromkeys(map(fingerprint, keys)))
            findings.caveats.append(phrase("fingerprints.not_compared", whose=whose, prints=prints))
    for code in known:
        if code in here:
            findings.add("fingerprints.matches", value=code, what=here[code])
        elif re.fullmatch("([0-9a-f]{32}){1,2}", code):
            findings.add("fingerprints.absent", value=code)
        else:
            findings.add("fingerprints.malformed", value=code)
    _one_committee(known, cell, upper, findings)


def _one_committee(
    known: Sequence[str],
    cell: Sequence[PublicKey],
    upper: Sequence[Sequence[PublicKey]],
    findings: Findings,
) -> None:
    """Reports committee signatures made by the cell's key, or by a key unknown to the reader.

    The cell writes the list of committee keys, so one true key vouches for no other.
    """
    vouched = [
        key
        for line in upper
        if any(fingerprint_digits(link) in known for link in line)
        for key in line
    ]
    for line in upper:
        signer = fingerprint(line[0])
        if any(key in cell for key in line):
            findings.add("fingerprints.cell_as_committee", fingerprint=signer)
        elif vouched and line[0] not in vouched:
            findings.add("fingerprints.other_key", fingerprint=signer)
