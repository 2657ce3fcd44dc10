"""Routes for importing an organisation's list and inviting its members."""

from server.accounts.people.lists.organisation import MAX_FILE
from server.base.sizes import MB
from server.http.rate_limits import HEAVY_RATE, IMPORT_RATE, PEER_RATE, PREVIEW_RATE
from server.http.routing import Route, StepUp, Who
from server.ops.onboarding import api, cell_access, cell_enrolment, cell_inviting, first_steps

MAX_LEADERS_FILE = 5 * MB

ROUTES = [
    Route("GET", "/api/admin/first-steps", Who.ADMINISTRATOR, first_steps.show_first_steps),
    Route("GET", "/api/admin/list", Who.ANY_ADMINISTRATOR, api.show_list),
    Route("POST", "/api/admin/list", Who.ANY_ADMINISTRATOR, api.upload_list, max_body=MAX_FILE + 64 * 1024, rate=PREVIEW_RATE),
    Route("POST", "/api/admin/list/import", Who.ANY_ADMINISTRATOR, api.confirm_list, StepUp.RECENT, logs="list.confirm"),
    Route("GET", "/api/admin/list/findings", Who.ANY_ADMINISTRATOR, api.download_findings, rate=HEAVY_RATE),
    Route("GET", "/api/admin/list/template", Who.ANY_ADMINISTRATOR, api.download_template, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/list", Who.CELL_LEADER, api.show_list),
    Route("POST", "/api/cells/{cell_id}/list", Who.CELL_LEADER, api.upload_list, max_body=MAX_LEADERS_FILE + 64 * 1024, rate=PREVIEW_RATE),
    Route("POST", "/api/cells/{cell_id}/list/import", Who.CELL_LEADER, api.confirm_list, StepUp.RECENT, logs="list.confirm"),
    Route("GET", "/api/cells/{cell_id}/list/findings", Who.CELL_LEADER, api.download_findings, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/list/template", Who.CELL_LEADER, api.download_template, rate=HEAVY_RATE),
    Route("GET", "/api/admin/bodies/{body_id}/invitations", Who.ADMINISTRATOR_OF_BODY, api.show_invitations, rate=HEAVY_RATE),
    Route("POST", "/api/admin/bodies/{body_id}/invitations", Who.ADMINISTRATOR_OF_BODY, api.invite, StepUp.RECENT, logs="invite.list"),
    Route("GET", "/api/admin/bodies/{body_id}/absent", Who.ADMINISTRATOR_OF_BODY, api.download_absent, rate=IMPORT_RATE),
    Route("GET", "/api/admin/invitation-cards", Who.ANY_ADMINISTRATOR, api.download_cards, StepUp.RECENT, rate=PREVIEW_RATE, logs="invite.cards"),
    Route("GET", "/api/cells/{cell_id}/access", Who.CELL_LEADER, cell_access.show_access),
    Route("POST", "/api/cells/{cell_id}/access/remind", Who.CELL_LEADER, cell_access.remind_of_test),
    Route("POST", "/api/cells/{cell_id}/invitations", Who.CELL_LEADER, cell_inviting.invite_members, logs="invite.list"),
    Route("GET", "/api/cells/{cell_id}/enrolment", Who.CELL_LEADER, cell_enrolment.show_enrolment, rate=HEAVY_RATE),
    Route("GET", "/api/peer/register/{cell_id}/enrolled", Who.PEER, cell_enrolment.list_enrolled, rate=PEER_RATE),
]  # fmt: skip
