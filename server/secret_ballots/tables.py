"""Tables for secret ballots.

Ballots have no foreign keys: the committee holds them before it holds their session.
"""

import datetime as dt
import json
from dataclasses import dataclass
from typing import Annotated, Literal

from server.store.columns import Id, Key, Sql, table
from voting.paper import Slip

# keying: it has a key part. signed: it has signed the election. Then the part is erased.
Stage = Literal["keying", "signed", "counted", "void"]


@dataclass(frozen=True, slots=True)
class BoxBallotRow:
    box: Key
    hash: Annotated[str, Sql(64, primary_key=True)]  # SHA-256 of `text`
    session_id: Annotated[str, Sql(40, index=True)]
    text: str
    received_at: dt.datetime
    counted: bool  # part of a result
    form: Annotated[str, Sql(20, default="")]  # of a counted ballot's slip; empty if unknown


box_ballot = table("box_ballot", BoxBallotRow)


# A trustee's key part and the messages of the key rounds; never backed up.
@dataclass(frozen=True, slots=True)
class BoxSecretRow:
    box: Key
    name: Annotated[str, Sql(100, primary_key=True)]
    session_id: Annotated[str, Sql(40, index=True)]
    encrypted: bytes
    stored_at: dt.datetime


box_secret = table("box_secret", BoxSecretRow)


# The committee's record of a ballot box. Its secret key part is in `box_secret`.
@dataclass(frozen=True, slots=True)
class CommitteeBox:
    id: Key
    peer_id: Id
    session_id: Annotated[str, Sql(40, index=True)]
    motion: str
    stage: Annotated[Stage, Sql(20)]
    created_at: dt.datetime
    public_key: str
    description: str
    slip: str  # JSON
    election: str = ""
    trustees: str = ""
    answer: str = ""  # JSON: the count, exactly as the cell received it
    counted_at: dt.datetime | None = None

    def read_slip(self) -> Slip:
        fields = json.loads(self.slip)
        return Slip(**fields | {"names": tuple(fields["names"])})


committee_box = table("committee_box", CommitteeBox)
