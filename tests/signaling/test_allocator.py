"""Bandwidth allocation among video tracks."""

from hypothesis import given
from hypothesis import strategies as st

from signaling.sfu.allocator import (
    HEADERS,
    KEEP_FACTOR,
    Demand,
    LayerState,
    Option,
    allocate,
    options,
)

DEAD = LayerState(False, 0)
THREE = (LayerState(True, 150e3), LayerState(True, 500e3), LayerState(True, 2e6))
PLAIN = tuple(Option(index, 0, cost) for index, cost in enumerate((150e3, 500e3, 2e6)))


def layers_of(choices: list[Option]) -> list[int]:
    return [option.layer for option in choices]


def test_unlimited_bandwidth_gives_every_track_its_requested_layer() -> None:
    demands = [Demand("a", PLAIN), Demand("b", PLAIN[:1])]
    assert allocate(demands, None) == {"a": 2, "b": 0}


def test_inactive_layer_falls_back_to_lower_then_higher() -> None:
    assert layers_of(options((THREE[0], THREE[1], DEAD), 2, (1.0,), 3)) == [0, 1]
    assert layers_of(options((DEAD, DEAD, THREE[2]), 0, (1.0,), 3)) == [2]
    assert layers_of(options((DEAD, DEAD, DEAD), 1, (1.0,), 3)) == [1]


def test_video_layer_options_include_reduced_frame_rates_ordered_by_bitrate() -> None:
    choices = options(THREE, 1, (0.4, 0.6, 1.0), 3)
    assert [(o.layer, o.temporal) for o in choices] == [(0, 0), (0, 1), (0, 3), (1, 1), (1, 3)]
    assert [round(o.cost / HEADERS) for o in choices] == [60e3, 90e3, 150e3, 300e3, 500e3]


def test_frame_rate_limit_excludes_upper_temporal_layers() -> None:
    choices = options(THREE, 2, (0.4, 0.6, 1.0), 1)
    assert {o.temporal for o in choices} == {0, 1}
    assert {o.temporal for o in options(THREE, 2, (1.0,), 1)} == {3}


def test_all_videos_get_lowest_layer_before_any_upgrade() -> None:
    demands = [Demand(name, PLAIN, area=area) for name, area in (("a", 3), ("b", 2), ("c", 1))]
    assert allocate(demands, 500e3) == {"a": 0, "b": 0, "c": 0}
    assert allocate(demands, 860e3) == {"a": 1, "b": 0, "c": 0}
    assert allocate(demands, 1.9e6) == {"a": 1, "b": 1, "c": 1}


def test_priority_track_is_upgraded_first_and_paused_last() -> None:
    demands = [Demand("a", PLAIN), Demand("speaker", PLAIN, priority=(0, 1))]
    assert allocate(demands, 2.4e6) == {"a": 0, "speaker": 2}
    assert allocate(demands, 200e3) == {"a": None, "speaker": 0}


def test_speaker_gets_full_frame_rate_before_other_videos() -> None:
    opts = options(THREE, 2, (0.4, 0.6, 1.0), 3)
    demands = [Demand("a", opts), Demand("b", opts), Demand("speaker", opts, priority=(0, 1))]
    assert allocate(demands, 260e3) == {"speaker": 2, "a": 0, "b": None}
    assert allocate(demands, 340e3) == {"speaker": 2, "a": 1, "b": 0}


def test_audio_bandwidth_is_reserved_before_video() -> None:
    assert allocate([Demand("a", PLAIN)], 180e3, audio=40e3) == {"a": None}
    assert allocate([Demand("a", PLAIN)], 210e3, audio=40e3) == {"a": 0}


def test_small_budget_changes_do_not_switch_layer() -> None:
    for budget in (460e3, 480e3, 500e3, 520e3, 540e3):
        assert allocate([Demand("a", PLAIN, current=1)], budget) == {"a": 1}
        assert allocate([Demand("a", PLAIN, current=0)], budget) == {"a": 0}


@given(
    st.lists(
        st.tuples(
            st.lists(st.tuples(st.booleans(), st.floats(0, 3e6)), min_size=1, max_size=3),
            st.integers(0, 2),
            st.integers(0, 3),
            st.one_of(st.none(), st.integers(0, 1)),
            st.integers(1, 3),
        ),
        max_size=12,
    ),
    st.floats(0, 1e7),
)
def test_allocation_exceeds_bandwidth_budget_by_at_most_hysteresis_margin(
    requested: list[object], budget: float
) -> None:
    demands = []
    for n, (layers, wanted, priority, current, levels) in enumerate(requested):  # type: ignore[misc]
        shares = (0.4, 0.6, 1.0)[3 - levels :]
        states = sorted((LayerState(*la) for la in layers), key=lambda la: la.bitrate)
        choices = options(states, wanted, shares, 3)
        current = None if current is None else min(current, len(choices) - 1)
        demands.append(Demand(str(n), choices, current, (priority,)))
    chosen = allocate(demands, budget)
    spent = sum(d.options[i].cost for d in demands if (i := chosen[d.track_sid]) is not None)
    assert spent * KEEP_FACTOR <= budget + 1
