"""Routes for a member's home page, signed documents and their numbers."""

from server.http.routing import Route, Who
from server.notebook import home, library, numbering

ROUTES = [
    Route("GET", "/api/me/home", Who.SIGNED_IN, home.show_home),
    Route("GET", "/api/me/documents", Who.SIGNED_IN, library.list_signed),
    Route("GET", "/api/cells/{cell_id}/numbers", Who.CELL_LEADER, numbering.show_numbers),
    Route("POST", "/api/cells/{cell_id}/numbers", Who.CELL_LEADER, numbering.enter_numbers),
]  # fmt: skip
