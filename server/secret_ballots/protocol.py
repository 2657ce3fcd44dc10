"""Messages between a cell and its upper committee's server as trustee of a secret vote."""

from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from typing import Annotated

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.federation.protocol.models import KEY_EVENTS, Identifier, KeyPayload
from voting.decision import DecisionKind, device_bars
from voting.rules import RuleSet

# A request carries the payload of each countersigned entry of these types, so none is hidden.
KEY_ENTRIES = frozenset(
    {
        "convened",
        "summons-amended",
        "standing-noted",
        "motion-proposed",
        "box-requested",
        "vote-voided",
        *KEY_EVENTS,
    }
)
COUNT_ENTRIES = KEY_ENTRIES | {"box-keyed", "vote-opened", "box-ballot", "box-closed", "box-share"}

MAX_REQUEST_BYTES = 16 * 1024 * 1024
BALLOT_BATCH_BYTES = 400_000  # about a second of checking proofs
MAX_BATCH = 200

Name = Annotated[str, Field(max_length=100)]


class BoxRequest(Model):
    session_id: Identifier


class BoxEntries(BoxRequest):
    """Asks for the key part or the count. `entries` are the payloads of witnessed headers."""

    entries: list[KeyPayload] = Field(max_length=30_000)


class BoxKey(Model):
    key: str  # the committee's public key with its proof, as Belenios writes it


class TrusteeSignature(Model):
    """A signature over the statement `box-key`."""

    trustee: Name
    device: Name
    signature: Name


class BoxElection(BoxEntries):
    """Asks for the committee's signature. `signatures` are those of the cell and the board."""

    election: str
    trustees: str
    signatures: list[TrusteeSignature] = Field(max_length=50)


class SentBallots(BoxRequest):
    """Encrypted ballots. An empty list only asks which ones the committee has."""

    ballots: list[str] = Field(max_length=MAX_BATCH)


class BallotsHeld(Model):
    hashes: list[str]


class BoxCount(Model):
    """The committee's own sum, its share with the signature over `box-share`, and the result."""

    tally: str
    share: str
    device: str
    signature: str
    result: str


class TrusteeStatus(Model):
    """What the committee allows today."""

    allowed: list[Name]  # kinds of decision
    allowed_by_cell: dict[Identifier, list[Name]] = Field(default={})  # where its body differs
    # These two never change. Release 0.6.0 requires them, and resends no ballots from before then.
    ballots: dict[Identifier, int] = Field(default={})
    wanted_since: AwareDatetime = datetime(2000, 1, 1, tzinfo=UTC)


def allowed_kinds(rules: RuleSet) -> list[str]:
    return [kind.value for kind in DecisionKind if not device_bars(kind, (), rules)]


def batches(texts: Iterable[str]) -> Iterator[list[str]]:
    batch: list[str] = []
    for text in texts:
        batch.append(text)
        if len(batch) == MAX_BATCH or sum(map(len, batch)) >= BALLOT_BATCH_BYTES:
            yield batch
            batch = []
    if batch:
        yield batch
