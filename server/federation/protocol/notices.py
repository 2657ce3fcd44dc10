"""What a cell reports to its committee about a notice to members."""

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
