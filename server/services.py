"""The services that the application's handlers share."""

from dataclasses import dataclass, field

from server.core import CoreServices
from server.http.guard import Guard
from server.http.rates import Rates
from server.operations.looking import Senses
from server.operations.measures import Measures
from server.recordings.recipients import Recipients
from server.session.running.service import SessionService


@dataclass(frozen=True, slots=True)
class Services(CoreServices):
    session: SessionService
    guard: Guard
    rates: Rates
    measures: Measures
    senses: Senses
    web_bundle: str  # SHA-256 of the web bundle served; empty when none is built
    recipients: Recipients = field(default_factory=Recipients)
