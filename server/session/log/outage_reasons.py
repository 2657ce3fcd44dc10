"""Why the recorder was not recording, as a sentence for screens and minutes."""

from server.base.texts import say

_REASONS = {
    "silent": "silent",
    "recorder-restart": "restarted",
    "server-restart": "restarted",
    "disconnected": "cut_off",
    "not joined yet": "not_joined",
    "cut off": "cut_off",
    "unplayable": "unplayable",
    "disk": "disk",
    "the disk": "disk",
    "ended": "ended",
}


def reason_text(problem: str) -> str:
    """Translates the recorder's logged problem into a sentence for users."""
    if not problem:
        return ""
    code = next((code for start, code in _REASONS.items() if problem.startswith(start)), "other")
    return say(f"session.recorder.{code}")
