"""What a cell reports to its committee about a notice to members."""

from collections import Counter
from collections.abc import Sequence

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.base.user_text import OneLine
from server.store.federation.dispatch_models import DispatchId

MAX_REPORT_BYTES = 1024 * 1024


class NoticeReader(Model):
    name: OneLine = Field(max_length=200)
    read_at: AwareDatetime | None


class NoticeReport(Model):
    dispatch_id: DispatchId
    recipients: list[NoticeReader] = Field(max_length=5000)


def keep_readings(
    before: Sequence[NoticeReader], now: Sequence[NoticeReader]
) -> list[NoticeReader]:
    """Returns `now` with the read times that a restored cell has lost. Names may repeat."""
    forgotten = Counter(reader.name for reader in before if reader.read_at)
    forgotten.subtract(reader.name for reader in now if reader.read_at)
    earlier = {reader.name: reader for reader in before if reader.read_at}
    merged = list(now)
    for index, reader in enumerate(now):
        if reader.read_at is None and forgotten[reader.name] > 0:
            forgotten[reader.name] -= 1
            merged[index] = earlier[reader.name]
    return merged
