"""Who has which power over an account."""

from dataclasses import replace
from typing import get_args

import pytest

from server.base.account_control import Account, Entry, Giver, Power, may

MEMBER = Account("member", (Entry("1", "home", "manages", ""), Entry("2", "other", "shares", "")))
FORMER = Account("member", (Entry("1", "home", "manages", "transferred"),))
OFFICER = replace(FORMER, staff_roles=frozenset({("officer", "commune")}))
SECRETARY = Giver("secretary", frozenset({("secretary", "home")}))
DEPUTY = Giver("deputy", frozenset({("deputy", "home")}))
OVER_HOME = Giver("staff", is_staff=True, cells=frozenset({"home"}))
OVER_COMMUNE = Giver("staff", is_staff=True, bodies=frozenset({"commune"}))


@pytest.mark.parametrize(
    ("giver", "account", "powers"),
    [
        (Giver("member"), MEMBER, "own card link contact vouch consent"),
        (Giver("secretary", frozenset({("secretary", "other")})), MEMBER, ""),
        (
            SECRETARY,
            replace(MEMBER, offices=DEPUTY.offices),
            "card link contact vouch recover consent",
        ),
        (DEPUTY, replace(MEMBER, offices=SECRETARY.offices), "vouch consent"),
        (SECRETARY, replace(MEMBER, staff_roles=OFFICER.staff_roles), "vouch consent"),
        (SECRETARY, FORMER, "contact consent"),
        (SECRETARY, replace(FORMER, entries=(*FORMER.entries, MEMBER.entries[1])), "consent"),
        (Giver("operator", administers_all=True), MEMBER, "link contact recover administer"),
        (
            DEPUTY,
            replace(MEMBER, offices=DEPUTY.offices),
            "card link contact vouch recover consent",
        ),
        (Giver("stranger"), OFFICER, ""),
        (
            SECRETARY,
            replace(MEMBER, offices=SECRETARY.offices),
            "card link contact vouch recover consent",
        ),
        (SECRETARY, Account("member", (MEMBER.entries[0], Entry("2", "other", "manages", ""))), ""),
        (OVER_HOME, MEMBER, "link contact recover administer"),
        (
            OVER_HOME,
            replace(MEMBER, home_has_leader=False),
            "link contact recover administer consent",
        ),
        (OVER_HOME, replace(MEMBER, offices=frozenset({("deputy", "other")})), ""),
        (OVER_HOME, Account("member", ()), ""),
        (OVER_HOME, OFFICER, "vouch"),
        (OVER_COMMUNE, OFFICER, "link contact vouch administer consent"),
        (OVER_COMMUNE, replace(MEMBER, staff_roles=OFFICER.staff_roles), ""),
        (OVER_COMMUNE, replace(FORMER, staff_roles={("administrator", "commune")}), "vouch"),
    ],
)
def test_powers_over_an_account(giver, account, powers):
    assert [power for power in get_args(Power) if may(giver, power, account)] == powers.split()


@pytest.mark.parametrize(
    ("account", "released"),
    [
        (MEMBER, False),
        (FORMER, True),
        (OFFICER, False),
        (replace(FORMER, offices=DEPUTY.offices), False),
        (Account("member", (Entry("1", "home", "manages", "expelled"),)), False),
        (Account("member", (Entry("2", "other", "shares", ""),)), False),
        (Account("member", (Entry("2", "other", "asked", ""),)), True),
    ],
)
def test_only_a_transferred_or_unattached_account_without_roles_is_released(account, released):
    assert account.is_released is released
