"""A confined job that needs what signing needs: our code, libraries, a time zone and a key."""

from datetime import datetime
from zoneinfo import ZoneInfo

from voting.signing import PrivateKey


def main() -> None:
    now = datetime.now(ZoneInfo("Asia/Ho_Chi_Minh"))
    print(PrivateKey.generate().sign({"purpose": "self-check", "time": now.isoformat()}))
