"""Tables for the privacy notice."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Key, Sql, table


# Each version that somebody was shown. Never changed.
@dataclass(frozen=True, slots=True)
class PrivacyNoticeRow:
    version: Key
    text: str


privacy_notice = table("privacy_notice", PrivacyNoticeRow)


# The notice was on this person's screen. That is not consent.
@dataclass(frozen=True, slots=True)
class PrivacyShowingRow:
    reader: Annotated[str, Sql(90, primary_key=True)]  # a member's id, or "<session>:<guest>"
    shown_at: Annotated[dt.datetime, Sql(primary_key=True)]
    version: Key


privacy_showing = table("privacy_showing", PrivacyShowingRow)
