"""Tells a cells' installation the state of many of its reports at once."""

from server.federation.protocol.reviews import ReviewListed, ReviewsAsked, ReviewsListed
from server.http.call import Call
from server.store.federation import peers


async def list_reviews(call: Call[ReviewsAsked]) -> ReviewsListed:
    sender = call.principal.peer_id or ""
    rows = await call.services.database.read(peers.inbox_rows, sender, call.body.sessions)
    return ReviewsListed(reports=[ReviewListed.from_row(row) for row in rows])
