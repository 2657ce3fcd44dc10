"""Tells which compression a client accepts."""

import re

from starlette.requests import Request

ZERO_WEIGHT = re.compile(r"q=0(\.0*)?")


def accepts_encoding(request: Request, encoding: str) -> bool:
    """Whether Accept-Encoding names it, with a weight above zero (RFC 9110, 12.5.3)."""
    header = request.headers.get("accept-encoding", "").replace(" ", "").lower()
    offers = (offer.partition(";") for offer in header.split(","))
    return any(name == encoding and not ZERO_WEIGHT.fullmatch(weight) for name, _, weight in offers)
