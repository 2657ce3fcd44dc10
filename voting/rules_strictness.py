"""Which values of each adjustable rule are stricter, and which rules are installation-wide."""

from enum import StrEnum
from fractions import Fraction

from voting.ruleset import RuleValue


class Stricter(StrEnum):
    """The direction in which a rule gets stricter. True, supersets and larger shares are more."""

    MORE = "more"
    LESS = "less"


_MORE = (
    *("archive.record_years", "archive.documents_years", "archive.papers_years"),
    *("archive.record_permanent", "archive.documents_permanent", "archive.papers_permanent"),
    "archive.papers_handed_over",
    *("desk.attendance_percent", "desk.length_percent", "desk.speakers_percent"),
    "election.runoff_needs_majority",
    *("kind.committee.quorum", "kind.group.quorum", "kind.part_min_members"),
    *("online.barred_contents", "online.paper_only"),
    "paper.board_impartial",
    *("quorum.attendance_floor", "quorum.roll_call_half"),
    "reading.many_minutes",
    *("recording.handed_over_whole", "recording.kept_for_term", "recording.kept_months"),
    "register.recent_days",
    *("session.min_minutes", "session.min_minutes_with_theme"),
    "telephone.barred_contents",
    "vote.wording_checked",
)
_LESS = (
    "archive.check_days",
    "base.clause_e_ordinary",
    "cell.min_counts_barred",
    "classes.added_downwards",
    *("desk.fall_percent", "desk.left_percent"),
    "eligibility.student_break_months",
    *("factor.fresh_minutes", "factor.passkey_alone", "factor.step_up_minutes"),
    "hybrid.paper_contents",
    "kind.group.votes_added",
    "online.secret_ballot_allowed",
    "opening.early_minutes",
    *("reading.grant_days", "reading.many_dossiers"),
    "record.answer_days",
    *("recording.listeners_small", "recording.watching_minutes"),
    *("recording.near_seconds", "recording.pause_seconds", "recording.silent_percent"),
    "session.last_regular_day",
    *("signature.remind_hours", "signature.server_key"),
    "telephone.allowed",
)

# A rule that is missing here has no stricter value: a score's scale, or a term that protects
# evidence when it is longer and secrecy when it is shorter.
STRICTER = dict.fromkeys(_MORE, Stricter.MORE) | dict.fromkeys(_LESS, Stricter.LESS)

# These govern accounts and the server, which no single body has to itself.
OF_INSTALLATION = frozenset(
    {
        "archive.check_days",
        *("factor.fresh_minutes", "factor.step_up_minutes", "recording.watching_minutes"),
        *("reading.grant_days", "reading.many_dossiers", "reading.many_minutes"),
        *("reading.night_from", "reading.night_to"),
    }
)


def is_within(key: str, value: RuleValue, limit: RuleValue) -> bool:
    """Whether `value` is `limit`, or stricter. The rule must accept both."""
    match STRICTER.get(key):
        case Stricter.MORE:
            return _at_least(value, limit)
        case Stricter.LESS:
            return _at_least(limit, value)
        case None:
            return value == limit


def _at_least(value: RuleValue, other: RuleValue) -> bool:
    if isinstance(value, tuple) or isinstance(other, tuple):
        return isinstance(value, tuple) and isinstance(other, tuple) and set(value) >= set(other)
    return Fraction(value or 0) >= Fraction(other or 0)
