"""What it takes to download an export or a dossier, at the cell and at the committee."""

from server.http.authorise import stepped_up
from server.http.call import Call
from server.portal.follows import purpose_of
from server.recordings import accesses
from server.texts import say


async def wants_recording(call: Call) -> bool:
    """`?recording=1` takes what playing it takes. Raises Forbidden."""
    if call.request.query_params.get("recording") != "1":
        return False
    await stepped_up(call.services, call.principal, call.now)
    return True


async def record_download(call: Call) -> bool:
    """Whether the recording goes along: whoever takes it has opened it. Raises Refused."""
    if not await wants_recording(call):
        await accesses.record(call, "exported")
        return False
    purpose = await purpose_of(call)
    await accesses.record(call, "opened", about=say("access.downloaded"), purpose=purpose)
    return True
