"""Access checks and audit logging for downloads of exports and dossiers.

The cell and the upper committee both use them.
"""

from server.http.authorise import require_step_up
from server.http.call import Call
from server.portal.follows import stated_purpose
from server.recordings import accesses
from server.texts import say


async def wants_recording(call: Call) -> bool:
    """Whether `?recording=1` is set, which needs step-up like playback. Raises Forbidden."""
    if call.request.query_params.get("recording") != "1":
        return False
    await require_step_up(call.services, call.principal, call.now)
    return True


async def record_download(call: Call) -> bool:
    """Writes the audit entry and returns whether the recording is included.

    Downloading the recording counts as opening it. Raises Refused.
    """
    if not await wants_recording(call):
        await accesses.log_access(call, "exported")
        return False
    purpose = await stated_purpose(call)
    await accesses.log_access(call, "opened", about=say("access.downloaded"), purpose=purpose)
    return True
