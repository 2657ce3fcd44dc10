"""Limiting and revoking device keys."""

import pytest

from server.session.law.devices import require_below_key_limit, require_not_revoked
from server.session.log import events
from tests.server.session.law.scripted import after, result_of


def test_member_revokes_one_of_their_own_keys_once():
    m = after("roll, certify p04, certify p04")
    key = m.keys["p04"].key_id
    revoke = f"revoke-device key_id={key}"
    assert m.outcome(f"p02 {revoke}") == "device_not_certified"
    assert m.logged(f"p04 {revoke}") == [events.DeviceKeyRevoked("p04", key, "member")]
    assert m.outcome(f"p04 {revoke}") == "nothing"
    assert m.outcome("attend p04") == "device_key_revoked"


def test_revoking_is_offered_to_those_with_a_valid_key():
    m = after("agenda")
    m.give("p04", "revoke-device", key_id=m.keys["p04"].key_id)
    assert m.offered_to("revoke-device") == "p01 p02 p03"


def test_unknown_key_does_not_count_as_revoked():
    assert result_of(require_not_revoked, None) == "nothing"


@pytest.mark.parametrize(("keys", "expected"), [(59, "nothing"), (60, "device_keys_too_many")])
def test_member_gets_sixty_keys_at_most(keys, expected):
    known = after("waiting, certify p04").state.members["p04"].certificates * keys
    assert result_of(require_below_key_limit, known) == expected
