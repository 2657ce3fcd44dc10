"""Decides who may issue or reset an account's credentials. Pure.

One cell manages each account. Only its leaders, and the administrators above it, issue the
credentials, which give access to another cell only once that cell has agreed.
"""

from dataclasses import dataclass
from typing import Literal

# A roster entry's control over its account. `asked` has none yet, and waits for consent.
Control = Literal["manages", "shares", "asked"]
Power = Literal[
    "own",  # add a factor or an identity for single sign-on
    "card",
    "link",  # issue a link that sets the password; checked again when it is used
    "contact",  # change the name, the number, or the address for an invitation
    "vouch",  # ask for a reset; checked again when it is approved
    "recover",  # verify the member and start a recovery; checked again when it is approved
    "administer",  # approve a reset, or give a role in a body
    "consent",  # let another cell share or manage the account
]
Roles = frozenset[tuple[str, str]]  # (role, its cell or body)


@dataclass(frozen=True, slots=True)
class Entry:
    """The account's line in one cell's roster."""

    id: str
    cell_id: str
    control: Control
    left: str  # the reason; empty for a current member


@dataclass(frozen=True, slots=True)
class Account:
    id: str
    entries: tuple[Entry, ...]
    offices: Roles = frozenset()
    staff_roles: Roles = frozenset()
    home_has_leader: bool = True  # the managing cell has another leader who can sign in
    home_lost: bool = False  # a restore has lost the entry of the managing cell

    @property
    def home(self) -> Entry | None:
        """The account's roster entry in the cell that manages its credentials.

        It remains so after the member leaves, until another cell takes over.
        """
        managing_entries = [entry for entry in self.entries if entry.control == "manages"]
        return managing_entries[0] if len(managing_entries) == 1 else None

    @property
    def managing_cell(self) -> str | None:
        """The id of the cell that manages the account; None if the member has left it."""
        return self.home.cell_id if self.home and not self.home.left else None

    @property
    def cells(self) -> set[str]:
        return {
            entry.cell_id for entry in self.entries if not entry.left and entry.control != "asked"
        }

    @property
    def is_released(self) -> bool:
        """Whether a new cell may take over the account without consent: it holds no roles, and its
        member was transferred out or belongs to no cell.
        """
        if self.staff_roles or self.offices:
            return False
        if self.home:
            return self.home.left == "transferred"
        return not self.cells and not self.home_lost


@dataclass(frozen=True, slots=True)
class Giver:
    """A person acting on an account, with the `cells` and `bodies` that they administer."""

    id: str
    offices: Roles = frozenset()
    is_staff: bool = False
    administers_all: bool = False
    cells: frozenset[str] = frozenset()
    bodies: frozenset[str] = frozenset()


def may(giver: Giver, power: Power, account: Account) -> bool:
    """Returns whether the actor (`giver`) has the permission `power` over the account."""
    is_own_account = giver.id == account.id
    is_administrator = _administers(giver, account)
    home_cell_id = account.home.cell_id if account.home else ""
    is_in_home_cell = bool(account.managing_cell)
    secretary = ("secretary", home_cell_id)
    deputy = ("deputy", home_cell_id)
    # A secretary may act on holders of either office of the cell, and a deputy only on deputies.
    covered_offices = (
        {secretary, deputy} if secretary in giver.offices else {deputy} & giver.offices
    )
    leads_home_cell = bool(covered_offices)
    outranks_holder = (
        leads_home_cell and not account.staff_roles and account.offices <= covered_offices
    )
    match power:
        case "own":
            return is_own_account
        case "card":
            return is_own_account or (outranks_holder and is_in_home_cell)
        case "link":
            return is_own_account or is_administrator or (outranks_holder and is_in_home_cell)
        case "contact":
            return (
                is_own_account
                or is_administrator
                or (outranks_holder and (is_in_home_cell or not account.cells))
            )
        case "vouch":
            are_colleagues = giver.is_staff and bool(account.staff_roles) and not account.cells
            return is_own_account or are_colleagues or (leads_home_cell and is_in_home_cell)
        case "recover":
            return not is_own_account and is_in_home_cell and (outranks_holder or is_administrator)
        case "administer":
            return is_administrator
        case "consent":
            return (
                is_own_account
                or leads_home_cell
                or (is_administrator and not (is_in_home_cell and account.home_has_leader))
            )


def _administers(giver: Giver, account: Account) -> bool:
    """Returns whether `giver` administers the account's managing cell and all of its roles."""
    if giver.administers_all:
        return True
    if any(role == "administrator" for role, _ in account.staff_roles):
        return False
    bodies = {body_id for _, body_id in account.staff_roles}
    is_only_staff = bodies and not account.cells
    cells = {account.home.cell_id} if account.home and not is_only_staff else account.cells
    cells |= {cell_id for _, cell_id in account.offices}
    return bool(cells or bodies) and cells <= giver.cells and bodies <= giver.bodies
