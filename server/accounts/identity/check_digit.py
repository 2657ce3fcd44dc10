"""Damm's check digit, which catches every wrong digit and every swap of two neighbours."""

_TABLE = (
    "0317598642",
    "7092154863",
    "4206871359",
    "1750983426",
    "6123045978",
    "3674209581",
    "5869720134",
    "8945362017",
    "9438617205",
    "2581436790",
)


def check_digit(digits: str) -> str:
    result = "0"
    for digit in digits:
        result = _TABLE[int(result)][int(digit)]
    return result
