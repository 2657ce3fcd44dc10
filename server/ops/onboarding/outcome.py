"""What an import does or would do: counts, and findings by row."""

from collections import Counter
from dataclasses import dataclass, field
from typing import get_args

from server.accounts.people.lists.organisation import Finding, Severity, Source
from server.base.texts import say
from server.ops.onboarding.models import ListCounts, ListFinding, ListSummary

SHOWN = 50  # findings in a summary
_ORDER = {severity: n for n, severity in enumerate(get_args(Severity))}


@dataclass(slots=True)
class Outcome:
    """`counts` has the fields of `ListCounts`."""

    findings: list[Finding] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)
    asks_kind: bool = False

    def add(self, severity: Severity, source: Source, code: str, /, **words: object) -> None:
        self.findings.append(Finding(severity, source, say(f"list.{code}", **words)))

    def refuse(self, source: Source, sentence: str) -> None:
        self.findings.append(Finding("error", source, sentence))

    @property
    def has_errors(self) -> bool:
        return any(one.severity == "error" for one in self.findings)

    def ordered(self) -> list[Finding]:
        """The gravest first, then by sheet and line."""
        return sorted(
            self.findings, key=lambda one: (_ORDER[one.severity], one.source.sheet, one.source.line)
        )

    def summary(self) -> ListSummary:
        found = Counter(one.severity for one in self.findings)
        return ListSummary(
            counts=ListCounts(**self.counts),
            errors=found["error"],
            skipped=found["skipped"],
            total_findings=len(self.findings),
            findings=[
                ListFinding.from_row(one.source, severity=one.severity, text=one.text)
                for one in self.ordered()[:SHOWN]
            ],
            notes=self.notes,
            asks_kind=self.asks_kind,
        )
