"""A handler gets a caller's id only on a route whose permission guarantees it."""

from dataclasses import replace
from typing import Any

import pytest

from server.http.call import Call
from server.http.routing import Who
from server.routes import ROUTES
from server.store.caller import Principal
from tests.support.desk import NOW

UNUSED: Any = None
HAS_EVERY_ID = Principal(
    "account", account_id="a", member_id="m", cell_id="c", sign_in_id="s", peer_id="p"
)


def call_by(principal: Principal, who: Who) -> Call:
    return Call(UNUSED, replace(ROUTES[0], who=who), principal, {}, None, NOW, UNUSED)


@pytest.mark.parametrize(
    ("name", "guaranteed", "not_guaranteed"),
    [
        ("account_id", Who.PASSWORD_GIVEN, Who.ANYONE),
        ("sign_in_id", Who.SIGNED_IN, Who.GATEWAY),
        ("member_id", Who.PARTICIPANT, Who.SIGNER),
        ("cell_id", Who.CELL_LEADER, Who.CELL_KEEPER),
        ("peer_id", Who.PEER_BELOW, Who.FOLLOWER),
    ],
)
def test_an_id_depends_on_the_route_and_is_never_missing(
    name: str, guaranteed: Who, not_guaranteed: Who
) -> None:
    assert getattr(call_by(HAS_EVERY_ID, guaranteed), name) == getattr(HAS_EVERY_ID, name)
    with pytest.raises(RuntimeError, match="guarantees no"):
        getattr(call_by(HAS_EVERY_ID, not_guaranteed), name)
    with pytest.raises(RuntimeError, match="has no"):
        getattr(call_by(Principal("anonymous"), guaranteed), name)
