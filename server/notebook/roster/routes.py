"""Routes for roster changes, Party groups and the secretary's handover."""

from server.http.routing import Route, Who
from server.notebook.roster import changes, groups

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/roster-changes", Who.CELL_LEADER, changes.list_changes),
    Route("POST", "/api/cells/{cell_id}/roster-changes/{proposal_id}/confirm", Who.CELL_LEADER, changes.confirm_change, logs="member.* approval.ask"),
    Route("POST", "/api/cells/{cell_id}/roster-changes/{proposal_id}/dismiss", Who.CELL_LEADER, changes.dismiss_change),
    Route("GET", "/api/cells/{cell_id}/handover", Who.CELL_LEADER, changes.show_handover),
    Route("POST", "/api/cells/{cell_id}/handover", Who.CELL_LEADER, changes.hand_over, logs="approval.ask"),
    Route("DELETE", "/api/cells/{cell_id}/handover", Who.CELL_LEADER, changes.withdraw_handover),
    Route("GET", "/api/cells/{cell_id}/groups", Who.CELL_LEADER, groups.list_groups),
    Route("POST", "/api/cells/{cell_id}/groups", Who.CELL_LEADER, groups.save_group),
    Route("PUT", "/api/cells/{cell_id}/groups/{group_id}", Who.CELL_LEADER, groups.save_group),
    Route("DELETE", "/api/cells/{cell_id}/groups/{group_id}", Who.CELL_LEADER, groups.delete_group),
]  # fmt: skip
