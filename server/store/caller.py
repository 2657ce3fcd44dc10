"""The authenticated caller (`Principal`) and the author of a change (`Actor`)."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime

from server.base.times import VIETNAM
from server.store.accounts.security_log import write_audit
from server.store.database import Connection


def required(value: str | None, name: str) -> str:
    """Returns an id that the caller must have here. Its absence is a fault in the program."""
    if value is None:
        raise RuntimeError(f"this caller has no {name}")
    return value


@dataclass(frozen=True, slots=True)
class Principal:
    """The caller of a request.

    `roles` are (role, cell id or None) pairs. An empty string never identifies a person.
    """

    kind: str  # anonymous, account, recorder, gateway, peer
    account_id: str | None = None
    member_id: str | None = None
    cell_id: str | None = None
    roles: frozenset[tuple[str, str | None]] = frozenset()
    sign_in_id: str | None = None
    complete: bool = False  # second factor given in this sign-in
    factor_at: datetime | None = None
    stepped_up_at: datetime | None = None
    peer_id: str | None = None
    sso_issuer: str = ""  # the OpenID provider that stood in for the password
    provider_factor: bool = False  # the factor of `factor_at` was given there
    peer_kind: str = ""  # cell, committee (the one above), lower_committee
    must_upgrade: bool = False  # a peer whose release is too old for the route
    passkey_alone: bool = False  # signed in with a passkey, without the password
    active_at: datetime | None = None  # the last activity that the pages reported
    locked: bool = False  # by the idle lock of staff

    @property
    def required_account_id(self) -> str:
        """The account, for code that only a signed-in caller reaches."""
        return required(self.account_id, "account")

    @property
    def required_sign_in_id(self) -> str:
        """The sign-in, for code that only a signed-in caller reaches."""
        return required(self.sign_in_id, "sign-in")


@dataclass(frozen=True, slots=True)
class Actor:
    """The account that makes a change, with the current time and an id generator."""

    account_id: str | None  # None for a job, a command, a peer or a visitor
    now: datetime
    new_id: Callable[[], str]
    stepped_up_at: datetime | None = None
    address: str = ""  # of the request
    command: bool = False  # acts at the command line

    @property
    def required_account_id(self) -> str:
        """The account, for a change that only a person with an account can make."""
        return required(self.account_id, "account")

    @property
    def today(self) -> date:
        return self.now.astimezone(VIETNAM).date()

    def audit(
        self, conn: Connection, action: str, subject: str = "", about: str | None = None
    ) -> None:
        """Writes to the security log. `about` is the account concerned, if it is another one."""
        write_audit(
            conn,
            self.now,
            self.account_id,
            action,
            subject,
            about=about,
            address=self.address,
            command=self.command,
        )
