"""Routes for the committee's register of cells and members."""

from server.http.routing import Route, StepUp, Who
from server.oversight.register import api

ROUTES = [
    Route("GET", "/api/officer/register", Who.OFFICER, api.list_cells),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/register", Who.FOLLOWER, api.show_cell),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/permits/{dispatch_id}/revocation", Who.ASSIGNED, api.revoke_permit, StepUp.RECENT),
]  # fmt: skip
