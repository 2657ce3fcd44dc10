"""The health report that an installation sends its committee, deliberately without free text."""

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.federation.protocol.formats import Name


class HealthReport(Model):
    release: str = Field(pattern=r"^[0-9A-Za-z.+-]{1,30}$")
    backup_at: AwareDatetime | None  # time of the last successful backup
    certificate_ends: AwareDatetime | None
    disk_free: int | None = Field(ge=0, lt=2**62)  # bytes, on the fullest disk
    urgent: list[Name] = Field(max_length=100)  # codes of alarms
    warnings: list[Name] = Field(max_length=100)
