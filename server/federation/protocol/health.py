"""What an installation tells the committee above it of its health. It has no free text."""

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.federation.protocol.formats import Name


# Sent to the committee above. It deliberately has no free text.
class HealthReport(Model):
    release: str = Field(pattern=r"^[0-9A-Za-z.+-]{1,30}$")
    backup_at: AwareDatetime | None  # of the last good one
    certificate_ends: AwareDatetime | None
    disk_free: int | None = Field(ge=0, lt=2**62)  # bytes, on the fullest disk
    urgent: list[Name] = Field(max_length=100)  # codes of alarms
    warnings: list[Name] = Field(max_length=100)
