"""The services that the application's handlers share."""

from dataclasses import dataclass, field

from server.core import CoreServices
from server.http.guard import RevocationMonitor
from server.http.rates import RateLimiter
from server.operations.looking import ProbeState
from server.operations.measures import Metrics
from server.recordings.recipients import RecipientCache
from server.session.running.service import SessionService


@dataclass(frozen=True, slots=True)
class Services(CoreServices):
    session: SessionService
    guard: RevocationMonitor
    rates: RateLimiter
    measures: Metrics
    senses: ProbeState
    web_bundle: str  # SHA-256 of the web bundle served; empty when none is built
    recipients: RecipientCache = field(default_factory=RecipientCache)
