"""Send-side bandwidth estimation for one subscriber, from transport-wide feedback (TWCC). Pure.

A link counts as unlimited until it shows queueing delay or loss. Then the budget is the rate that
it delivered, and probes find out when it carries more. Queueing delay as the signal follows
LiveKit's send-side estimator; the sizes of cuts and probes follow draft-ietf-rmcat-gcc-02 §5.5.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from signaling.sfu.link_stats import FeedbackSummary, LinkStats, summarize
from signaling.sfu.probing import Probe
from signaling.sfu.send_history import PacketResult

QUEUE = 0.08  # seconds of standing queue that mean congestion
EMPTY = 0.04  # seconds of queue below which a link counts as stable again
DRAINED = 1.0  # seconds at a reduced rate after which a delay below QUEUE is not caused by us
PERSIST = 0.25  # seconds a queue that is not LONG_QUEUE must stand: jitter makes shorter ones
FILL = 0.92  # of the rate that a failed probe delivered
LONG_QUEUE = 0.15  # seconds of queue that must run empty before any picture is sent again
CUT = 0.85  # of the delivered rate, so that the queue runs empty
HEAVY_LOSS = 0.1  # above the usual loss of the link
EXTREME_LOSS = 0.4  # loss at which even the smallest picture is too much
LOSS_FLOOR = 250_000  # bit/s below which lesser loss without a queue does not lower the budget
CLEAN = 0.01  # usual loss below which there is nothing left to learn
LOSS_WEIGHT = 0.01  # weight of each update (ten a second) in the usual loss
TRIAL = 1.5  # seconds, beyond the round trip, of sending less to see whether the loss is our doing
STALL = 1.5  # seconds without feedback while sending: the link is gone
OUTAGE = 0.5  # seconds without arrivals, whose loss says nothing about the link's rate
SILENCE = 5.0  # seconds without feedback after which this estimate says nothing any more
LOSSY = 0.22  # usual loss above which pictures of many packets are seldom whole in time
FLOOR = 30_000  # bit/s
STEP = 1.5  # factor of the first probe over the budget
FAST_STEP = 2.0  # factor of the probes after one that passed
FAR_FAST_STEP = 3.0  # the same, FAR away
FAR = 0.5  # seconds of round trip: each probe takes more than that
MARGIN = 1.15  # a probe goes this far above the demand, which varies
FIRST_WAIT = 1.0  # seconds of stability before a probe (backoff)
MAX_WAIT = 3.0  # seconds
STABLE_AFTER = 10.0  # seconds without congestion after which a budget counts as good
STALL_PACKETS = 10  # packets sent without an answer that make a stall
JUMP = 0.5  # seconds in which a queue that came at once must grow, else it is a longer route
# Seconds before and after local lag in which delay is not held against the link.
LOCAL_DELAY_WINDOW = 2.0
MAX_USELESS_CUTS = 3  # cuts without effect after which the delay counts as a longer route
PAUSE = 3.0  # seconds after a cut in which it may turn out that the receiver had only paused
CATCH_UP = 1.5  # times the rate before a cut, at which a backlog must arrive to undo the cut
BURST = 0.1  # seconds over which that rate is measured at least: radios deliver in bursts
JUMP_GROWTH = 0.25 * QUEUE  # a sudden delay that grows by more seconds than this is a real queue
NOTABLE_LOSS = 0.05  # loss from which a delay is not put down to a longer route
SHRINKING_QUEUE = 0.9  # a queue below this share of its previous length is draining
STEADY_QUEUE = 1.1  # a queue below this multiple of its previous length is not growing
TRIAL_LOSS_SHARE = 0.6  # if more of the loss than this outlasts a trial, sending less did not help
DEFAULT_ROUND_TRIP = 0.1  # seconds, until one has been measured


@dataclass(frozen=True, slots=True)
class _DelayJump:
    """A sudden rise of the delay, which is either a queue or a change to a longer route."""

    at: float
    queue: float  # seconds


@dataclass(frozen=True, slots=True)
class _Cut:
    """The limit and the sending rate before a queue lowered them, kept to undo that."""

    before: float | None
    rate: float
    until: float


@dataclass(frozen=True, slots=True)
class _Trial:
    """A temporary rate reduction that tells congestion loss from radio loss."""

    loss: float
    before: float | None
    until: float


class BandwidthEstimator:
    """Estimates a subscriber's bandwidth: `limit` in bit/s with headers, None if unlimited."""

    def __init__(self) -> None:
        self.limit: float | None = None
        self.probe: Probe | None = None
        self.usual_loss = 0.0
        self.stalled = False
        self._stats = LinkStats()
        self._feedback_at: float | None = None
        self._unanswered_packets = 0
        self._sent_at = 0.0
        self._trial: _Trial | None = None
        self._last_cut: _Cut | None = None
        self._draining_queue: float | None = None  # the queue at the last check, while it drains
        self._drains_since = 0.0
        self._full_since: float | None = None
        self._quiet_until = self._local_delay_until = 0.0
        self._stable_since = 0.0
        self._raised_at = self._lowered_at = float("-inf")
        self._fast_probing = False
        self._probe_inconclusive = False
        self._useless_cuts = 0
        self._emptying = False  # a queue drains after a cut; not set for the queue of a probe
        self._queue = 0.0  # at the last check
        self._jump: _DelayJump | None = None
        self._probe_wait = FIRST_WAIT

    @property
    def round_trip(self) -> float:
        return self._stats.round_trip or DEFAULT_ROUND_TRIP

    @property
    def latest(self) -> float | None:
        """The latest packet arrival time, on the receiver's clock."""
        return self._stats.latest

    @property
    def budget(self) -> float | None:
        """The bitrate to allocate among the tracks now, in bit/s; None if unlimited.

        It is 0, leaving only audio, while feedback is missing or a long queue drains.
        """
        if self.stalled or (self._emptying and self._stats.queue() > LONG_QUEUE):
            return 0.0
        return self.limit

    @property
    def loss(self) -> float:
        """The fraction of packets lost recently."""
        return self._stats.loss() or 0.0

    @property
    def lossy(self) -> bool:
        """Whether the usual packet loss is so high that only the smallest video layer is usable."""
        return self.usual_loss > LOSSY

    def trusted(self, now: float) -> bool:
        """Returns whether the estimate is usable, as the client sends transport-wide feedback."""
        return self._feedback_at is not None and (self.stalled or now - self._feedback_at < SILENCE)

    def stable_below(self, now: float) -> float | None:
        """Returns the one-way delay up to which the link counts as stable; None if it is not."""
        is_unlimited = self.limit is None and not self.stalled and self.trusted(now)
        is_clean = self._queue <= EMPTY and self.usual_loss < CLEAN and not self._stats.loss()
        base_delay = self._stats.least
        return (
            base_delay + EMPTY if is_unlimited and is_clean and base_delay != float("inf") else None
        )

    def on_outcomes(self, outcomes: Sequence[PacketResult], now: float) -> None:
        """Updates the estimate from the per-packet results of one feedback message."""
        if self.probe is not None:
            self.probe.add(outcomes)
        self.on_summary(summarize(outcomes, self._stats.latest), now)

    def on_summary(self, summary: FeedbackSummary, now: float) -> None:
        """Updates the estimate from a feedback summary, which suffices outside probes."""
        if not summary.known:
            return
        self._feedback_at = now
        self._unanswered_packets = 0
        self._undo_cut_after_pause(summary, now)
        follows_outage = self._ends_outage(summary)
        self._stats.add(summary, now)
        if follows_outage:
            self._stats.forget_loss()
        if self.stalled:
            self.stalled = False
            # What waited in queues during the stall says nothing about the link after it.
            self._stable_since = now
            self._quiet_until = now + 1.0
            self._stats.forget_loss()
        if self.probe is not None:
            self._judge_probe(now)
        if now >= self._quiet_until and self.probe is None:
            self._check_queue(now)

    def _undo_cut_after_pause(self, summary: FeedbackSummary, now: float) -> None:
        """Restores the limit if the backlog arrives faster than we sent before the cut.

        A receiver that is short of CPU time looks like a slow link until it catches up.
        """
        cut = self._last_cut
        if cut is None or now > cut.until or summary.last is None or self.latest is None:
            return
        if summary.octets * 8 / max(BURST, summary.last - self.latest) > CATCH_UP * cut.rate:
            self.limit = cut.before
            self._end_draining(now)
            self._emptying = False
            self._queue = 0.0
            self._quiet_until = now

    def _ends_outage(self, summary: FeedbackSummary) -> bool:
        """Returns whether this feedback follows a total outage, as opposed to congestion."""
        if summary.last is None or self.latest is None:
            return False
        return summary.last - self.latest > OUTAGE and 2 * summary.lost > summary.packets

    def _check_queue(self, now: float) -> None:
        old_queue = self._queue
        self._queue = self._stats.queue()
        queue = self._queue
        if queue <= LONG_QUEUE:
            self._emptying = False
        if queue <= QUEUE:
            self._jump = self._full_since = None
        elif self._full_since is None:
            self._full_since = now
        if queue > QUEUE and old_queue <= EMPTY and self._draining_queue is None:
            self._jump = _DelayJump(now, queue)
            return
        if queue <= EMPTY:
            self._end_draining(now)
            self._check_loss(now)
        elif self._draining_queue is not None and queue < SHRINKING_QUEUE * self._draining_queue:
            self._draining_queue = queue
            self._quiet_until = now + 0.4
        elif queue > QUEUE:
            if self._is_standing(queue, now) and not self._may_be_longer_route(queue, now):
                self._on_congestion(queue, now)
        elif now - self._drains_since > DRAINED + self.round_trip:
            self._end_draining(now)

    def _is_standing(self, queue: float, now: float) -> bool:
        """Returns whether queueing delay is long or lasting enough not to be jitter."""
        since = self._full_since
        return queue > LONG_QUEUE or (since is not None and now - since >= PERSIST)

    def note_local_delay(self, now: float) -> None:
        """Ignores recent delay, which arose on this machine. Missing feedback is ignored too,
        because an overloaded machine leaves feedback unread."""
        self._local_delay_until = now + LOCAL_DELAY_WINDOW
        self._unanswered_packets = 0
        self._quiet_until = max(self._quiet_until, now + LOCAL_DELAY_WINDOW)
        if self.limit is not None and now - self._lowered_at < LOCAL_DELAY_WINDOW:
            self.limit = self._trial = self._draining_queue = self._last_cut = None
            self._emptying = False

    def assume(self, limit: float, now: float) -> None:
        """Sets a guessed bandwidth limit, if there never was one; probes may raise it later."""
        if self._lowered_at == float("-inf"):
            self._lower(limit, now)

    def _end_draining(self, now: float) -> None:
        if self._draining_queue is not None:
            self._draining_queue = self._last_cut = None
            self._stable_since = now
            self._stats.forget_loss()  # that loss came from the overflowing queue

    def _may_be_longer_route(self, queue: float, now: float) -> bool:
        """Whether a sudden delay is not growing, and so may be a route change, not congestion."""
        if self._jump is None:
            return False
        has_grown = queue > self._jump.queue + JUMP_GROWTH
        if has_grown or self.loss > self.usual_loss + NOTABLE_LOSS:
            self._jump = None
            return False
        if now - self._jump.at >= JUMP:
            self._jump = None
            self._stats.rebase()
        return True

    def _on_congestion(self, queue: float, now: float) -> None:
        delivered_rate = self._stats.delivered()
        if delivered_rate is None:
            return
        old_queue = self._draining_queue
        if old_queue is not None and queue < STEADY_QUEUE * old_queue and self.loss < NOTABLE_LOSS:
            self._useless_cuts += 1
            if self._useless_cuts >= MAX_USELESS_CUTS:
                self._useless_cuts = 0
                self._draining_queue = None
                self._emptying = False
                self._last_cut = None
                self._stats.rebase()
                return
        else:
            self._useless_cuts = 0
        if self._last_cut is None:
            self._last_cut = _Cut(
                self.limit, max(delivered_rate, self._stats.offered()), now + PAUSE
            )
        self._trial = None
        self._draining_queue = queue
        self._drains_since = now
        self._emptying = True
        # What arrived while the queue was short need not be all that the link takes.
        min_limit = 0.9 * self.limit if self.limit is not None and queue < LONG_QUEUE else 0.0
        self._lower(max(min_limit, CUT * delivered_rate), now)
        # Packets sent from now on arrive after those that already wait.
        self._quiet_until = now + min(3.0, self.round_trip + queue + 0.5)

    def _lower(self, limit: float, now: float) -> None:
        if now - self._raised_at < STABLE_AFTER:
            self._probe_wait = min(MAX_WAIT, self._probe_wait * 2)  # the last rise was too much
            self._raised_at = float("-inf")
        self.limit = max(FLOOR, limit if self.limit is None else min(limit, self.limit))
        self._stable_since = self._lowered_at = now
        self._fast_probing = False
        self._stats.forget_loss()

    def _check_loss(self, now: float) -> None:
        loss = self._stats.loss()
        if loss is None:
            return
        trial = self._trial
        if trial is not None:
            if now >= trial.until:
                self._trial = None
                self._stable_since = now
                if loss > TRIAL_LOSS_SHARE * trial.loss:  # radio loss, not congestion
                    self.usual_loss = max(loss, self.usual_loss)
                    self.limit = trial.before
            return
        if loss <= self.usual_loss * 1.5 + HEAVY_LOSS:
            self.usual_loss += (loss - self.usual_loss) * LOSS_WEIGHT
        elif self._stats.lasting_loss() > self.usual_loss + HEAVY_LOSS / 2:
            delivered_rate = self._stats.delivered()
            if delivered_rate is not None:
                old_limit = self.limit
                # Loss bursts on a radio link can look like congestion. They alone do not lower the
                # budget to the bottom, unless hardly anything arrives.
                min_limit = LOSS_FLOOR if loss < EXTREME_LOSS else FLOOR
                self._lower(max(min_limit, CUT * delivered_rate), now)
                self._trial = _Trial(loss, old_limit, now + self.round_trip + TRIAL)
                self._quiet_until = now + self.round_trip + 0.3

    def tick(self, sent: int, now: float) -> None:
        """Detects stalls and finishes probes; `sent` counts packets since the last call."""
        self._unanswered_packets += sent
        if sent:
            self._sent_at = now
        elif self.stalled and now - self._sent_at > STALL:
            # Nobody speaks, and without packets there is no feedback: video has to be tried again.
            self.stalled = False
            self._feedback_at = now
            self._unanswered_packets = 0
        is_silent = (
            self._feedback_at is not None and now - self._feedback_at > STALL + self.round_trip
        )
        if (
            is_silent
            and self._unanswered_packets >= STALL_PACKETS
            and not self.stalled
            and now >= self._local_delay_until
        ):
            self.stalled = True
            self.probe = None
            self._trial = None
        if self.probe is not None:
            self._judge_probe(now)
        if now - max(self._stable_since, self._raised_at) > STABLE_AFTER:
            self._probe_wait = FIRST_WAIT

    # Probes

    def probe_due(self, need: float, now: float) -> float | None:
        """Returns the bitrate at which to probe the link now, or None if no probe is due.

        `need` is the rate of everything that the subscriber asked for.
        """
        if self.limit is None or self.stalled or self.probe is not None:
            return None
        if self._draining_queue is not None or self._trial is not None or now < self._quiet_until:
            return None
        if self.limit >= need * MARGIN:
            self.limit = None
            return None
        if now - self._stable_since < self._probe_wait:
            return None
        leap = FAR_FAST_STEP if self.round_trip > FAR else FAST_STEP
        factor = leap if self._fast_probing else STEP
        return min(self.limit * factor, need * MARGIN * 1.05)

    def begin_probe(self, target: float, first: int, now: float) -> Probe:
        self.probe = Probe(target, first, now)
        return self.probe

    def _judge_probe(self, now: float) -> None:
        probe = self.probe
        if probe is None or self.limit is None:
            self.probe = None
            return
        verdict = probe.verdict(now, self.round_trip, self.usual_loss)
        if verdict is None:
            return
        self.probe = None
        if not verdict.known and not self._probe_inconclusive:
            self._probe_inconclusive = True  # try once more
            self._quiet_until = now + self.round_trip
            return
        self._probe_inconclusive = False
        self._fast_probing = verdict.passed
        if verdict.passed:
            self.limit = max(self.limit, min(verdict.rate, probe.target))
            self._raised_at = now
            # The link has grown; no backoff if the next probe fails by chance.
            self._probe_wait = FIRST_WAIT
            self._quiet_until = now + 0.1
            return  # still stable: the next probe follows at once
        self._stable_since = now
        self._draining_queue = float("inf")
        self._drains_since = now
        self._probe_wait = min(MAX_WAIT, self._probe_wait * 1.5)
        self._quiet_until = now + self.round_trip + 0.5  # its own queue has to run empty
        if verdict.rate * FILL > self.limit:
            self.limit = verdict.rate * FILL
            self._raised_at = now
