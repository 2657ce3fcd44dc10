"""Which rules a Party body is asked about first, and which are only technical defaults.

Neither is part of a rule set, so neither changes a rule version or a session's log.
"""

from voting.rules import RuleValue

# The questions that one document answers, by topic and in order.
QUESTIONS = {
    "signing_in": ("factor.passkey_alone",),
    "meetings": (
        "online.authorisation_required",
        "eligibility.counts_probationary",
        "online.barred_contents",
        "session.min_minutes",
        "signature.server_key",
        "recording.kept_months",
    ),
    "votes": (
        "online.remote_vote_equal",
        "online.secret_ballot_allowed",
        "base.clause_e_ordinary",
        "base.exempt_present_counted",
        "quorum.roll_call_half",
        "quorum.attendance_floor",
    ),
}

# The questions that state what each answer costs.
WITH_COST = frozenset({"factor.passkey_alone"})

# Offered for the questions that take a number or a share. A ruling may set any other value.
USUAL_ANSWERS: dict[str, tuple[RuleValue, ...]] = {
    "session.min_minutes": (45, 60, 90, 120),
    "recording.kept_months": (12, 24, 60, 120, 240),
    "quorum.attendance_floor": (None, "2/3", "3/4", "4/5"),
}

# Offered for the share of members in a later guidance.
USUAL_SHARES = (
    *("0", "1/5", ">1/5", "1/4", ">1/4", "3/10", ">3/10", "1/3", ">1/3", "2/5", ">2/5"),
    *("1/2", "more_than_half", "3/5", ">3/5", "at_least_two_thirds", ">2/3"),
    *("7/10", ">7/10", "3/4", ">3/4", "4/5", ">4/5", "1/1"),
)

# Timers, alerts and limits of the software. A rule that is missing here is a legal one.
TECHNICAL = frozenset(
    {
        "archive.check_days",
        "box.most_marks",
        *("chair.answer_recess_seconds", "chair.answer_seconds", "chair.takeover_seconds"),
        "closing.idle_minutes",
        *("desk.attendance_percent", "desk.fall_percent", "desk.left_percent"),
        *("desk.length_percent", "desk.speakers_percent"),
        *("factor.fresh_minutes", "factor.step_up_minutes"),
        "floor.seconds",
        *("hearing.missed_seconds", "hearing.recent_seconds"),
        *("leaderless.end_minutes", "leaderless.end_recess_minutes"),
        "leaderless.end_waiting_minutes",
        *("leaderless.secretary_minutes", "leaderless.secretary_recess_minutes"),
        *("opening.early_minutes", "opening.roll_call_minutes"),
        *("absence.short_losses_minutes", "closing.words_minutes"),
        "probation.remind_days",
        *("reading.grant_days", "reading.many_dossiers", "reading.many_minutes"),
        *("reading.night_from", "reading.night_to"),
        *("recording.confirm_seconds", "recording.handed_over_whole"),
        *("recording.listeners_small", "recording.watching_minutes"),
        *("recording.near_seconds", "recording.pause_seconds", "recording.silent_percent"),
        "register.recent_days",
        "signature.remind_hours",
        *("vote.drop_noticed_seconds", "vote.fair_seconds"),
        "waiting.opens_minutes",
        "words.recognised",
    }
)
