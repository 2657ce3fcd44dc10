"""Joins the route tables of all features. Their order does not matter: no two paths overlap."""

import json
from functools import lru_cache

from starlette.responses import Response

from server import replicas
from server.accounts.access import routes as access
from server.accounts.bodies import routes as bodies
from server.accounts.identity import routes as identity
from server.accounts.people import routes as people
from server.archive import routes as archive
from server.base.threads import in_thread_pool
from server.demo import routes as demo
from server.documents.issuing import routes as issuing
from server.federation.cell import routes as federation_cell
from server.federation.committee import routes as federation_committee
from server.federation.peers import routes as peers
from server.http.call import Call
from server.http.openapi import document
from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, Who
from server.meeting.calls.room_systems import routes as room_systems
from server.meeting.calls.telephone import routes as telephone
from server.meeting.convening import routes as convening
from server.meeting.followup import routes as followup
from server.meeting.live import routes as live
from server.notebook import routes as notebook
from server.notebook.app import routes as notebook_app
from server.notebook.checklist import routes as checklist
from server.notebook.dues import routes as dues
from server.notebook.notices import routes as notices
from server.notebook.opinions import routes as opinions
from server.notebook.privacy import routes as privacy
from server.notebook.record import routes as record
from server.notebook.rehearsal import routes as rehearsal
from server.notebook.review import routes as review
from server.notebook.roster import routes as roster
from server.notebook.score import routes as score
from server.notebook.tasks import routes as tasks
from server.ops import routes as ops
from server.ops.fleet import routes as fleet
from server.ops.onboarding import routes as onboarding
from server.ops.recovery import routes as recovery
from server.ops.security_log import routes as security_log
from server.oversight.confirmations import routes as confirmations
from server.oversight.desk import routes as desk
from server.oversight.dispatches import routes as dispatches
from server.oversight.enrolment import routes as enrolment
from server.oversight.exchange import routes as exchange
from server.oversight.exports import routes as exports
from server.oversight.first_month import routes as first_month
from server.oversight.monthly_summaries import routes as monthly_summaries
from server.oversight.portal import routes as portal
from server.oversight.register import routes as register
from server.recordings import routes as recordings
from server.recordings.committee import routes as recordings_committee
from server.recordings.films import routes as films
from server.recordings.retention import routes as retention
from server.recordings.supplement import routes as supplement
from server.recordings.transcription import routes as transcription
from server.secret_ballots import routes as secret_ballots


async def openapi(_call: Call) -> Response:
    """Serves the OpenAPI document. Built once, in a thread, as it is public and takes 0.1 s."""
    return Response(await in_thread_pool(_document), media_type="application/json")


@lru_cache(maxsize=1)
def _document() -> bytes:
    return json.dumps(document(ROUTES, "chibo", "1")).encode()


ROUTES = [
    *access.ROUTES,
    *bodies.ROUTES,
    *identity.ROUTES,
    *people.ROUTES,
    *archive.ROUTES,
    *demo.ROUTES,
    *issuing.ROUTES,
    *federation_cell.ROUTES,
    *federation_committee.ROUTES,
    *peers.ROUTES,
    *convening.ROUTES,
    *followup.ROUTES,
    *live.ROUTES,
    *room_systems.ROUTES,
    *telephone.ROUTES,
    *notebook.ROUTES,
    *notebook_app.ROUTES,
    *checklist.ROUTES,
    *dues.ROUTES,
    *notices.ROUTES,
    *opinions.ROUTES,
    *privacy.ROUTES,
    *record.ROUTES,
    *rehearsal.ROUTES,
    *review.ROUTES,
    *roster.ROUTES,
    *score.ROUTES,
    *tasks.ROUTES,
    *ops.ROUTES,
    *fleet.ROUTES,
    *onboarding.ROUTES,
    *recovery.ROUTES,
    *security_log.ROUTES,
    *confirmations.ROUTES,
    *desk.ROUTES,
    *dispatches.ROUTES,
    *enrolment.ROUTES,
    *exchange.ROUTES,
    *exports.ROUTES,
    *first_month.ROUTES,
    *monthly_summaries.ROUTES,
    *portal.ROUTES,
    *register.ROUTES,
    *recordings.ROUTES,
    *recordings_committee.ROUTES,
    *films.ROUTES,
    *retention.ROUTES,
    *supplement.ROUTES,
    *transcription.ROUTES,
    *secret_ballots.ROUTES,
    Route("POST", "/api/peer/comparisons", Who.PEER_BELOW, replicas.compare, max_body=128 * 1024, rate=PEER_RATE),
    Route("GET", "/api/openapi.json", Who.ANYONE, openapi),
]  # fmt: skip
