"""The services that the application's handlers share.

Those that higher packages implement are named here by protocols; `server.app` supplies them.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Literal, Protocol

from server.base.probe_state import ProbeState
from server.http.metrics import Metrics
from server.http.rate_limits import RateLimiter
from server.http.socket_guard import RevocationMonitor
from server.session.law.context import Events
from server.session.log.events import Convened
from server.session.log.state import State
from server.store.caller import Principal
from server.store.core import CoreServices
from server.store.database import Connection

if TYPE_CHECKING:
    from server.base.oidc.provider import Provider


class Sessions(Protocol):
    """What any package may ask of convened sessions.

    Packages above `server.meeting.live` get the whole service from `session_service`.
    """

    async def state(self, session_id: str) -> State: ...

    async def person(self, session_id: str, caller: Principal) -> str: ...

    async def roster_changes(self, session_id: str) -> tuple[str, ...]: ...

    async def convene(
        self,
        session_id: str,
        convened: Convened,
        actor: str,
        now: datetime,
        beside: Callable[[Connection, State], None] | None = None,
        then: Callable[[State], Events] = ...,
    ) -> State: ...

    async def change_convened(
        self,
        session_id: str,
        member_id: str | None,
        now: datetime,
        decided: Callable[[State, str], Events],
        beside: Callable[[Connection, State], None],
        joins_as: str | None = None,
    ) -> State: ...

    async def record_recoveries(self, session_id: str, now: datetime) -> None: ...

    async def record_recovery_wait(
        self, session_id: str, person: str, since: datetime, until: datetime, now: datetime
    ) -> None: ...

    async def revoke_keys(
        self,
        session_id: str,
        person: str,
        keys: Collection[str],
        by: Literal["member", "reset"],
        now: datetime,
    ) -> None: ...


class Recipients(Protocol):
    """The public key to which each running session's recording is encrypted."""

    async def recipient_of(self, services: CoreServices, session_id: str, recorder: str) -> str: ...

    def evict_except(self, running: Collection[str]) -> None: ...


@dataclass(frozen=True, slots=True)
class Services(CoreServices):
    session: Sessions
    revocations: RevocationMonitor
    rate_limiter: RateLimiter
    metrics: Metrics
    probes: ProbeState
    recipients: Recipients
    sso: Provider | None
    web_bundle: str  # SHA-256 of the web bundle served; empty when none is built
