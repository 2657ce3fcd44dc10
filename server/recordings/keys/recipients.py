"""Cache of the public key to which each running session is encrypted."""

from collections.abc import Collection

from server.recordings.keys.session_keys import recipient_for
from server.store.core import CoreServices


class RecipientCache:
    """Unwraps a session's key once per recorder.

    A recorder polls every second but uses only the first answer.
    """

    def __init__(self) -> None:
        self._told: dict[str, tuple[str, str]] = {}  # session id -> (recorder, public key)

    async def recipient_of(self, services: CoreServices, session_id: str, recorder: str) -> str:
        """Returns the session's public encryption key. Not cached for an unnamed recorder."""
        to, recipient = self._told.get(session_id, ("", ""))
        if not recorder or to != recorder:
            recipient = await recipient_for(services, session_id)
            self._told[session_id] = recorder, recipient
        return recipient

    def evict_except(self, running: Collection[str]) -> None:
        self._told = {
            session: recipients for session, recipients in self._told.items() if session in running
        }
