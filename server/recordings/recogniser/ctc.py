"""CTC beam search decoder, biased towards known names and titles (hotwords). Pure."""

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

import numpy as np
from numpy.typing import NDArray

from server.recordings.recogniser.interface import SYLLABLE_PREFIXES, Syllable, join_tokens
from server.recordings.transcription.spelling import normalise_syllable, syllables

Scores = NDArray[np.float32]  # logarithms of probabilities, by frame and piece
BLANK = 0
BEAM = 12
PRUNE_THRESHOLD = 6.0  # below the frame's best
HOTWORD_BONUS = 2.0  # for two syllables that follow each other in a phrase: sevenfold odds


@dataclass(frozen=True, slots=True)
class _Path:
    score: float = 0.0
    pieces: tuple[int, ...] = ()
    sure: tuple[float, ...] = ()
    last: int = BLANK  # of the frame before
    before: str = ""  # the last whole syllable
    growing: str = ""


def beam_search(scores: Scores, pieces: Sequence[str], phrases: Iterable[str]) -> list[Syllable]:
    """Decodes scores into the most likely syllables.

    A phrase wins only where the audio nearly matches it; it is never simply inserted.
    """
    pairs = {pair for phrase in phrases for pair in pairwise(syllables(phrase))}

    def worth(path: _Path) -> float:
        return path.score + HOTWORD_BONUS * (
            (path.before, normalise_syllable(path.growing)) in pairs
        )

    def longer(path: _Path, piece: int, score: float) -> _Path:
        if piece == BLANK:
            return replace(path, score=path.score + score, last=BLANK)
        if piece == path.last:
            confidence = (*path.sure[:-1], max(path.sure[-1], score))
            return replace(path, score=path.score + score, sure=confidence)
        grown = ((*path.pieces, piece), (*path.sure, score), piece)
        text = pieces[piece]
        if text.startswith(SYLLABLE_PREFIXES):
            return _Path(worth(path) + score, *grown, normalise_syllable(path.growing), text[1:])
        return _Path(path.score + score, *grown, path.before, path.growing + text)

    paths = [_Path()]
    for frame in scores:
        near = np.flatnonzero(frame > frame.max() - PRUNE_THRESHOLD)
        tried = near[np.argsort(-frame[near])[:BEAM]].tolist()
        beams = [longer(path, piece, float(frame[piece])) for path in paths for piece in tried]
        best: dict[tuple[tuple[int, ...], int], _Path] = {}
        for path in sorted(beams, key=worth, reverse=True):
            best.setdefault((path.pieces, path.last), path)
        paths = list(best.values())[:BEAM]
    chosen = zip(paths[0].pieces, paths[0].sure, strict=True)
    return join_tokens((pieces[piece], math.exp(score)) for piece, score in chosen)
