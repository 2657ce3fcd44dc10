"""Pictures and voices of the simulated people.

The voices are kept in `voices/`, so that the demo needs no speech synthesiser.
`python -m server.demo.media` makes them again with espeak-ng.
"""

from pathlib import Path

from server.demo.people import CHAIR, MINUTE_TAKER, PEOPLE, FictionalPerson

VOICES = Path(__file__).parent / "voices"
VOICE_SECONDS = 5
SENTENCES = {
    "chair": "Đề nghị các đồng chí biểu quyết thông qua nghị quyết về đường ống nước.",
    "report": "Báo cáo chi bộ, khu Nà Lúa trên còn thiếu bốn trăm mét ống nước.",
    "member": "Kính thưa các đồng chí, tôi nhất trí và đề nghị làm ngay trong tháng.",
}


def voice_of(person: FictionalPerson) -> Path:
    name = {CHAIR: "chair", MINUTE_TAKER: "report"}.get(person, "member")
    return VOICES / f"{name}.audio"


def portrait_of(person: FictionalPerson, data_dir: Path) -> Path:
    """Returns the path of the person's video loop, generating it on first use."""
    path = data_dir / "synthetic" / f"{person.slug}.video"
    if not path.exists():
        from recording import synthetic  # loads FFmpeg

        path.parent.mkdir(exist_ok=True)
        unfinished = path.with_suffix(".tmp")
        synthetic.portrait(unfinished, person.name, PEOPLE.index(person) * 47 % 360, seconds=4)
        unfinished.replace(path)
    return path


if __name__ == "__main__":
    from recording import synthetic

    for speaker, sentence in SENTENCES.items():
        synthetic.speech(VOICES / f"{speaker}.audio", sentence, VOICE_SECONDS)
