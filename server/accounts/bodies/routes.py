"""Routes for the tree of Party bodies and their staff."""

from server.accounts.bodies import api
from server.accounts.bodies.reorganising import (
    MAX_BYTES,
    EndBody,
    MergeBody,
    MoveBody,
    MoveCells,
    SplitBody,
)
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("GET", "/api/admin/bodies", Who.ANY_ADMINISTRATOR, api.list_bodies),
    Route("GET", "/api/admin/bodies/{body_id}", Who.ADMINISTRATOR_OF_BODY, api.show_body),
    Route("PUT", "/api/admin/bodies/{body_id}", Who.ADMINISTRATOR_OF_BODY, api.rename_body),
    Route("DELETE", "/api/admin/bodies/{body_id}", Who.ADMINISTRATOR_OF_BODY, api.delete_body),
    Route("POST", "/api/admin/bodies/{body_id}/bodies", Who.ADMINISTRATOR_OF_BODY, api.create_body),
    Route("POST", "/api/admin/bodies/{body_id}/cells", Who.ADMINISTRATOR_OF_BODY, api.reorganise, StepUp.RECENT, body=MoveCells, max_body=MAX_BYTES, logs="tree.* approval.ask"),
    Route("POST", "/api/admin/bodies/{body_id}/move", Who.ADMINISTRATOR_OF_BODY, api.reorganise, StepUp.RECENT, body=MoveBody, logs="tree.* approval.ask"),
    Route("POST", "/api/admin/bodies/{body_id}/merge", Who.ADMINISTRATOR_OF_BODY, api.reorganise, StepUp.RECENT, body=MergeBody, logs="tree.* approval.ask"),
    Route("POST", "/api/admin/bodies/{body_id}/split", Who.ADMINISTRATOR_OF_BODY, api.reorganise, StepUp.RECENT, body=SplitBody, max_body=MAX_BYTES, logs="tree.* approval.ask"),
    Route("POST", "/api/admin/bodies/{body_id}/end", Who.ADMINISTRATOR_OF_BODY, api.reorganise, StepUp.RECENT, body=EndBody, logs="tree.* approval.ask"),
    Route("GET", "/api/admin/staff", Who.ANY_ADMINISTRATOR, api.list_staff),
    Route("POST", "/api/admin/bodies/{body_id}/staff", Who.ADMINISTRATOR_OF_BODY, api.add_staff, StepUp.RECENT, logs="role.grant approval.ask"),
    Route("PUT", "/api/admin/staff/{account_id}", Who.ADMINISTRATOR_OF_STAFF, api.change_person, StepUp.RECENT, logs="staff.change"),
    Route("DELETE", "/api/admin/staff/{account_id}/roles/{role_id}", Who.ADMINISTRATOR_OF_STAFF, api.end_role, StepUp.RECENT, logs="role.end"),
    Route("DELETE", "/api/admin/staff/{account_id}/sign-ins", Who.ADMINISTRATOR_OF_STAFF, api.end_sign_ins, StepUp.RECENT, logs="staff.sign_out"),
    Route("POST", "/api/admin/staff/{account_id}/invitation", Who.ADMINISTRATOR_OF_STAFF, api.invite, StepUp.RECENT, logs="invite"),
    Route("POST", "/api/admin/staff/{account_id}/reset", Who.ADMINISTRATOR_OF_STAFF, api.request_reset, StepUp.RECENT, logs="approval.ask"),
]  # fmt: skip
