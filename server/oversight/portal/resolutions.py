"""HTTP handler at the committee: a session's draft resolutions, from the received log."""

from server.base.model import Model
from server.base.threads import in_thread_pool
from server.federation.committee import dossiers
from server.http.call import Call
from server.oversight.portal.documents import received_history
from server.session.log.state import State
from server.session.view.draft_models import DraftShown, DraftTextShown
from server.session.view.drafts import drafts_view, version_view


class ReceivedResolution(Model):
    draft: DraftShown  # its last version, which is the voted one if it was adopted
    changes: list[DraftTextShown]  # from version 2 on, with only the rows that each changed


class ReceivedResolutions(Model):
    resolutions: list[ReceivedResolution]


async def list_resolutions(call: Call) -> ReceivedResolutions:
    course = await received_history(call, await dossiers.access_dossier(call))
    return await in_thread_pool(_resolutions, course.state)


def _resolutions(state: State) -> ReceivedResolutions:
    resolutions = []
    for shown in drafts_view(state):
        draft, later = state.drafts[shown.id], range(2, shown.version + 1)
        changes = [_changed_rows(version_view(state, draft, number)) for number in later]
        resolutions.append(ReceivedResolution(draft=shown, changes=changes))
    return ReceivedResolutions(resolutions=resolutions)


def _changed_rows(text: DraftTextShown) -> DraftTextShown:
    parts = [row for row in text.parts if row.change != "kept" or row.moved]
    tasks = [row for row in text.tasks if row.change != "kept" or row.moved]
    return text.model_copy(update={"parts": parts, "tasks": tasks})
