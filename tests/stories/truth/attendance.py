"""Who attended a story's session, who was away when, and who was kept waiting."""

from dataclasses import replace

from tests.stories.story import NEVER, Absence, Vote
from tests.stories.truth.timeline import BRIEF, LEASE, Facts, Timeline
from tests.stories.truth.votes import HINDRANCES, outcome

MUCH = 600  # brief losses of connection are stated if they add up to this


class Attendance:
    def __init__(self, timeline: Timeline) -> None:
        story = self.story = timeline.story
        self.timeline = timeline
        self.due = int((story.summoned - story.opened).total_seconds())  # the summoned second
        self.absences = [absence for absence in story.absences if self._is_mentioned(absence)]
        own = {p: member for p, member in story.members.items() if member.standing != "visitor"}
        self.came = [p for p in own if own[p].came != NEVER]
        due = [p for p in own if own[p].standing in ("official", "probationary")]
        self.absent = [p for p in due if p not in self.came]
        self.excused = [p for p in self.absent if own[p].excused != NEVER]
        self.waits = [wait for wait in story.waits if self._is_attempt(wait)]
        waited = {wait.person for wait in self.waits}
        self.kept_out = [p for p in self.absent if p in waited and p not in self.excused]
        missed = {gap.person for gap in story.unreached if self.may_have_sat_there(gap)}
        self.unreached = [p for p in self.absent if p in missed and p not in self.excused]
        listed = (*self.excused, *self.kept_out, *self.unreached)
        others = [p for p in self.absent if p not in listed]
        self.may_have_tried = others if self.was_server_down(story.approval) else []
        self.unexcused = [p for p in others if p not in self.may_have_tried]

    def _is_attempt(self, wait: Absence) -> bool:
        """A brief visit of the page counts only in a vote, or if it lasts to the end."""
        story = self.story
        if wait.start >= story.approval:
            return False
        return (
            wait.cause != "page"
            or wait.end - wait.start >= BRIEF
            or wait.end >= min(story.approval, story.end)
            or any(wait.start < vote.end and vote.start < wait.end for vote in story.votes)
        )

    def may_have_sat_there(self, gap: Absence, at: int = NEVER) -> bool:
        """Whether the roll was never called at the site, or only after a vote."""
        return gap.end >= at or any(vote.start < gap.end for vote in self.story.votes)

    def was_server_down(self, before: int) -> bool:
        """Whether an outage may have kept out anybody who did not come."""
        outages = (outage for outage in self.story.outages if outage.start < before)
        return any(outage.stop - max(outage.start, self.due) >= BRIEF for outage in outages)

    def _is_mentioned(self, absence: Absence) -> bool:
        story, lost = self.story, self.timeline.seconds(absence.start, absence.end)
        if absence.cause != "disconnected":
            return absence.start < story.end
        is_voter = absence.person in story.voters(absence.start)
        cost_quorum = is_voter and bool(lost & self.timeline.no_quorum)
        return absence.start < min(story.approval, story.end) and (
            len(lost) >= BRIEF
            or bool(self.missed(absence))
            or (cost_quorum and not self.is_reconnection(absence))
            or any(absence.start < at < absence.end for at in (story.reading, story.approval))
        )

    def _is_slip(self, absence: Absence) -> bool:
        """Whether it is a removal of under five minutes that touched no vote and no quorum."""
        start, end = absence.start, absence.end
        if absence.cause != "removed" or end > self.story.end or end - start >= 300:
            return False
        touched_vote = any(vote.start < end and start < vote.end for vote in self.story.votes)
        return not touched_vote and self.timeline.no_quorum.isdisjoint(range(start, end))

    def is_reconnection(self, absence: Absence) -> bool:
        """Whether the member was back soon after a restart of the server."""
        return absence.cause == "disconnected" and any(
            self._is_lost_in(outage, absence.start) and absence.end <= outage.stop + BRIEF
            for outage in self.story.outages
        )

    def _is_lost_in(self, outage: range, at: int) -> bool:
        """Nothing tells of a site's device until the recorder's first report after the restart."""
        later_reports = (report for report, _ in self.story.media if report > outage.stop)
        return outage.start <= at < outage.stop + LEASE or at == next(later_reports, None)

    def missed(self, absence: Absence) -> list[Vote]:
        """Returns the votes that the absence cost. A voided vote costs nobody a ballot."""
        return [vote for vote in self.timeline.decided if self._cost_ballot(absence, vote)]

    def _cost_ballot(self, absence: Absence, vote: Vote) -> bool:
        story, person = self.story, absence.person
        overlap = min(absence.end, vote.end) - max(absence.start, vote.start)
        if overlap <= 0:
            return False
        if person not in story.electorate(vote):  # an election leaves out the excused
            return person in story.electorate(replace(vote, seats=0))
        if self.is_reconnection(absence):  # the outage has cost it
            return False
        return outcome(story, vote, person) in {*HINDRANCES, "left", "absent"} - {"late drop"}

    def _stated(self, absence: Absence) -> tuple[str, ...]:
        story, timeline = self.story, self.timeline
        if absence.cause in ("late", "unreached"):
            when = "", timeline.clock(absence.end)
        elif absence.cause == "on_hold" and absence.end > story.end == story.acts[-1].at:
            when = timeline.period(absence.start, story.end)  # the session's end ends the call
        elif absence.end > story.end:
            when = timeline.clock(absence.start), ""
        else:
            when = timeline.period(absence.start, absence.end)
        missed = ", ".join(map(timeline.vote_name, self.missed(absence)))
        return self.story.name(absence.person), absence.cause, *when, missed

    def _is_before_summons(self, absence: Absence) -> bool:
        return min(absence.end, self.story.end) <= self.due

    def _is_point(self, absence: Absence) -> bool:
        if absence.cause in ("removed", "barred"):
            return not self._is_slip(absence)
        return not self._is_before_summons(absence)

    def _many_short_losses(self, person: str) -> set[int]:
        own = (a for a in self.story.absences if a.person == person and a not in self.absences)
        before_approval = (a for a in own if a.start < self.story.approval)
        lost = set().union(*(self.timeline.seconds(a.start, a.end) for a in before_approval))
        return lost if len(lost) >= MUCH else set()

    def minutes_of(self, person: str) -> int:
        if self.story.members[person].came == NEVER:
            return 0
        lost = [self.timeline.seconds(a.start, a.end) for a in self.absences if a.person == person]
        after_approval = (a for a in self.story.absences if a.start > self.story.approval)
        later = (
            self.timeline.seconds(a.start, a.end) for a in after_approval if a.person == person
        )
        lost += [seconds for seconds in later if len(seconds) >= BRIEF]
        return len(self.timeline.working.difference(*lost, self._many_short_losses(person))) // 60

    def attended_in_part(self, person: str) -> bool:
        own = [absence for absence in self.absences if absence.person == person]
        own = [absence for absence in own if not self._is_before_summons(absence)]
        end = self.story.approval
        lost = sum(len(self.timeline.seconds(max(a.start, self.due), min(a.end, end))) for a in own)
        missed_vote = any(vote.end > self.due for absence in own for vote in self.missed(absence))
        short_losses = [at for at in self._many_short_losses(person) if at >= self.due]
        return lost >= BRIEF or missed_vote or len(short_losses) >= MUCH

    def without_quorum(self) -> list[range]:
        """Returns the times without the quorum that no reconnecting after a restart explains."""
        story, timeline = self.story, self.timeline
        reconnections = (a for a in story.absences if self.is_reconnection(a))
        explained = set().union(*(timeline.seconds(a.start, a.end) for a in reconnections))
        return [run for run in timeline.runs(timeline.no_quorum) if not explained.issuperset(run)]

    def _stated_waits(self, person: str) -> list[range]:
        """Returns the waits that were long, lasted, cost a ballot, or never led to attending."""
        story, end = self.story, min(self.story.approval, self.story.end)
        waits = (wait for wait in self.waits if wait.person == person)
        has_come = story.members[person].came != NEVER
        last = story.end if has_come else story.acts[-1].at  # the room may stay open for longer
        seconds = {at for wait in waits for at in range(wait.start, min(wait.end, last + 1))}
        for absence in story.absences:
            if absence.person == person and absence.cause in ("removed", "on_hold"):
                seconds = {at for at in seconds if not absence.covers(person, at)}
        runs = self.timeline.runs(seconds.difference(*story.outages) if has_come else seconds)
        missed = [v for v in story.votes if person in story.electorate(v)]
        missed = [vote for vote in missed if person not in vote.choices]
        return [
            run
            for run in runs
            if not has_come or run.start < end
            if not has_come
            or run.stop >= end
            or len(run) >= BRIEF
            or any(run.start < vote.end and vote.start < run.stop for vote in missed)
        ]

    def _outside_waits(self, absence: Absence) -> list[Absence]:
        """Returns what is stated of an absence: the parts in which the member did not wait."""
        waits = self._stated_waits(absence.person)
        waits = [run for run in waits if absence.start < run.stop and run.start < absence.end]
        if absence.cause in ("late", "unreached") or not waits:
            return [absence]
        restarts = {outage.start: outage.stop for outage in self.story.outages}
        starts = [absence.start, *(restarts.get(run.stop, run.stop) for run in waits)]
        ends = [*(run.start for run in waits), absence.end]
        bounds = zip(starts, ends, strict=True)
        parts = (replace(absence, start=start, end=end) for start, end in bounds)
        return [
            part if part.start == absence.start else replace(part, cause="after wait")
            for part in parts
            if part.start < min(part.end, self.story.end)
            if part.cause != "disconnected" or part.end - part.start >= 60 or self.missed(part)
        ]

    def _site_outages(self) -> set[tuple[str, str]]:
        """A site's loss of its link is stated if it touched a vote, or its members' absence is."""
        story, starts = self.story, {absence.start for absence in self.absences}
        reconnections = {
            absence.start for absence in story.absences if self.is_reconnection(absence)
        }
        return {
            (outage.person, self.timeline.clock(outage.start))
            for outage in story.site_outages
            if outage.cause == "unreached" or outage.start not in reconnections
            if outage.cause == "unreached"
            or outage.start in starts
            or any(outage.start < vote.end and vote.start < outage.end for vote in story.votes)
        }

    def _seated(self) -> set[tuple[str, str]]:
        came = (p for p, member in self.story.members.items() if member.came != NEVER)
        sites = {person: self.story.members[person].site for person in came}
        return {(site, self.story.name(person)) for person, site in sites.items() if site}

    def facts(self) -> Facts:
        story, timeline, names = self.story, self.timeline, self.timeline.names
        stated = [part for absence in self.absences for part in self._outside_waits(absence)]
        lost = [a.person for a in stated if a.cause == "disconnected"]
        chairs = [(timeline.clock(at) if at else "", story.name(p)) for at, p in story.chairs]
        joined = [person for person, member in story.members.items() if member.joined]
        return {
            "attendance": f"{len(self.came)}/{len(self.came) + len(self.absent)}",
            "excused": len(self.excused),
            "unexcused": len(self.unexcused),
            "kept out": len(self.kept_out),
            "excused names": names(self.excused),
            "unexcused names": names(self.unexcused),
            "kept out names": names(self.kept_out),
            "unreached": len(self.unreached),
            "unreached names": names(self.unreached),
            "late quorum": timeline.clock(timeline.late_quorum) if timeline.late_quorum else "",
            "waited": set(names(list(filter(self._stated_waits, story.members)))),
            "partly present": sum(map(self.attended_in_part, self.came)),
            "absences": set(map(self._stated, stated)),
            "absences to note": set(map(self._stated, filter(self._is_point, stated))),
            "disconnected": set(names(lost)),
            "minutes of each": {(story.name(p), self.minutes_of(p)) for p in story.members},
            "roll": (timeline.clock(story.roll), timeline.presence(story.roll)),
            "no quorum": timeline.periods(self.without_quorum()),
            "seated": self._seated(),
            "site outages": self._site_outages(),
            "chairs": chairs,
            "moved": (story.departed, *(story.members[person].name for person in joined)),
        }
