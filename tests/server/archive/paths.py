"""The API paths of a session's archive, and the faults that its check finds."""

from server.archive.fixity_job import run_due_fixity_checks
from tests.support.installations import SESSION, Installation, ok

OURS, CHECKS = f"/api/sessions/{SESSION}", "/api/admin/archive"
THEIRS = f"/api/officer/sessions/{SESSION}"


async def faults(site: Installation) -> str:
    async with await site.officer("administrator") as administrator:
        assert ok(await administrator.post(CHECKS))["waiting"] == 1
        await run_due_fixity_checks(site.services)
        status = ok(await administrator.get(CHECKS))
    return " ".join(fault for check in (status, *status["damaged"]) for fault in check["faults"])
