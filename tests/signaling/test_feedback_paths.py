"""Tests that native code and Python process transport-wide feedback identically."""

import random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from signaling.sfu import media_path
from signaling.sfu.link_stats import FeedbackSummary, summarize
from signaling.sfu.media_path import NativeFeedback
from signaling.sfu.native import NativeTransport
from signaling.sfu.send_history import SIZE, SendHistory
from signaling.sfu.twcc import Arrivals, decode
from signaling.wire import rtcp
from tests.support.link_simulator import Call

pytestmark = pytest.mark.slow


def _log(chance: random.Random, begin: int, count: int) -> SendHistory:
    log = SendHistory()
    log.counter[0] = begin
    for step in range(count):
        log.add(chance.randrange(20, 1400), 100 + step / 900)
    return log


def _by_python(log: SendHistory, body: bytes, latest: float | None) -> FeedbackSummary | None:
    feedback = decode(body)
    return None if feedback is None else summarize(log.outcomes(feedback), latest)


def _native(log: SendHistory) -> NativeFeedback:
    reader = media_path.feedback(log)
    if reader is None:
        pytest.skip("the native media path could not be built here")
    return reader


def _feedback_payloads(
    chance: random.Random, log: SendHistory, count: int, offset: float
) -> list[bytes]:
    """Returns feedback payloads with lost, reordered, late and repeated packets."""
    arrivals = Arrivals()
    first = log.counter[0] - count
    numbers = [n for n in range(first, first + count) if chance.random() > 0.2]
    payloads: list[bytes] = []
    for at, number in enumerate(numbers):
        arrivals.add(number & 0xFFFF, offset + at / 800 + chance.random() * chance.choice((0, 0.3)))
        if chance.random() < 0.05:
            payloads += arrivals.feedback()
    payloads += arrivals.feedback()
    late = Arrivals()
    for number in sorted(chance.sample(range(first, first + count), min(40, count))):
        late.add(number & 0xFFFF, offset + count / 800)
    return [*payloads, *late.feedback(), *payloads[:1]]


@given(st.integers(), st.sampled_from((1 << 16, (1 << 16) - 50, 70_000)))
@settings(max_examples=60, deadline=None)
def test_native_and_python_feedback_summaries_match(seed: int, begin: int) -> None:
    chance = random.Random(seed)
    count = chance.choice((1, 30, 700, SIZE, SIZE + 500))
    # Close to where times of arrival wrap, in some cases.
    offset = chance.choice((5.0, 1000.0, 0x1000000 * 0.064 - 0.2))
    python, native = (_log(random.Random(seed), begin, count) for _ in range(2))
    reader = _native(native)
    for number in chance.sample(range(count), min(count, 20)):
        python.repeated(begin + number & 0xFFFF)
        native.repeated(begin + number & 0xFFFF)
    latest = None
    for body in _feedback_payloads(chance, python, count, offset):
        expected = _by_python(python, body, latest)
        actual = reader.read(body, latest)
        assert expected is not None
        assert actual is not None
        assert actual[:4] == expected[:4]
        assert actual[4:8] == pytest.approx(expected[4:8], abs=1e-6)
        assert native.sizes == python.sizes
        latest = expected.latest


@given(st.binary(max_size=120))
@settings(max_examples=400, deadline=None)
def test_native_and_python_agree_on_random_feedback_bytes(body: bytes) -> None:
    chance = random.Random(1)
    python, native = (_log(random.Random(1), 1 << 16, 500) for _ in range(2))
    latest = chance.choice((None, 3.0))
    actual = _native(native).read(body, latest)
    expected = _by_python(python, body, latest)
    if actual is None:
        assert expected is None or expected.jumped
        assert native.sizes == _log(random.Random(1), 1 << 16, 500).sizes
    else:
        assert expected is not None
        assert not expected.jumped
        assert actual[:4] == expected[:4]
        assert native.sizes == python.sizes


def test_native_reader_leaves_clock_jump_to_python() -> None:
    python, native = (_log(random.Random(2), 1 << 16, 10) for _ in range(2))
    arrivals = Arrivals()
    for number in range(10):
        arrivals.add(number, 5000.0)
    (body,) = arrivals.feedback()
    assert _native(native).read(body, 4000.0) is None
    assert native.sizes == _log(random.Random(2), 1 << 16, 10).sizes
    expected = _by_python(python, body, 4000.0)
    assert expected is not None
    assert expected.jumped


@pytest.mark.usefixtures("native_library")
def test_native_feedback_saves_python_work_and_detects_congestion_equally(monkeypatch) -> None:
    read, detected_at = {}, {}
    for path in "01":
        monkeypatch.setenv(media_path.SETTING, path)
        call = Call()
        call.run(10.2)
        read[path] = call.read_by_python
        call.down.rate = 300_000
        while call.downlink.budget(call.world.now) is None and call.time < 15:
            call.run(0.05)
        detected_at[path] = call.time
    assert read["1"] < read["0"] / 4
    assert detected_at["1"] == detected_at["0"] < 12


@pytest.mark.usefixtures("native_library", "setting_kept")
def test_native_rtcp_filter_never_withholds_requests_or_loss_reports() -> None:
    chance, seen = random.Random(4), []
    transport = NativeTransport(media_path.media(), seen.append, seen.append, unencrypted=True)
    transport.on_rtcp = lambda data, now: seen.append(data)
    media_path.feedback(_log(chance, 1 << 16, 500), transport).gather(1.0, None)
    well, lossy = (
        rtcp.receiver_report(1, [rtcp.report_block(2, lost, 0, 0, 0, 0, 0)]) for lost in (0, 0.1)
    )
    arrivals = Arrivals()
    for number in range(3):
        arrivals.add(number, 100.1)
    (body,) = arrivals.feedback()
    parts = [well, lossy, rtcp.transport_feedback(1, 2, body), rtcp.pli(1, 2), rtcp.nack(1, 2, [7])]
    kept = 0
    for _ in range(3000):
        data = bytearray(b"".join(chance.choices(parts, k=chance.randint(1, 3))))
        data[chance.randrange(2, len(data))] = chance.randrange(256)
        data = bytes(data[: chance.choice((len(data), chance.randint(12, len(data))))])
        seen.clear()
        transport.ingest(data, 100.0)
        if not seen:
            kept += 1
            for item in rtcp.parse(data):
                assert isinstance(item, rtcp.TransportFeedback) or item.lost == 0
    assert 100 < kept < 1000
