"""Composition root: builds the web application and its services from one Config."""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from datetime import datetime

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from server.accounts.identity.installation import register_installation
from server.base.probe_state import ProbeState
from server.config import Config
from server.demo.people import other_installation_url
from server.http.client_addresses import AddressRateLimit
from server.http.dispatch import build_routes, http_problem, unexpected_error_response
from server.http.headers import RequestLog, SecurityHeaders
from server.http.metrics import Metrics
from server.http.rate_limits import RateLimiter
from server.http.services import Services
from server.http.socket_guard import RevocationMonitor
from server.http.web_bundle import Bundle
from server.meeting.live.service import SessionService, session_service
from server.ops.backup.copy_marker import require_original
from server.ops.monitoring.monitor import Monitor
from server.recordings.keys.session_keys import RecipientCache
from server.routes import ROUTES
from server.store import downtime
from server.store.composition import build_core, utc_now
from server.store.installation_keys import mark_keys_used
from server.store.schema import require_current


def build_services(
    config: Config, web_bundle: str = "", clock: Callable[[], datetime] = utc_now
) -> Services:
    """Builds the services that handlers share, without starting them."""
    core = build_core(config, clock)
    session = SessionService(
        config=config, database=core.database, keys=core.keys, clock=clock, new_id=core.new_id
    )
    sso = None
    if config.sso:
        from server.base.oidc.provider import Provider  # slow to import, and most have none

        sso = Provider(config.sso)
    return Services(
        config=config,
        database=core.database,
        keys=core.keys,
        blobs=core.blobs,
        clock=clock,
        new_id=core.new_id,
        session=session,
        revocations=RevocationMonitor(core.database, clock),
        rate_limiter=RateLimiter(lambda: clock().timestamp()),
        metrics=Metrics(),
        probes=ProbeState(),
        recipients=RecipientCache(),
        sso=sso,
        web_bundle=web_bundle,
    )


def create_app(config: Config, clock: Callable[[], datetime] = utc_now) -> Starlette:
    """Builds the web application, which refuses to start on an old schema or wrong keys."""
    bundle = Bundle.load(config.web_dist)
    services = build_services(config, bundle.hash, clock)
    monitor = Monitor(services, services.probes, in_application=True)

    @asynccontextmanager
    async def lifespan(_app: Starlette) -> AsyncIterator[None]:
        try:
            await services.database.read(require_current)
            await services.database.read(require_original, config)
            await services.database.write(register_installation, config, services.keys, clock())
            mark_keys_used(config)
            await services.database.write(downtime.note_start, clock())
            await session_service(services).start()
            services.revocations.start()
            monitor.start()
            yield
            await monitor.stop()
            await services.revocations.stop()
            await session_service(services).stop()
        finally:
            services.database.close()

    async def page(request: Request) -> Response:
        host = request.url.hostname or ""
        if config.demo and (
            other_url := other_installation_url(
                host, config.installation_kind, config.demo_other_url
            )
        ):
            return RedirectResponse(other_url, 307)
        return await bundle.respond(request)

    app = Starlette(
        routes=[build_routes(ROUTES, services), Route("/{path:path}", page)],
        middleware=[
            Middleware(RequestLog, metrics=services.metrics),
            Middleware(SecurityHeaders, config=config),
            Middleware(AddressRateLimit, services=services),
        ],
        exception_handlers={HTTPException: http_problem, Exception: unexpected_error_response},
        lifespan=lifespan,
    )
    app.state.services = services
    return app
