"""Tables for members' questions and opinions."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Key, Sql, ref, table


@dataclass(frozen=True, slots=True)
class CellOpinionRow:
    id: Key
    member_id: Annotated[str, ref("member")]
    text: str
    sent_at: dt.datetime
    answer: str = ""
    answered_by: str = ""
    answered_at: dt.datetime | None = None


cell_opinion = table("cell_opinion", CellOpinionRow, tag="private")


@dataclass(frozen=True, slots=True)
class NamedOpinion(CellOpinionRow):
    member_name: str = ""  # the name at submission, since the cell can change the register


@dataclass(frozen=True, slots=True)
class CommitteeOpinionRow(NamedOpinion):
    member_id: Annotated[str, ref("registered_member")]
    device_id: Annotated[str | None, ref("member_device")] = None  # null: sent through a link


committee_opinion = table("committee_opinion", CommitteeOpinionRow)


# Upper committee: links to its opinion page, each sent to a member's verified contact.
@dataclass(frozen=True, slots=True)
class OpinionLinkRow:
    id: Key  # of the message that carries it
    member_id: Annotated[str, ref("registered_member")]
    token_hash: Annotated[str, Sql(64, unique=True)]
    sent_at: dt.datetime


opinion_link = table("opinion_link", OpinionLinkRow)
