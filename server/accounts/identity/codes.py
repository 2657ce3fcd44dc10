"""One-time codes: HOTP (RFC 4226), TOTP (RFC 6238) and recovery codes.

Verification returns the counter of a code that is valid and unused.
"""

import hmac
import re
import secrets
from datetime import datetime

import pyotp

STEP = 30  # seconds a TOTP code lasts
CARD_CODES = 30  # on one printed card
CARD_WINDOW = 5  # codes that may have been skipped on a card
RECOVERY_CODES = 8
CLOCK_STEPS = 20  # ten minutes: how far off a phone's clock is recognised
# Omits look-alike characters, and the vowels, d and w, which Vietnamese keyboards combine.
ALPHABET = "23456789bcfghjkmnpqrstvxz"


def new_secret() -> str:
    """Returns 160 random bits in base32, as RFC 4226 recommends."""
    return pyotp.random_base32(32)


def totp_step(now: datetime) -> int:
    return int(now.timestamp()) // STEP


def totp_counter(secret: str, code: str, now: datetime, used: int) -> int | None:
    """Returns the time step of a valid, unused code, or None. Allows one step of drift."""
    step = totp_step(now)
    return _find(secret, code, range(max(used + 1, step - 1), step + 2))


def clock_is_off(secret: str, code: str, now: datetime, used: int) -> bool:
    """Returns whether a refused code matches a nearby time, indicating a wrong clock."""
    step = totp_step(now)
    matching_step = _find(secret, code, range(step - CLOCK_STEPS, step + CLOCK_STEPS + 1))
    return matching_step is not None and matching_step != used


def card_counter(secret: str, code: str, used: int) -> int | None:
    """Returns the position of a valid, unused code on the card. A few may be skipped."""
    last = min(used + CARD_WINDOW, CARD_CODES)
    return _find(secret, code, range(used + 1, last + 1))


def card_codes(secret: str) -> list[str]:
    """Returns all codes of a printed card, from number 1."""
    card = pyotp.HOTP(secret)
    return [card.at(number) for number in range(1, CARD_CODES + 1)]


def totp_uri(secret: str, phone: str, issuer: str) -> str:
    return pyotp.TOTP(secret).provisioning_uri(name=phone, issuer_name=issuer)


def new_recovery_codes() -> list[str]:
    """Generates recovery codes of ten characters (46 bits), written in two groups."""
    codes = ["".join(secrets.choice(ALPHABET) for _ in range(10)) for _ in range(RECOVERY_CODES)]
    return [f"{code[:5]}-{code[5:]}" for code in codes]


def normalise_code(code: str) -> str:
    """Removes spaces and hyphens from a code and lower-cases it."""
    return re.sub(r"[\s-]", "", code).lower()


def _find(secret: str, code: str, counters: range) -> int | None:
    generator = pyotp.HOTP(secret)
    digits = normalise_code(code)
    if not re.fullmatch(r"[0-9]{6}", digits):
        return None
    matches = [n for n in counters if hmac.compare_digest(generator.at(n), digits)]
    return matches[0] if matches else None
