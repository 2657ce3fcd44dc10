"""Routes for the demo."""

from server.demo import api
from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who

ROUTES = [
    Route("GET", "/api/demo/people", Who.ANYONE, api.demo_people),
    Route("POST", "/api/demo/sign-in", Who.ANYONE, api.sign_in_as, logs="sign_in.demo"),
    Route("POST", "/api/demo/tour", Who.ANYONE, api.request_tour),
    Route("GET", "/api/demo/tour", Who.ANYONE, api.show_tour),
    Route("GET", "/api/demo/script", Who.ANYONE, api.show_script),
    Route("GET", "/api/demo/copies", Who.ANYONE, api.list_changes, rate=HEAVY_RATE),
    Route("GET", "/api/demo/copies/{kind}", Who.ANYONE, api.download_copy, rate=HEAVY_RATE),
    Route("GET", "/api/demo/copies/{kind}/verdict", Who.ANYONE, api.verify_copy, rate=HEAVY_RATE),
]  # fmt: skip
