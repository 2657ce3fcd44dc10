"""Which new passwords are refused as easy to guess."""

import pytest

from server.accounts.identity import passwords
from server.base.errors import BadInput

LEAKED = ("1234567890", "qwertyuiop", "Password123", "1q2w3e4r5t", "anhyeuem123")
LOCAL = ("Matkhau@123", "chi bộ 123456", "Đảng viên 123", "chibochibo")


@pytest.mark.parametrize("password", LEAKED + LOCAL)
def test_common_password_is_refused_with_advice(password: str) -> None:
    with pytest.raises(BadInput) as refusal:
        passwords.check_password_policy(password, "")
    assert refusal.value.code == "password_plain"
    assert "ghép vài từ" in refusal.value.message


@pytest.mark.parametrize(
    "password", ["con trâu đen", "chi bộ bên suối", "8302957146", "!?#%&*(;:~", "núi rừng " * 22]
)
def test_no_kind_of_character_is_required(password: str) -> None:
    passwords.check_password_policy(password, "")


async def test_common_password_from_an_earlier_release_still_verifies() -> None:
    assert await passwords.verify_password(passwords.hash_blocking(LEAKED[0]), LEAKED[0])
