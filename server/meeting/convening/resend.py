"""HTTP handler that sends a session's e-mails and SMS of unknown outcome again."""

from server.accounts.messages.queries import messages
from server.base.model import Done, Model
from server.http.call import Call


class ResendBody(Model):
    member_ids: list[str]


async def resend(call: Call[ResendBody]) -> Done:
    """Requeues the members' e-mails and SMS whose delivery is unknown. Safe to repeat."""
    await call.services.database.write(
        messages.requeue_unknown, call.path["session_id"], set(call.body.member_ids), call.now
    )
    return Done()
