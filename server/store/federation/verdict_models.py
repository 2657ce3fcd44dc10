"""API models of a verdict: the result of verifying a session, at the committee or at the cell."""

from datetime import datetime
from typing import Any

from server.base.interface_text import Interface
from server.base.model import Model
from server.verify.answers import Answers


class CheckProgress(Model):
    """The progress of the background check of a recording's files."""

    files: int
    files_checked: int


class Verdict(Model):
    """The overall result of a verification, and each check as a sentence."""

    intact: bool  # every check passed
    erased: bool = False  # nothing is wrong, but some checks need content that was destroyed
    unchecked: int = 0  # checks with missing or late evidence, which never count as passed
    unsigned: bool = False  # required signed documents missed their deadline
    notes: int  # checks that passed with a remark
    checks: Interface[list[dict[str, Any]]]  # {ok, level, sentence}; see `Finding`
    checked_at: datetime
    answers: Interface[Answers] | None = None
    progress: CheckProgress | None = None  # null unless files are being checked
    expires_at: datetime | None = None  # when a deadline passes that may change the result
