"""What every viewer sees of a session's telephone calls."""

from server.base.model import Model
from server.session.log.call_state import CallStage
from server.session.log.telephone_hold import Hold


class CallShown(Model):
    person: str  # whose code was keyed in
    call: str
    stage: CallStage
    vouched_by: list[str]


class Telephones(Model):
    calls: list[CallShown]
    hold: Hold
    barred_items: list[str]
    present_on_hold: int  # voters who are present without the callers
