"""Routes for a member's home page and signed documents."""

from server.http.routing import Route, Who
from server.notebook import home, library

ROUTES = [
    Route("GET", "/api/me/home", Who.SIGNED_IN, home.show_home),
    Route("GET", "/api/me/documents", Who.SIGNED_IN, library.list_signed),
]  # fmt: skip
