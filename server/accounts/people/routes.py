"""Routes for cells, members and rulings."""

from server.accounts.people import api, approvals, rules_api
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("GET", "/api/me/approvals", Who.SIGNED_IN, approvals.list_approvals, when_locked="refused"),
    Route("POST", "/api/me/approvals/{approval_id}", Who.SIGNED_IN, approvals.decide, logs="approval.give approval.refuse", when_locked="refused"),
    Route("GET", "/api/cells", Who.SIGNED_IN, api.list_cells),
    Route("POST", "/api/cells", Who.ANY_ADMINISTRATOR, api.create_cell),
    Route("PUT", "/api/cells/{cell_id}", Who.ADMINISTRATOR_OF_CELL, api.change_cell),
    Route("DELETE", "/api/cells/{cell_id}", Who.ADMINISTRATOR_OF_CELL, api.delete_cell),
    Route("GET", "/api/cells/{cell_id}/members", Who.CELL_KEEPER, api.list_members),
    Route("POST", "/api/cells/{cell_id}/members", Who.CELL_KEEPER, api.create_member, logs="member.create"),
    Route("PUT", "/api/members/{member_id}", Who.KEEPER_OF_MEMBER, api.change_member, logs="member.change"),
    Route("POST", "/api/members/{member_id}/account-request", Who.KEEPER_OF_MEMBER, api.request_account, logs="approval.ask"),
    Route("DELETE", "/api/members/{member_id}", Who.KEEPER_OF_MEMBER, api.delete_member, logs="member.delete"),
    Route("PUT", "/api/members/{member_id}/roles", Who.ADMINISTRATOR_OF_MEMBER, api.change_roles, StepUp.RECENT, logs="role.* approval.ask"),
    Route("GET", "/api/cells/{cell_id}/authorisations", Who.CELL_LEADER, api.list_authorisations),
    Route("POST", "/api/cells/{cell_id}/authorisations", Who.CELL_LEADER, api.create_authorisation),
    Route("GET", "/api/cells/{cell_id}/eligibility", Who.CELL_LEADER, api.show_eligibility),
    Route("GET", "/api/rules", Who.SIGNED_IN, rules_api.show_own_rules),
    Route("POST", "/api/admin/rulings", Who.ADMINISTRATOR, rules_api.rule_on, StepUp.RECENT, logs="rule.decide"),
    Route("POST", "/api/admin/rulings/{ruling_id}/withdraw", Who.ADMINISTRATOR, rules_api.withdraw_ruling, StepUp.RECENT, logs="rule.withdraw"),
    Route("GET", "/api/admin/bodies/{body_id}/rules", Who.ADMINISTRATOR_OF_BODY, rules_api.show_rules),
    Route("POST", "/api/admin/bodies/{body_id}/rulings", Who.ADMINISTRATOR_OF_BODY, rules_api.rule_on, StepUp.RECENT, logs="rule.decide"),
    Route("POST", "/api/admin/bodies/{body_id}/rulings/{ruling_id}/withdraw", Who.ADMINISTRATOR_OF_BODY, rules_api.withdraw_ruling, StepUp.RECENT, logs="rule.withdraw"),
]  # fmt: skip
