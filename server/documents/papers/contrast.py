"""How much words must differ from their background for a reader to see them. Pure.

A contrast is the greatest difference of red, green and blue, of 255. Blue counts half, because
Word's dark blues vanish under a black highlight as its dark greys do.
"""

BLUE_DIVISOR = 2
ON_BLACK = 72  # Word's dark text colours, up to 404040, vanish under a black highlight
ON_LIGHT = 24  # D9D9D9 shows on white, and EEEEEE does not
FALL = 0.3  # for each step of brightness; black shows on 404040, and not on 333333


def least_contrast(brightness: int) -> float:
    """The contrast that words need on a background whose brightest part is `brightness`."""
    return max(ON_LIGHT, ON_BLACK - FALL * brightness)


def shows_on(colour: str, background: str) -> bool:
    """Whether words of a colour are seen on a background. Both are written as RRGGBB."""
    ink = bytes.fromhex(colour)
    fill = bytes.fromhex(background)
    red, green, blue = (abs(one - other) for one, other in zip(ink, fill, strict=True))
    contrast = max(red, green, blue // BLUE_DIVISOR)
    return contrast >= least_contrast(max(fill))
