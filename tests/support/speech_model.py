"""The tests' speech model, which `make setup` writes."""

from pathlib import Path

SPEECH_MODEL = Path(__file__).parents[2] / ".venv/model"
TRANSCRIBING = {"CHIBO_SCRIBE": "on", "CHIBO_SCRIBE_DIR": str(SPEECH_MODEL)}
