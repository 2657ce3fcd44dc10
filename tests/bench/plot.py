"""Draws line charts side by side as SVG. Equal input gives equal text."""

import math
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import cycle

Lines = Mapping[str, Sequence[tuple[float, float]]]

WIDTH, HEIGHT = 400, 310  # of one panel
LEFT, RIGHT, TOP, BOTTOM = 50, 375, 55, 245  # of its axes
STEPS = 4
COLOURS = ("#0072b2", "#c45500")  # distinct with colour blindness


def plot(panels: Mapping[str, Lines], x_label: str, note: str) -> str:
    """Returns one chart for each title in `panels`, with both axes from zero."""
    width = WIDTH * len(panels)
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{HEIGHT}" '
        f'viewBox="0 0 {width} {HEIGHT}" font-family="sans-serif" font-size="13">',
        '<rect width="100%" height="100%" fill="white"/>',
    ]
    for number, (title, lines) in enumerate(panels.items()):
        parts += [
            f'<g transform="translate({number * WIDTH})">',
            *_panel(title, lines, x_label),
            "</g>",
        ]
    return "\n".join([*parts, _text(width - 8, HEIGHT - 6, note, "end", "#666"), "</svg>", ""])


def _panel(title: str, lines: Lines, x_label: str) -> Iterator[str]:
    points = [point for line in lines.values() for point in line]
    x_end, y_end = (_axis_end(max(point[axis] for point in points)) for axis in (0, 1))

    def place(x: float, y: float) -> tuple[int, int]:
        return round(LEFT + (RIGHT - LEFT) * x / x_end), round(BOTTOM - (BOTTOM - TOP) * y / y_end)

    yield f'<g font-weight="bold">{_text(LEFT, 24, title, "start")}</g>'
    yield _text((LEFT + RIGHT) // 2, BOTTOM + 38, x_label, "middle")
    for step in range(STEPS + 1):
        x_value, y_value = x_end * step / STEPS, y_end * step / STEPS
        x, y = place(x_value, y_value)
        yield f'<path d="M{LEFT} {y}H{RIGHT}" stroke="#ddd"/>'
        yield _text(LEFT - 8, y + 4, f"{y_value:g}", "end")
        yield _text(x, BOTTOM + 18, f"{x_value:g}", "middle")
    for (name, line), colour in zip(lines.items(), cycle(COLOURS)):
        places = [place(*point) for point in line]
        path = " ".join(f"{x},{y}" for x, y in places)
        yield f'<polyline points="{path}" fill="none" stroke="{colour}" stroke-width="2"/>'
        yield from (f'<circle cx="{x}" cy="{y}" r="3" fill="{colour}"/>' for x, y in places)
        yield _text(places[-1][0], places[-1][1] - 9, name, "end", colour)


def _axis_end(largest: float) -> float:
    """Returns the least number from `largest` on that divides into round steps."""
    unit = STEPS * 10.0 ** math.floor(math.log10(largest / STEPS))
    return next(unit * step for step in (1, 1.5, 2, 2.5, 3, 5, 10) if unit * step >= largest)


def _text(x: int, y: int, text: str, anchor: str, colour: str = "#222") -> str:
    return f'<text x="{x}" y="{y}" text-anchor="{anchor}" fill="{colour}">{escape(text)}</text>'
