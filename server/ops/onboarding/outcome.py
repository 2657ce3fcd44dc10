"""What an import does or would do: counts, and findings by row."""

from collections import Counter
from dataclasses import dataclass, field
from typing import get_args

from server.accounts.people.lists.organisation import Finding, Severity, Source
from server.base.texts import say
from server.ops.onboarding.models import ListCounts, ListedCell, ListFinding, ListSummary

SHOWN = 50  # findings in a summary
ASKED = 20  # unclear titles in a summary
_ORDER = {severity: n for n, severity in enumerate(get_args(Severity))}


@dataclass(slots=True)
class Outcome:
    """The findings, notes and counts of a list import. `counts` has the keys of `ListCounts`."""

    findings: list[Finding] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)
    asks_kind: bool = False
    unclear_offices: Counter[str] = field(default_factory=Counter)
    asks_cell: bool = False
    cells: list[ListedCell] = field(default_factory=list)

    def add(self, severity: Severity, source: Source, code: str, /, **words: object) -> None:
        self.findings.append(Finding(severity, source, say(f"list.{code}", **words)))

    def refuse(self, source: Source, sentence: str) -> None:
        self.findings.append(Finding("error", source, sentence))

    def remark(self, source: Source, sentence: str) -> None:
        self.findings.append(Finding("note", source, sentence))

    @property
    def has_errors(self) -> bool:
        return any(finding.severity == "error" for finding in self.findings)

    def ordered(self) -> list[Finding]:
        """Returns the findings, most severe first, then by sheet and line."""
        return sorted(
            self.findings, key=lambda row: (_ORDER[row.severity], row.source.sheet, row.source.line)
        )

    def summary(self) -> ListSummary:
        by_severity = Counter(finding.severity for finding in self.findings)
        return ListSummary(
            counts=ListCounts(**self.counts),
            errors=by_severity["error"],
            skipped=by_severity["skipped"],
            total_findings=len(self.findings),
            findings=[
                ListFinding.from_row(finding.source, severity=finding.severity, text=finding.text)
                for finding in self.ordered()[:SHOWN]
            ],
            notes=self.notes,
            asks_kind=self.asks_kind,
            unclear_offices=[title for title, _ in self.unclear_offices.most_common(ASKED)],
            asks_cell=self.asks_cell,
            cells=self.cells,
        )
