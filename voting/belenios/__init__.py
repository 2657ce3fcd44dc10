"""Encrypted ballots by the Belenios specification 3.x: format 1, Ed25519, only sums decrypted.

Objects are passed as their exact JSON text, and secrets as decimal strings. Whatever is refused
raises `voting.errors.BoxInvalid`. See docs/reference/secret-ballots.md.
"""

from voting.belenios.ballots import Marks, check_ballot, credential_of, make_ballot, make_credential
from voting.belenios.board import (
    check_cert,
    check_polynomial,
    check_verification_key,
    make_cert,
    make_polynomial,
    make_seed,
    make_verification_key,
    threshold,
)
from voting.belenios.counting import add_up, check_share, make_share, result, sheet
from voting.belenios.election import (
    BOARD,
    CELL,
    COMMITTEE,
    FORMAT,
    Box,
    box_id,
    cells,
    check_owner,
    description,
    make_election,
    make_trustees,
    read_box,
)
from voting.belenios.encoding import digest
from voting.belenios.group import Random
from voting.belenios.keys import check_key, make_key, public_key
from voting.belenios.public_data import archive, empty_archive

__all__ = [
    "BOARD",
    "CELL",
    "COMMITTEE",
    "FORMAT",
    "Box",
    "Marks",
    "Random",
    "add_up",
    "archive",
    "box_id",
    "cells",
    "check_ballot",
    "check_cert",
    "check_key",
    "check_owner",
    "check_polynomial",
    "check_share",
    "check_verification_key",
    "credential_of",
    "description",
    "digest",
    "empty_archive",
    "make_ballot",
    "make_cert",
    "make_credential",
    "make_election",
    "make_key",
    "make_polynomial",
    "make_seed",
    "make_share",
    "make_trustees",
    "make_verification_key",
    "public_key",
    "read_box",
    "result",
    "sheet",
    "threshold",
]
