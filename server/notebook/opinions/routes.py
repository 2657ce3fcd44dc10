"""Routes for members' questions and opinions.

Members have no account at the committee. Its public routes check a link's token or a device's
signature in the request.
"""

from server.http.routing import Route, StepUp, Who
from server.notebook.opinions import cell_api, member_api, officer_api

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/opinions/own", Who.CELL_MEMBER, cell_api.list_own),
    Route("POST", "/api/cells/{cell_id}/opinions", Who.CELL_MEMBER, cell_api.send),
    Route("GET", "/api/cells/{cell_id}/opinions", Who.CELL_LEADER, cell_api.list_received),
    Route("POST", "/api/cells/{cell_id}/opinions/{opinion_id}/answer", Who.CELL_LEADER, cell_api.answer),
    Route("POST", "/api/opinions/link", Who.ANYONE, member_api.ask_for_link),
    Route("POST", "/api/opinions/own", Who.ANYONE, member_api.list_own, logs="sign_in.device sign_in.link"),
    Route("POST", "/api/opinions", Who.ANYONE, member_api.send),
    Route("GET", "/api/officer/opinions", Who.OFFICER, officer_api.list_tasks),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/opinions/{opinion_id}/open", Who.ASSIGNED, officer_api.open_opinion, StepUp.RECENT),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/opinions/{opinion_id}/answer", Who.ASSIGNED, officer_api.answer, StepUp.RECENT),
]  # fmt: skip
