"""Tables for personal signing keys."""

from dataclasses import dataclass

from server.store.columns import Key, table


# Personal keys, encrypted with the password, then the master key.
@dataclass(frozen=True, slots=True)
class SigningKeyRow:
    account_id: Key
    certificate: bytes
    locked: bytes


signing_key = table("signing_key", SigningKeyRow)
