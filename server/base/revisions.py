"""Optimistic concurrency control for records that two people can edit.

A response gives a record's revision, and a request that overwrites the record sends it back.
The revision is a hash of the editable values, like an ETag, so no writer can forget to raise it.
"""

import hashlib
import json

from pydantic import Field

from server.base.errors import Conflict
from server.base.model import Model


class Edit(Model):
    """A request that overwrites a record. Its handler calls `require_revision`."""

    revision: str | None = Field(default=None, max_length=64)  # as read; None: overwrite any


def revision_of(*values: object) -> str:
    """Hashes a record's editable values into its revision."""
    text = json.dumps(values, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def require_revision(
    read: str | int | None, current: str | int, code: str = "stale_revision"
) -> None:
    """Raises Conflict if the record has changed since the caller read it.

    Call it in the transaction that writes, after locking the record. `code` is for routes whose
    clients already know another error code.
    """
    if read is not None and read != current:
        raise Conflict(code)
