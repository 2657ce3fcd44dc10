"""The view of how far an ended session's report has come, and of what holds it up."""

from datetime import datetime, timedelta

from server.base.texts import say
from server.base.times import from_text
from server.session.law.report import open_return
from server.session.log.events import ReportReceived
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.session.view import models
from server.session.view.context import ViewContext
from server.session.view.evidence_models import CorrectionShown, Review

LATE = timedelta(seconds=30)  # without progress; a report usually arrives within five


def is_late(state: State, context: ViewContext, now: datetime) -> bool:
    """Whether the report's next step is overdue. A worker that is down cannot say so itself."""
    if state.ended_at is None or not _has_report(state) or _current_receipt(state):
        return False
    if _is_sealed(state) and not context.upper_paired:
        return False
    corrected_at = (correction.at for correction in state.corrections)
    due_at = max([state.ended_at, context.delivery.next_try_at or state.ended_at, *corrected_at])
    return now > due_at + LATE


def _has_report(state: State) -> bool:
    """A session that was cancelled before its opening has none."""
    return state.stage in ENDED and state.opened_at is not None


def _is_sealed(state: State) -> bool:
    """Whether the newest version of the report is sealed."""
    return bool(state.report_sealed) and not _is_corrected(state, state.report_sealed)


def _current_receipt(state: State) -> ReportReceived | None:
    """Returns the receipt, unless it is for a version that has been corrected since."""
    receipt = state.report_received
    return None if receipt is None or _is_corrected(state, receipt.sha256) else receipt


def _is_corrected(state: State, sha256: str) -> bool:
    return any(correction.corrects == sha256 for correction in state.corrections)


def delivery_view(state: State, context: ViewContext, now: datetime) -> models.Delivery:
    facts = context.delivery
    receipt = None
    if event := _current_receipt(state):
        receipt = models.Receipt(
            committee=event.committee,
            number=event.number,
            received_at=from_text(event.received_at),
            sha256=event.sha256,
            key_id=event.key_id,
        )
    has_report = _has_report(state)
    due_at = None
    if has_report and state.ended_at is not None:
        due_at = state.ended_at + timedelta(days=state.rules.number("report.deadline_days"))
    stages: list[tuple[bool, models.DeliveryStage]] = [
        (not has_report, "none"),
        (receipt is not None, "acknowledged"),
        (not _is_sealed(state), "drafting"),
        (facts.attempts > 0, "sending"),
    ]
    return models.Delivery(
        state=next((name for holds, name in stages if holds), "sealed"),
        attempts=facts.attempts,
        next_try_at=facts.next_try_at,
        error=facts.error or (say("submission.error.late") if is_late(state, context, now) else ""),
        receipt=receipt,
        documents=list(facts.documents),
        minutes_due_at=due_at,
        review=_review(state),
        numbers=dict(state.numbers),
        corrections=[
            CorrectionShown(
                version=c.version, reason=c.reason, text=c.text, by=state.name(c.person), at=c.at
            )
            for c in state.corrections
        ],
    )


def without_correspondence(delivery: models.Delivery) -> models.Delivery:
    """Leaves out the officer's note and the addenda, for a member who may not read the report."""
    if delivery.review is None and not delivery.corrections:
        return delivery
    review = delivery.review and delivery.review.model_copy(update={"note": ""})
    return delivery.model_copy(update={"review": review, "corrections": []})


def _review(state: State) -> Review | None:
    review = state.review
    if review is None:
        return None
    return Review(
        state=review.state,
        note=review.note,
        at=from_text(review.reviewed_at),
        asks=open_return(state) is not None,
    )
