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
    spki = to_base64url(key.spki)
    installation = next((row.installation for row in changes if row.former == spki), "")
    return (key, *successors(key, installation, changes))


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
    labels = dict.fromkeys(hashes, phrase("fingerprints.entry"))
    committee_keys = [key for key_chain in upper for key in key_chain]
    for side, keys in (("committee", committee_keys), ("cell", cell)):
        owner = KEY_OWNERS[side]
        labels |= {fingerprint_digits(key): phrase("fingerprints.key", whose=owner) for key in keys}
        if keys and not any(fingerprint_digits(key) in known for key in keys):
            fingerprints = ", ".join(dict.fromkeys(map(fingerprint, keys)))
            findings.caveats.append(
                phrase("fingerprints.not_compared", whose=owner, prints=fingerprints)
            )
    for code in known:
        if code in labels:
            findings.add("fingerprints.matches", value=code, what=labels[code])
        elif re.fullmatch("([0-9a-f]{32}){1,2}", code):
            findings.add("fingerprints.absent", value=code)
        else:
            findings.add("fingerprints.malformed", value=code)
    _check_committee_signers(known, cell, upper, findings)


def _check_committee_signers(
    known: Sequence[str],
    cell: Sequence[PublicKey],
    upper: Sequence[Sequence[PublicKey]],
    findings: Findings,
) -> None:
    """Reports committee signatures made by the cell's key, or by a key unknown to the reader.

    The cell writes the list of committee keys, so recognising one key in it says nothing about
    the others, except those in the same chain of successors.
    """
    trusted_keys = [
        key
        for key_chain in upper
        if any(fingerprint_digits(link) in known for link in key_chain)
        for key in key_chain
    ]
    for key_chain in upper:
        signer = fingerprint(key_chain[0])
        if any(key in cell for key in key_chain):
            findings.add("fingerprints.cell_as_committee", fingerprint=signer)
        elif trusted_keys and key_chain[0] not in trusted_keys:
            findings.add("fingerprints.other_key", fingerprint=signer)
