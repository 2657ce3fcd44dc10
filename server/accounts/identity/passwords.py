"""Password hashing with argon2id, off the event loop and with limited concurrency.

The keyboard, not the user, decides which code points stand for "à" or a space, so the
password is normalised before hashing (RFC 8265, OpaqueString).
"""

import asyncio
import unicodedata
from concurrent.futures import ThreadPoolExecutor

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from server.base.errors import BadInput
from server.base.names import fold_for_matching, normalized

# Stored for an account that is in use with a passkey alone. Null would mean that it has no access.
NO_PASSWORD = "!"
SHORTEST = 10  # characters; the second factor guards against guessing
LONGEST = 200
AT_ONCE = 2  # concurrent hashes, 64 MiB each (RFC 9106, second recommended option)
# What a guesser would try first here, without diacritics and spaces.
CONTEXT_WORDS = (
    *("chibo", "matkhau", "dangvien", "danguy", "dangbo", "chiuy", "bithu", "phobithu"),
    *("dongchi", "canbo", "quantri", "sinhhoat", "dangcongsan", "vietnam", "hochiminh"),
)
FEWEST_GUESSES = 10**6

_hasher = PasswordHasher()
_hashing_pool = ThreadPoolExecutor(AT_ONCE, "password")
# The hash of a password that was thrown away: what an unknown phone number is checked against,
# so that it takes as long as a known one.
_DUMMY_HASH = (
    "$argon2id$v=19$m=65536,t=3,p=4"
    "$h0a3d7H9eAsP2jOsrd/Z8A$pkdRiivd1tJ6OfUt3N9j1qcXg77BKSUelMga0rVOZA4"
)
_TONES = "\u0300\u0301\u0303\u0309\u0323"
# "hòa" and "hoà" are one word, and which of them is typed is a setting of the keyboard.
_TONE_PLACES = {
    normalized("NFC", first + tone + second): normalized("NFC", first + second + tone)
    for first, second in ("oa", "oe", "uy", "Oa", "Oe", "Uy", "OA", "OE", "UY")
    for tone in _TONES
}


def normalise_password(password: str) -> str:
    """Normalises a password so that every keyboard produces the same string.

    Spaces around it do not count: a phone's keyboard adds one after a suggested word.
    """
    return _keyboard_neutral(password).strip()


def _keyboard_neutral(password: str) -> str:
    with_plain_spaces = "".join(" " if unicodedata.category(c) == "Zs" else c for c in password)
    composed_password = normalized("NFC", with_plain_spaces)
    for old, new in _TONE_PLACES.items():
        composed_password = composed_password.replace(old, new)
    return composed_password


def _forms(password: str) -> list[str]:
    """Returns the normalised password, then the forms from which older hashes were made.

    These are: with surrounding spaces, composed, with separate tone marks (Windows' Vietnamese
    keyboard), and fully decomposed.
    """
    composed_password = normalized("NFC", password)
    toneless = [
        normalized("NFC", "".join(mark for mark in normalized("NFD", char) if mark not in _TONES))
        + "".join(mark for mark in normalized("NFD", char) if mark in _TONES)
        for char in composed_password
    ]
    forms = [
        normalise_password(password),
        _keyboard_neutral(password),
        composed_password,
        "".join(toneless),
        normalized("NFD", password),
        password,
    ]
    return list(dict.fromkeys(forms))


def check_password_policy(password: str, phone: str) -> None:
    """Raises BadInput with the reason when the password is too weak to accept.

    An empty `phone` is one that is not known yet.
    """
    password = normalise_password(password)
    if len(password) < SHORTEST:
        raise BadInput("password_short", least=SHORTEST)
    if len(password) > LONGEST:
        raise BadInput("password_long", most=LONGEST)
    if len(set(password)) < 4 or (phone and phone in password.replace(" ", "")):
        raise BadInput("password_plain")
    if _is_common(password):
        raise BadInput("password_plain").with_message("password_common")


def _is_common(password: str) -> bool:
    """Whether its letters and digits are little more than a leaked password, word or sequence."""
    from zxcvbn import zxcvbn  # its word lists take 17 MB, and passwords are rarely set

    # Symbols or a long text could cost zxcvbn seconds. A short rest means that there were many
    # symbols, which the estimate would miss.
    bare = fold_for_matching(password).replace(" ", "")
    return 8 <= len(bare) <= 32 and zxcvbn(bare, CONTEXT_WORDS)["guesses"] < FEWEST_GUESSES


async def hash_password(password: str) -> str:
    return await asyncio.get_running_loop().run_in_executor(_hashing_pool, hash_blocking, password)


def hash_blocking(password: str) -> str:
    """Hashes on the calling thread, which blocks for about 0.1 s."""
    return _hasher.hash(normalise_password(password))


async def verify_password(password_hash: str | None, password: str) -> bool:
    """Checks a password against its hash, taking equally long if there is no hash."""
    if len(normalized("NFC", password)) > LONGEST:
        return False
    loop = asyncio.get_running_loop()
    stored_hash = None if password_hash == NO_PASSWORD else password_hash
    valid = await loop.run_in_executor(_hashing_pool, _verify, stored_hash or _DUMMY_HASH, password)
    return valid and stored_hash is not None


def _verify(password_hash: str, password: str) -> bool:
    return any(_is_hash_of(password_hash, form) for form in _forms(password))


def _is_hash_of(password_hash: str, form: str) -> bool:
    try:
        return _hasher.verify(password_hash, form)
    except VerificationError, InvalidHashError:
        return False
