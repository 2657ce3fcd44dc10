"""Access checks and audit logging for downloads of exports and dossiers.

The cell and the upper committee both use them.
"""

from server.accounts.access import audit_log
from server.accounts.access.assignments import stated_purpose
from server.base.texts import say
from server.http.authorise import require_step_up
from server.http.call import Call


async def wants_recording(call: Call) -> bool:
    """Checks if a download asks for the recording. Raises Forbidden without a recent step-up."""
    if call.request.query_params.get("recording") != "1":
        return False
    await require_step_up(call.services, call.principal, call.now)
    return True


async def record_download(call: Call) -> bool:
    """Logs a session's download and returns whether the recording is included.

    Downloading the recording counts as opening it. Raises Refused.
    """
    if not await wants_recording(call):
        await audit_log.log_access(call, "exported")
        return False
    purpose = await stated_purpose(call)
    await audit_log.log_access(call, "opened", about=say("access.downloaded"), purpose=purpose)
    return True
