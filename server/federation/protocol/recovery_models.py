"""Messages for recovering a cell's data after a restore, and for access log hashes."""

from typing import Annotated, Any

from pydantic import Field

from server.base.model import Model

Time = Annotated[str, Field(pattern=r"^2\d{3}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$")]
SessionId = Annotated[str, Field(pattern=r"^[A-Za-z0-9]{1,40}$")]
Digest = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]
Signature = Annotated[str, Field(max_length=200)]
MAX_RESTORES = 20  # in one message
MAX_HEADS = 500  # in one message


class SignedRestore(Model):
    backup: Time
    restored: Time
    signature: Signature

    def statement(self, installation: str) -> dict[str, str]:
        """Returns the statement to sign: the installation was restored from this backup."""
        times = {"backup": self.backup, "restored": self.restored}
        return {"purpose": "restore", "installation": installation, **times}


class Restores(Model):
    restores: list[SignedRestore] = Field(min_length=1, max_length=MAX_RESTORES)


class HeldSession(Model):
    session_id: SessionId
    title: str
    reports: list[Digest] = Field(min_length=1)  # each version, the oldest first
    documents: list[Digest]


class HeldSinceBackup(Model):
    sessions: list[HeldSession]
    destroyed: list[dict[str, Any]]  # the cell's own certificates of destruction
    unreported: list[str]  # titles of sessions that ran, but have no report


class DestructionRecord(Model):
    sealed: str = Field(pattern=r"^[A-Za-z0-9_-]+$")  # only the side that destroyed can decrypt it
    certificate: dict[str, Any] | None = None  # of a cell's recording, as the committee signed it


class AccessHead(Model):
    seq: int = Field(ge=1, lt=2**31)
    head: Digest
    at: Time  # of signing
    signature: Signature

    def statement(self, session: str) -> dict[str, Any]:
        """Returns the statement to sign: the session's access log contains this entry."""
        return {"purpose": "access-head", "session": session} | self.model_dump(
            exclude={"signature"}
        )


class HeldAccessHeads(Model):
    heads: dict[SessionId, AccessHead | None] = Field(max_length=MAX_HEADS)


class NewAccessHeads(Model):
    """Only those that continue the ones which the cell holds."""

    heads: dict[SessionId, AccessHead]
