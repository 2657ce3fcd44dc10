"""Routes for the installed web app."""

from server.http.routing import Route, Who
from server.notebook.app import api

ROUTES = [
    Route("GET", "/api/me/app", Who.SIGNED_IN, api.show_offer),
    Route("POST", "/api/me/app", Who.SIGNED_IN, api.choose),
    Route("GET", "/api/me/offline", Who.SIGNED_IN, api.list_offline),
    Route("POST", "/api/app/check", Who.ANYONE, api.check_device),
]  # fmt: skip
