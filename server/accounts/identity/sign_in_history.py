"""What a person sees of the attempts to sign in to their account."""

from datetime import datetime

from server.accounts.identity.models import SignInAttempt
from server.accounts.identity.queries import history
from server.accounts.identity.sign_in import EASIEST_FIRST, PENDING_SIGN_IN_LASTS
from server.store.database import Connection

MOST = 20  # entries of each sort, so that failures cannot push a sign-in out of view
_FIRST_STEPS = ("sign_in.password", "sign_in.sso")
_SECOND_STEPS = tuple(f"sign_in.{factor}" for factor in EASIEST_FIRST)
_WHOLE = ("sign_in.passkey_alone", "sign_in.sso_with_factor", "sign_in.demo")
_SUCCESSES = {
    **dict.fromkeys(_FIRST_STEPS, "unfinished"),
    **dict.fromkeys((*_SECOND_STEPS, *_WHOLE), "signed_in"),
    "sign_in.telephone": "called",
}
_FAILURES = {
    "failed.password": "wrong_password",
    "failed.factor": "wrong_factor",
    "failed.locked": "locked",
}


def attempts_of(conn: Connection, account_id: str, most: int = MOST) -> list[SignInAttempt]:
    """Lists the latest attempts. A first step is shown only if its address gave no second one."""
    rows = [
        *history.newest(conn, "account_id", account_id, _SUCCESSES, most),
        *history.newest(conn, "about_id", account_id, _FAILURES, most),
    ]
    attempts = []
    completion_times = dict[str, datetime]()
    for row in sorted(rows, key=lambda row: (row.at, row.n), reverse=True):
        if row.action in _SECOND_STEPS:
            completion_times[row.address] = row.at
        later_completion = completion_times.get(row.address)
        if not (
            row.action in _FIRST_STEPS
            and later_completion
            and later_completion - row.at <= PENDING_SIGN_IN_LASTS
        ):
            attempts.append(
                SignInAttempt.from_row(row, outcome=(_SUCCESSES | _FAILURES)[row.action])
            )
    return attempts
