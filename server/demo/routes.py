"""Routes for the demo."""

from server.demo import api
from server.http.routing import Route, Who

ROUTES = [
    Route("GET", "/api/demo/people", Who.ANYONE, api.demo_people),
    Route("POST", "/api/demo/sign-in", Who.ANYONE, api.sign_in_as),
    Route("POST", "/api/demo/tour", Who.ANYONE, api.request_tour),
    Route("GET", "/api/demo/tour", Who.ANYONE, api.show_tour),
]  # fmt: skip
