"""Request and response models for cells, members and roles."""

from datetime import date as Day
from datetime import datetime
from typing import Literal

from pydantic import Field

from server.accounts.identity.models import Role
from server.base.account_control import Control
from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.revisions import Edit
from server.store.tables.people import DatedField, LeftReason, Temporary
from voting.eligibility import Circumstance, NotCounted

MemberKind = Literal["official", "probationary"]


class Cell(Model):
    id: str
    name: str
    committee: str  # "Đảng ủy xã Mường Tha"
    code: str
    official: int
    probationary: int
    revision: str
    body_id: str = ""  # empty: the root, where `committee` is free text
    issuer: str = ""  # what forms propose: `committee`, or empty if that names no committee


class Cells(Model):
    cells: list[Cell]


class CellBody(Edit):
    name: str
    committee: str = ""  # counts only for a cell of the root
    code: str = ""
    body_id: str = ""  # of a new cell; empty: the top of what the administrator manages


class Member(Model):
    id: str
    cell_id: str
    account_id: str | None
    name: str
    phone: str
    email: str
    kind: MemberKind
    exempt: bool
    suspended: bool
    detained: bool
    temporary: Temporary
    circumstance: Circumstance
    honour: str  # "Huy hiệu 50 năm tuổi Đảng"
    left_at: Day | None
    left_reason: LeftReason  # means nothing without `left_at`
    # Only the cell's leaders get these four; for an administrator they are empty.
    admitted_on: Day | None = None
    official_on: Day | None = None
    probation_ends: Day | None = None
    transferred_to: str = ""
    roles: list[Role]
    control: Control = "manages"  # this cell's control over the account
    account_waits: bool = False  # the account does not open this cell yet; `account_id` is null
    roles_waiting: list[Role] = Field(default=[])  # only in the answer to a change of roles
    has_factor: bool
    revision: str  # of the fields and the roles


class SummonedOtherwise(Model):
    """A summoned session that cannot be opened: the roster counts these otherwise since."""

    id: str
    title: str
    starts_at: datetime
    names: list[str]


class Members(Model):
    members: list[Member]
    sessions_touched: list[SummonedOtherwise] = Field(default_factory=list)


class MemberBody(Edit):
    name: str
    phone: str  # empty: none of their own, so they sign in with a number made for them
    email: str | None = None  # null: unchanged
    kind: MemberKind
    exempt: bool = False
    suspended: bool = False
    detained: bool = False
    temporary: Temporary = "none"
    circumstance: Circumstance = Circumstance.NONE  # 03-HD/TW II.1.1
    honour: str = ""
    left_at: Day | None = None
    left_reason: LeftReason | None = None  # null: unchanged, initially `transferred`
    # Omitted fields below stay unchanged. Only the cell's leaders can empty them.
    admitted_on: Day | None = None
    official_on: Day | None = None  # kept only for an official member
    transferred_to: str = ""  # kept only with `left_at` and the reason `transferred`
    # The day of joining, returning or changing the standing. Null: today.
    effective_on: Day | None = None


# The fields of `MemberBody` that describe the request, and are no columns of a member.
REQUEST_FIELDS = ("revision", "effective_on")


class StandingChange(Model):
    field: DatedField
    title: InterfaceText
    day: Day | None  # null: unknown
    previous: Day | None  # the day of this field's change before


class EffectiveDayBody(Model):
    field: DatedField
    before: Day | None  # the change's day as it was read
    day: Day | None  # null: unknown, so it holds for all earlier days


class RolesBody(Edit):
    roles: list[Role]


class Authorisation(Model):
    """The upper committee's permission to meet online."""

    id: str
    cell_id: str
    issuer: str
    number: str
    date: Day
    valid_until: Day
    revoked_at: datetime | None = None  # by the committee


class Authorisations(Model):
    authorisations: list[Authorisation]


class AuthorisationBody(Model):
    issuer: str
    number: str
    date: Day
    valid_until: Day


class EligibilityRow(Model):
    member_id: str
    name: str
    counted: bool
    cannot_meet: bool
    circumstance: Circumstance
    excluded_why: NotCounted | None


class EligibilityView(Model):
    """The test for meeting online: `cannot_meet >= needed`."""

    eligible: bool
    members: int
    exempt: int
    suspended: int
    denominator: int
    cannot_meet: int
    needed: int
    sentence: InterfaceText
    rows: list[EligibilityRow]
    rule_version: str
    share: InterfaceText  # that gives `needed`, as display text
    source: InterfaceText  # the documents that set the test


class RuleChoice(Model):
    value: str
    words: InterfaceText


class RulingListed(Model):
    """A body's decision on a rule that stands, perhaps from a day to come."""

    id: str
    words: InterfaceText
    source: str  # the document it rests on
    effective_from: Day
    body_name: str = ""  # empty where there is only one body
    binding: bool = False
    inherited: bool = False  # a body above made it, so it cannot be withdrawn here
    yields: bool = False  # overridden by a higher body's binding ruling
    coming: bool = False  # its first day is still to come


class RuleLimit(Model):
    """What a body above has fixed."""

    body_name: str
    words: InterfaceText
    stricter: bool  # whether the rule has stricter values, which stay open


class RuleReplacement(Model):
    """What a binding ruling that cites a later guidance may set; the fields are RuleListed's."""

    open_to: Literal["number", "one", "several"]
    unit: InterfaceText
    choices: list[RuleChoice]


class RetentionWarning(Model):
    """What to tell somebody who sets a retention rule to less than its built-in value."""

    below: str  # as RuleListed's `value`; false is less than true
    text: InterfaceText


class RuleListed(Model):
    key: str
    value: str  # as in the rule set: more_than_half, 3, true; several joined by commas
    words: InterfaceText  # the value as display text
    source: InterfaceText
    confidence: str
    effective_from: Day
    note: InterfaceText
    # Whether a body may set a value of this kind, only confirm the rule, or do neither.
    open_to: Literal["number", "share", "points", "days", "one", "several", "confirmation"] | None
    unit: InterfaceText  # of a number: "phút"
    choices: list[RuleChoice]  # options of a single- or multiple-choice rule
    rulings: list[RulingListed]  # the highest body's first
    body_name: str = ""  # whose ruling gives the value
    binding: bool = False  # whether that ruling binds lower bodies
    limit: RuleLimit | None = None
    replacement: RuleReplacement | None = None
    technical: bool = False  # a default of the software, which needs no confirmation
    unconfirmed: bool = False  # a legal rule with neither a documented source nor a ruling
    retention_warning: RetentionWarning | None = None


class RuleQuestion(Model):
    """A legal rule as a plain question, with the answers on offer."""

    key: str
    topic: InterfaceText
    text: InterfaceText
    choices: list[RuleChoice]
    cost: InterfaceText = ""  # what the members gain and risk by the answer


class RulesInForce(Model):
    version: str
    rules: list[RuleListed]
    can_bind: bool = False  # whether there is anybody below to bind
    questions: tuple[RuleQuestion, ...] = ()


class RuleSetting(Model):
    """`value` is written as in RuleListed; of a rule that is only confirmed, the one it has."""

    key: str
    value: str


class RulingBody(Model):
    """What one document decides, all of it from the same day on."""

    settings: list[RuleSetting] = Field(min_length=1, max_length=200)
    effective_from: Day
    issuer: str
    number: str
    date: Day
    binding: bool = False


class FirstAnswersBody(Model):
    """A body's answers to its first questions, and the document in which it decided them."""

    settings: list[RuleSetting] = Field(min_length=1, max_length=200)
    effective_from: Day
    number: str
    date: Day


class WithdrawalBody(Model):
    reason: str
