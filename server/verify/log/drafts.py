"""The verifier's independent check of draft resolutions: versions, votes on them, their tasks."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.draft_tree import changed_besides, is_well_formed
from server.verify.log.laws import under_law
from server.verify.malformed import DATA_ERRORS, Known
from voting.signing import statement_hash
from voting.translatable import join

DRAFT_ENTRY_TYPES = frozenset(
    """draft-revised draft-withdrawn amendment-proposed amendment-withdrawn
    amendment-set-aside comments-received comment-answered""".split()  # noqa: SIM905
)
_RESULTS = ("vote-announced", "count-announced")
_MAX_NAMED = 5
_NO_TEXT: Data = {"title": "", "parts": [], "tasks": []}
Data = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Version:
    """One version of a draft resolution; `text` has the hashed `title`, `parts` and `tasks`."""

    item: str
    number: int
    hash: str
    text: Data

    def words(self, part: str, cell: Any = None) -> str | None:
        row = next((row for row in self.text["parts"] if row["id"] == part), None)
        if row and cell:
            rows = enumerate(row.get("rows", ()))
            row = {(y, x): own for y, cells in rows for x, own in enumerate(cells)}.get((*cell,))
        return str(row["text"]) if row else None

    def task_words(self, task: Data) -> str | None:
        return self.words(task["part"]) if "part" in task else str(task["text"])

    @property
    def is_well_formed(self) -> bool:
        """Whether the parts form a tree, and each task of a part has that part and no words."""
        tasks = (task for task in self.text["tasks"] if "part" in task)
        has_stray_task = any(task["text"] or self.task_words(task) is None for task in tasks)
        return is_well_formed(self.text["parts"]) and not has_stray_task


@dataclass(frozen=True, slots=True)
class Adoption:
    seq: int  # of the announcement
    motion: str
    version: Version


@dataclass(frozen=True, slots=True)
class _PartResult:
    """The wording that a vote requires or forbids for a part of a draft; None means no part."""

    item: str
    part: str
    words: str | None
    has_them: bool
    cell: Sequence[int] | None = None


def adoptions(log: Sequence[VerifiedEntry]) -> list[Adoption]:
    """Returns the resolutions that the log shows as adopted, skipping unreadable entries."""
    checker = DraftChecker(log[0].data or {"items": ()})
    for entry in log:
        with suppress(*DATA_ERRORS):  # the pass over the log names such an entry
            checker.follow(entry, entry.data or {})
    return list(checker.adopted.values())


class DraftChecker:
    """Tracks draft resolutions through the log and reports entries that contradict them."""

    def __init__(self, first: Data) -> None:
        self.items = {
            row["id"] for row in first["items"] if "state_secret" not in row.get("contents", ())
        }
        self.in_round = "round" in first  # a party group's vote adopts no resolution
        self.assigns_tasks = not (self.in_round and under_law(first, 5))
        self.versions: dict[str, Version] = {}  # the last one, by item
        self.withdrawn: set[str] = set()
        self.amendments = Known[Data]()
        self.open: set[str] = set()  # of the amendments
        self.comments: dict[str, str] = {}  # the item of each that is not yet an amendment
        self.motions: dict[str, Data] = {}  # those that are about a draft
        self.voting: str | None = None  # the item
        self.adopted: dict[str, Adoption] = {}
        self.tasks_owed: list[Data] = []
        self.tasks: set[str] = set()  # given by an adopted text
        self.result: _PartResult | None = None

    def needs(self, kind: str) -> bool:
        """Whether the draft checks need the content of an entry of this type."""
        return kind in DRAFT_ENTRY_TYPES or (kind == "motion-proposed" and bool(self.versions))

    def contradiction(self, entry: VerifiedEntry, data: Data) -> str:
        """How the entry contradicts the entries before it; empty if it does not."""
        if entry.type != "task-given" and self.tasks_owed:
            return phrase("drafts.tasks_owed")
        if self.result and not self._carried_out(self.result, entry, data):
            return join([phrase("drafts.against_vote"), self._changed_parts_text(entry, data)], "")
        if entry.type in DRAFT_ENTRY_TYPES:
            return self._about_draft(entry, data)
        match entry.type:
            case "motion-proposed" if data.get("draft"):
                return self._unaskable(data)
            case "vote-opened" if motion := self.motions.get(data["motion"]):
                waiting = any(self.amendments[key]["item"] == motion["item"] for key in self.open)
                passed_over = phrase("drafts.passed_over") if waiting else ""
                return self._unaskable(motion) or (passed_over if _is_whole(motion) else "")
            case "task-given" if self.tasks_owed or data["motion"] in self.motions:
                task = {key: data[key] for key in ("person", "text", "due", "motion")}
                return "" if [task] == self.tasks_owed[:1] else phrase("drafts.other_task")
            case "task-withdrawn" if data["task"] in self.tasks:
                return phrase("drafts.task_withdrawn")
            case _:
                return ""

    def _carried_out(self, result: _PartResult, entry: VerifiedEntry, data: Data) -> bool:
        by_vote = entry.type == "draft-revised" and data["cause"] == "voted"
        version = self._revised_version(data) if by_vote else self.versions[result.item]
        if changed_besides(self.versions[result.item].text["parts"], version.text, result.part):
            return False
        return (version.words(result.part, result.cell) == result.words) == result.has_them

    def _about_draft(self, entry: VerifiedEntry, data: Data) -> str:
        name = data.get("amendment")
        if name is not None and name not in self.amendments:
            return phrase("drafts.amendment_unknown")
        amendment = self.amendments.get(name or "", {})
        item = data.get("item") or amendment.get("item", "")
        if item not in self.items:
            return phrase("drafts.not_allowed")
        if item in self.adopted or item == self.voting:
            return join([phrase("drafts.frozen"), self._changed_parts_text(entry, data)], "")
        if data.get("comment") is not None and self.comments.get(data["comment"]) != item:
            return phrase("drafts.comment_unknown")
        number = self.versions[item].number if item in self.versions else 0
        match entry.type:
            case "draft-revised" if data["version"] != number + 1:
                return phrase("drafts.version_number")
            case "draft-revised" if (
                statement_hash(self._revised_version(data).text) != data["hash"]
            ):
                return join(
                    [phrase("drafts.wrong_hash"), self._changed_parts_text(entry, data)], ""
                )
            case "draft-revised" if not self._revised_version(data).is_well_formed:
                return phrase("drafts.malformed")
            case "draft-revised" if data["cause"] == "voted" and self.result is None:
                return phrase("drafts.vote_unknown")
            case "draft-withdrawn" | "amendment-proposed" | "comments-received" if (
                not number or item in self.withdrawn
            ):
                return phrase("drafts.draft_unknown")
            case "amendment-proposed" if data["id"] != f"a{len(self.amendments) + 1}":
                return phrase("drafts.number")
            case "amendment-proposed" if data["version"] != number:
                return phrase("drafts.amends_other")
            case "amendment-withdrawn" if name not in self.open:
                return phrase("drafts.not_pending")
            case "amendment-withdrawn" if data["person"] != amendment["person"]:
                return phrase("drafts.not_own")
            case _:
                return ""

    def _changed_parts_text(self, entry: VerifiedEntry, data: Data) -> str:
        """Names the parts that a draft revision changes, for a fault message."""
        if entry.type != "draft-revised" or data["item"] not in self.versions:
            return ""
        before = self.versions[data["item"]]
        changed_places = _changed_places(before.text, self._revised_version(data).text)
        places_text = join(
            [join(changed_places[:_MAX_NAMED], ", "), "…" * (len(changed_places) > _MAX_NAMED)], ""
        )
        return (
            phrase("drafts.difference", version=before.number, places=places_text)
            if changed_places
            else ""
        )

    def _unaskable(self, motion: Data) -> str:
        item = motion["item"]
        draft_reference = motion["draft"]
        version = (
            None if item in self.withdrawn or item in self.adopted else self.versions.get(item)
        )
        if version is None or (draft_reference["version"], draft_reference["hash"]) != (
            version.number,
            version.hash,
        ):
            return phrase("drafts.votes_on_other")
        if (_is_whole(motion) and not self.in_round) != (motion["decision"] == "resolution"):
            return phrase("drafts.wrong_decision")
        if _is_whole(motion) and any(task.get("unsettled") for task in version.text["tasks"]):
            return phrase("drafts.task_unsettled")
        return ""

    def _revised_version(self, data: Data) -> Version:
        before = self.versions[data["item"]].text if data["item"] in self.versions else _NO_TEXT
        parts = Known({part["id"]: part for part in (*before["parts"], *data["parts"])})
        text = {
            "title": data["title"],
            "parts": [parts[name] for name in data["order"]],
            "tasks": before["tasks"] if data["tasks"] is None else data["tasks"],
        }
        return Version(data["item"], data["version"], data["hash"], text)

    def follow(self, entry: VerifiedEntry, data: Data) -> None:
        owed = self.tasks_owed
        self.tasks_owed = []
        self.result = None
        match entry.type:
            case "item-added":
                self.items.add(data["item"])
            case "draft-revised":
                self.versions[data["item"]] = self._revised_version(data)
                self.withdrawn.discard(data["item"])
                self.open.discard(data["amendment"])
            case "draft-withdrawn":
                self.withdrawn.add(data["item"])
            case "amendment-proposed":
                self.amendments[data["id"]] = {**data, "new_part": self._unused_part_id(data)}
                self.open.add(data["id"])
                self.comments.pop(data.get("comment", ""), None)
            case "comments-received":
                self.comments |= dict.fromkeys(data["comments"], data["item"])
            case "amendment-withdrawn" | "amendment-set-aside":
                self.open.discard(data["amendment"])
            case "motion-proposed" if data.get("draft"):
                self.motions[data["motion"]] = data
            case "vote-opened" if data["motion"] in self.motions:
                self.voting = self.motions[data["motion"]]["item"]
            case "vote-voided":
                self.voting = None
            case kind if kind in _RESULTS and data["motion"] in self.motions:
                self.voting = None
                self._read_announcement(entry.seq, self.motions[data["motion"]], data["passed"])
            case "task-given" if owed:
                self.tasks.add(data["id"])
                self.tasks_owed = owed[1:]
            case _:
                pass

    def _unused_part_id(self, amendment: Data) -> str:
        """Returns the id of the part that an amendment would add."""
        version = self.versions.get(amendment["item"])
        part = f"added-{amendment['id']}"
        while version and version.words(part) is not None:
            part += "x"
        return part

    def _read_announcement(self, seq: int, motion: Data, passed: bool) -> None:
        item = motion["item"]
        question = motion["draft"]
        if question["amendment"] is not None:
            self.open.discard(question["amendment"])
            change = self.amendments[question["amendment"]]
            part = change["new_part"] if change["action"] == "add" else change["part"]
            self.result = _PartResult(
                item=item,
                part=part,
                words=change["text"] or None,
                has_them=passed,
                cell=change.get("cell"),
            )
        elif question["part"] is not None:
            self.result = _PartResult(item, question["part"], None, has_them=not passed)
        elif passed:
            version = self.versions[item]
            self.adopted[item] = Adoption(seq, motion["motion"], version)
            self.tasks_owed = [
                {
                    "motion": motion["motion"],
                    "person": row["person"],
                    "text": version.task_words(row),
                    "due": row["due"],
                }
                for row in version.text["tasks"]
                if row["person"] and row["due"] and self.assigns_tasks
            ]


def _changed_places(old: Data, new: Data) -> list[str]:
    rows = [row for row in new["parts"] if row not in old["parts"]]
    remaining_ids = {row["id"] for row in new["parts"]}
    return [
        *([phrase("drafts.title")] if old["title"] != new["title"] else []),
        *(name for row, name in _places(new) if row in rows),
        *(name for row, name in _places(old) if row["id"] not in remaining_ids),
        *([phrase("drafts.tasks")] if old["tasks"] != new["tasks"] else []),
    ]


def _places(text: Data) -> Iterator[tuple[Data, str]]:
    """Yields each part of a draft with its reference in words, numbered within its section."""
    sections = 0
    counts = Counter[str]()
    for row in text["parts"]:
        if row["kind"] == "section":
            sections = sections + 1
            counts = Counter()
            yield row, phrase("drafts.heading", number=sections)
        else:
            counts[row["kind"]] += 1
            usual = ("", f"{counts['point']}.")
            name: str = phrase(
                "drafts.point" if row["kind"] == "point" else "drafts.paragraph",
                number=counts[row["kind"]],
            )
            name = f"“{row['label']}”" if row.get("label", "") not in usual else name
            yield (
                row,
                phrase("drafts.in_section", place=name, number=sections) if sections else name,
            )


def _is_whole(motion: Data) -> bool:
    return motion["draft"]["amendment"] is None and motion["draft"]["part"] is None
