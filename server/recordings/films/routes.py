"""Routes for MP4 exports of session recordings."""

from server.http.rate_limits import HEAVY_RATE, PLAYBACK_RATE
from server.http.routing import Route, StepUp, Who
from server.recordings.films import api

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/films", Who.SESSION_LEADER, api.list_films),
    Route("POST", "/api/sessions/{session_id}/films/{kind}", Who.SESSION_LEADER, api.request_film, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("DELETE", "/api/sessions/{session_id}/films/{kind}", Who.SESSION_LEADER, api.stop_film),
    Route("GET", "/api/sessions/{session_id}/films/{kind}", Who.SESSION_LEADER, api.read_film, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/sessions/{session_id}/films/{kind}/parentage", Who.SESSION_LEADER, api.read_provenance),
    Route("GET", "/api/officer/sessions/{session_id}/films", Who.READER, api.list_films),
    Route("POST", "/api/officer/sessions/{session_id}/films/{kind}", Who.READER, api.request_film, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("DELETE", "/api/officer/sessions/{session_id}/films/{kind}", Who.READER, api.stop_film),
    Route("GET", "/api/officer/sessions/{session_id}/films/{kind}", Who.READER, api.read_film, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/films/{kind}/parentage", Who.READER, api.read_provenance),
]  # fmt: skip
