"""The data format versions that a release can verify, and those that a log needs. Pure."""

from typing import Annotated

from pydantic import Field

from server.base.model import Model
from server.base.release import VERSION
from server.session.log import events
from server.session.log.chain import Entry
from server.verify.chain import parse_line
from server.verify.source import lines_of

Name = Annotated[str, Field(pattern=r"^[a-z0-9_.-]{1,60}$")]


class Formats(Model):
    """What a release writes and can judge. `versions` has the highest version of each format.

    Never add a field, which earlier releases would refuse. A new format is a key of `versions`.
    """

    release: str = Field(pattern=r"^[0-9A-Za-z.+-]{1,30}$")
    versions: dict[Name, int] = Field(max_length=100)
    entry_types: list[Name] = Field(max_length=1000)

    def lacks(self, needed: Formats) -> list[str]:
        """Returns the formats and log entry types in `needed` that this release lacks."""
        later = [
            f"{name} {version}"
            for name, version in needed.versions.items()
            if version > self.versions.get(name, 0)
        ]
        return later + sorted(set(needed.entry_types) - set(self.entry_types))


# Support for verifying a document whose record has `passed`.
PASSED_SIGNATURES = Formats(release=VERSION, versions={"passed_signatures": 1}, entry_types=[])
# Support for verifying a document whose record has `set_apart`.
SET_APART = Formats(release=VERSION, versions={"set_apart": 1}, entry_types=[])
# Support for a cell's explanation of a session.
EXPLANATIONS = Formats(release=VERSION, versions={"explanation": 1}, entry_types=[])
# Support for the register of rosters, and for revocations of permits.
REGISTER = Formats(release=VERSION, versions={"register": 1}, entry_types=[])
REVOCATION = Formats(release=VERSION, versions={"revocation": 1}, entry_types=[])
# Support for registering a cell's leaders.
OFFICES = Formats(release=VERSION, versions={"offices": 1}, entry_types=[])
# Support for notices to members, with their reminders and withdrawals.
MEMBER_NOTICES = Formats(release=VERSION, versions={"member_notices": 1}, entry_types=[])
# Support for showing members the file of a notice.
NOTICE_FILES = Formats(release=VERSION, versions={"notice_files": 1}, entry_types=[])
# Support for acting as a trustee of a secret vote.
SECRET_BALLOT = Formats(release=VERSION, versions={"secret_ballot": 1}, entry_types=[])
# Support for health reports from lower installations.
HEALTH = Formats(release=VERSION, versions={"health": 1}, entry_types=[])
# Support for monthly summaries from lower committees.
MONTHLY_SUMMARY = Formats(release=VERSION, versions={"monthly_summary": 1}, entry_types=[])
# Support for placing cells in bodies and sending binding rulings down.
TREE = Formats(release=VERSION, versions={"tree": 1}, entry_types=[])
# Support for storing a peer's access revocations and listing members who left the register.
ACCESS_REVOCATIONS = Formats(release=VERSION, versions={"access_revocations": 1}, entry_types=[])
# Support for telling members who left from those whom a restored cell did not know.
EXACT_DEPARTURES = Formats(release=VERSION, versions={"exact_departures": 1}, entry_types=[])
# Support for holding a member's devices when the cell tells of a recovery.
RECOVERIES = Formats(release=VERSION, versions={"recoveries": 1}, entry_types=[])
# Support for `month` in a schedule, which came with this law.
SESSION_MONTH = Formats(release=VERSION, versions={"law": 4}, entry_types=[])


def own_formats() -> Formats:
    versions = {
        "law": events.LAW,
        "wording": events.WORDING,
        **PASSED_SIGNATURES.versions,
        **SET_APART.versions,
        **REGISTER.versions,
        **REVOCATION.versions,
        **OFFICES.versions,
        **EXPLANATIONS.versions,
        **MEMBER_NOTICES.versions,
        **NOTICE_FILES.versions,
        **SECRET_BALLOT.versions,
        **TREE.versions,
        **ACCESS_REVOCATIONS.versions,
        **EXACT_DEPARTURES.versions,
        **RECOVERIES.versions,
        **HEALTH.versions,
        **MONTHLY_SUMMARY.versions,
    }
    return Formats(release=VERSION, versions=versions, entry_types=sorted(events.BY_TYPE))


def formats_of_log(log: bytes) -> Formats:
    """Returns the formats that a committee must support to verify a report with this log."""
    # Only the lines are parsed: a log with a faulty entry must still reach the committee.
    entries = [Entry(**parse_line(line)) for line in lines_of(log)]
    convened = entries[0].logged().event
    assert isinstance(convened, events.Convened)
    versions = {"law": convened.law, "wording": convened.wording}
    types = sorted({entry.type for entry in entries})
    return Formats(release=VERSION, versions=versions, entry_types=types)


# The releases that announce nothing. Every later report has at least wording 1, so the entry
# types of 0.1.0 decide nothing.
_ENTRY_TYPES_0_2_0 = """
    abandoned adjourned agenda-approved ballot-cast chair-answered chair-asked chair-handed
    chair-taken chat-allowed check-in-struck checked-in checkpointed closed concluded connected
    convened count-announced count-confirmed count-entered device-certified device-key-revoked
    disconnected document-added document-withdrawn documents-numbered floor-asked floor-ended
    floor-given floor-withdrawn guest-answered guest-asked guest-left hand-entered head-witnessed
    item-finished item-postponed item-started left marked-absent message-said minutes-agreed
    minutes-read motion-proposed muted note-added note-corrected objection-raised opened
    petition-made petition-withdrawn recess-begun recorder-changed recording-finished
    recording-gap removed report-corrected report-received report-reviewed report-sealed
    rescheduled resumed roll-call-finished roll-call-started score-agreed score-claimed
    secretary-named sheet-photographed standing-noted step-begun task-given task-reviewed
    task-withdrawn transcript-made vote-announced vote-closed vote-extended vote-opened
    vote-voided vouched waiting-opened
"""
RELEASE_0_1_0 = Formats(release="0.1.0", versions={"law": 0, "wording": 0}, entry_types=[])
RELEASE_0_2_0 = Formats(
    release="0.2.0", versions={"law": 1, "wording": 1}, entry_types=_ENTRY_TYPES_0_2_0.split()
)
