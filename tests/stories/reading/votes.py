"""Reads the results of votes, and what is said of each voter."""

from tests.stories.reading.patterns import CLOCK, DAY, every, last, names, number
from tests.stories.truth import Facts

COLUMNS = {
    "Tán thành": "approve",
    "Không tán thành": "disapprove",
    "Không có ý kiến": "abstain",
    "Không biểu quyết": "silent",
    "Không kịp biểu quyết": "hindered",
    "Không được biểu quyết qua điện thoại": "barred call",
    "Rời họp giữa chừng": "left",
    "Vắng mặt": "absent",
}
SENTENCES = {
    "Không tán thành: ([^.]+)": "disapprove",
    "Không có ý kiến: ([^.]+)": "abstain",
    "ó mặt, không biểu quyết: ([^.]+)": "silent",
    "Mất kết nối, không đủ [^:]+: ([^.]+)": "disconnected",
    "Máy chủ ngừng hoạt động nên [^:]+: ([^.]+)": "outage",
    "tạm ngắt nên [^:]+: ([^.]+)": "on_hold",
    "qua điện thoại nên không biểu quyết: ([^.]+)": "barred call",
    "Chưa được tính có mặt nên [^:]+: ([^.]+)": "waiting",
    "Còn chờ cấp lại tài khoản nên [^:]+: ([^.]+)": "recovery",
    "Điểm cầu không có kết nối nên [^:]+: ([^.]+)": "unreached",
    "Có mặt nhưng không đủ [^:]+: ([^.]+)": "no time",
    "máy chủ nhận biết ([^.]+) mất kết nối": "late drop",
    "khi chưa có phiếu: ([^.]+)": "left",
    "không nhận phiếu: ([^.]+)": "remote",
    "Vắng lúc biểu quyết: ([^.]+)": "absent",
}
BY_PASSAGE = (
    *("results", "times of votes", "present at openings", "counts", "outcomes"),
    "questions of elections",
)
# The question, a secret vote's count of slips, the table, and the lines up to the next subject.
PASSAGE = (
    rf"^Lúc ({CLOCK})(?:{DAY})?, với (\S+) .* ở mục (.*?): (.*)\n(Ban kiểm phiếu.*\n)?"
    r"((?:Tán thành|Họ và tên) · .*)\n(.*)\n((?:(?!Lúc |Lần |Đồng chí |\w+\. ).*\n)*)"
)


def _question(words: str) -> str:
    is_quoted = words.startswith("“")
    return (words[1:-1] if is_quoted else words).removesuffix(".")


def _outcomes(vote: str, words: str) -> list[tuple[str, str, str]]:
    return [
        (vote, person, outcome)
        for pattern, outcome in SENTENCES.items()
        for who in every(pattern, words)
        for person in names(who)
    ]


def votes_in_minutes(text: str) -> Facts:
    facts: Facts = {fact: [] for fact in BY_PASSAGE}
    for time, present, name, question, slips, head, row, rest in every(PASSAGE, text):
        facts["times of votes"].append(time)
        facts["present at openings"].append(present)
        facts["outcomes"] += _outcomes(name, rest)
        if head.startswith("Họ và tên"):  # `elections.py` reads the count
            facts["questions of elections"].append((name, _question(question)))
            continue
        cells = dict(zip(head.split(" · "), row.split(" · "), strict=True))
        if slips:
            share, needed = last(r"Kết quả: (\d+/\d+), cần (\d+)", rest)
            passed = cells.pop("Kết quả") == "Thông qua"
        else:
            share, needed = last(r"^\S+", row), number(r"cần có: (\d+)", rest)
            passed = "Nội dung được thông qua" in rest
        counts = {COLUMNS[column]: number(r"^\d+", cell) for column, cell in cells.items()}
        facts["results"].append((name, _question(question), share, int(needed), passed))
        facts["counts"].append((name, *sorted((key, n) for key, n in counts.items() if n)))
    return facts | {"adopted": last(r"nội dung, nêu tại mục ([^.]+)", text)}


def votes_in_report(text: str) -> Facts:
    rows = every(r"^(.*) · (.*) · (\d+/\d+) · (\S+) \S+ · (\d+) · (.*)", text)
    elections = every(r"^(.*) · (.*) · \d+/\d+ · \d+ · Xem bên dưới", text)
    points = every(r"^- Biểu quyết mục ([^.]+)\. (.*)", text)
    return {
        "hindered": {row for name, words in points for row in _outcomes(name, words)},
        "present at openings": every(r"^\d.* · (\d+/\d+) · (?:\S+ \S+ · )?\d+ · \D*$", text),
        "questions of elections": [(name, _question(words)) for name, words in elections],
        "results": [
            (name, _question(question), share, int(needed), outcome == "Thông qua")
            for name, question, _, share, needed, outcome in rows
        ],
    }
