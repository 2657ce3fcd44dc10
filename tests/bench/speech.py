"""Speech to send, and how much of it can be understood at the other end (STOI)."""

import subprocess
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

type Signal = NDArray[np.float64]

RATE = 10_000  # samples a second, as STOI is defined
FRAME, HOP, BINS = 256, 128, 512
BANDS, LOWEST = 15, 150.0  # third octaves, from this middle frequency in Hz on
SEGMENT = 30  # frames compared at a time: 384 ms
CLIP = 1 + 10 ** (15 / 20)  # a frame may be at most this much worse than the one sent: -15 dB
LENGTH = 10.5  # seconds of the loop
SILENT = 40.0  # dB below the loudest frame, from where a frame says nothing
WINDOW, STEP = RATE, RATE // 2  # what is judged at a time
SPOKEN = (
    "Kính thưa các đồng chí, tôi xin phát biểu ý kiến về nội dung này. Chi bộ đã bàn kỹ việc thu "
    "hoạch và đường vào bản, nhiều đồng chí ở xa vẫn góp ý đầy đủ, tôi đề nghị biểu quyết ngay."
)


def make(path: Path) -> Signal:
    """Writes a loop of espeak-ng's Vietnamese voice, 48 kHz; returns it at RATE.

    Raises OSError where espeak-ng is missing.
    """
    command = ["espeak-ng", "-v", "vi", "-s", "165", "-g", "0", "--stdout", SPOKEN]
    spoken = subprocess.run(command, check=True, capture_output=True).stdout
    pauses = "silenceremove=stop_periods=-1:stop_duration=0.25:stop_threshold=-45dB"
    # Chromium plays a file in pieces of 10 ms, over and over.
    tidy = f"{pauses},apad,atrim=end={LENGTH}"
    for rate, where, form in ((48_000, str(path), "wav"), (RATE, "pipe:1", "s16le")):
        options = f"-v error -y -i pipe:0 -ac 1 -ar {rate} -c:a pcm_s16le -f {form} -af"
        command = ["ffmpeg", *options.split(), tidy, where]
        pcm = subprocess.run(command, input=spoken, check=True, capture_output=True).stdout
    return from_pcm(pcm)


def from_pcm(data: bytes) -> Signal:
    """Converts 16-bit little-endian PCM to floating-point samples."""
    return np.frombuffer(data, "<i2").astype(np.float64) / 32768


def understood(sent: Signal, heard: Signal) -> float | None:
    """Returns the median STOI over windows of `heard`, each aligned with the looped `sent`.

    Returns None if `heard` is shorter than one window.
    """
    loop = np.concatenate([sent, sent])
    scores = []
    for at in range(0, len(heard) - WINDOW + 1, STEP):
        window = heard[at : at + WINDOW]
        place = _place(loop, len(sent), window)
        scores.append(stoi(np.resize(loop[place:], WINDOW), window))
    return float(np.median(scores)) if scores else None


def _place(loop: Signal, period: int, window: Signal) -> int:
    """Finds the window's offset in the loop by cross-correlation."""
    size = 1 << (len(loop) + len(window)).bit_length()
    spectrum = np.fft.rfft(loop, size) * np.conj(np.fft.rfft(window, size))
    return int(np.argmax(np.fft.irfft(spectrum, size)[:period]))


def stoi(sent: Signal, heard: Signal) -> float:
    """Returns short-time objective intelligibility (about 0 to 1) of aligned signals at RATE.

    Taal, Hendriks, Heusdens, Jensen: An Algorithm for Intelligibility Prediction of
    Time-Frequency Weighted Noisy Speech, IEEE TASLP 19(7), 2011, §II.
    """
    clean, noisy = _voiced(sent, heard)
    x, y = bands(clean), bands(noisy)
    if x.shape[1] < SEGMENT:
        return 0.0
    total = []
    for end in range(SEGMENT, x.shape[1] + 1):
        a, b = x[:, end - SEGMENT : end], y[:, end - SEGMENT : end]
        power = np.linalg.norm(b, axis=1, keepdims=True)
        scaled = b * np.linalg.norm(a, axis=1, keepdims=True) / np.maximum(power, 1e-12)
        total.append(_correlation(a, np.minimum(scaled, a * CLIP)).mean())
    return float(np.mean(total))


def _frames(signal: Signal) -> Signal:
    """Splits a signal into overlapping Hann-windowed frames, one per row."""
    window = np.hanning(FRAME + 2)[1:-1]
    starts = range(0, len(signal) - FRAME, HOP)
    return np.array([signal[at : at + FRAME] * window for at in starts]).reshape(-1, FRAME)


def _voiced(sent: Signal, heard: Signal) -> tuple[Signal, Signal]:
    """Returns both signals without the frames in which `sent` is silent."""
    clean, noisy = _frames(sent), _frames(heard)
    loud = 20 * np.log10(np.linalg.norm(clean, axis=1) + 1e-12)
    voiced = loud > loud.max(initial=-np.inf) - SILENT
    return _joined(clean[voiced]), _joined(noisy[voiced])


def _joined(frames: Signal) -> Signal:
    signal = np.zeros(max(0, len(frames) - 1) * HOP + FRAME)
    for index, frame in enumerate(frames):
        signal[index * HOP : index * HOP + FRAME] += frame
    return signal


def bands(signal: Signal) -> Signal:
    """Returns the amplitude in each third octave (rows) of each frame (columns)."""
    power = np.abs(np.fft.rfft(_frames(signal), BINS, axis=1)) ** 2
    middle = LOWEST * 2 ** (np.arange(BANDS) / 3)
    edges = np.rint(np.outer((2 ** (-1 / 6), 2 ** (1 / 6)), middle) * BINS / RATE).astype(int)
    return np.sqrt(np.array([power[:, low:high].sum(axis=1) for low, high in edges.T]))


def _correlation(a: Signal, b: Signal) -> Signal:
    """Returns the correlation of each row of `a` with the same row of `b`."""
    a, b = a - a.mean(axis=1, keepdims=True), b - b.mean(axis=1, keepdims=True)
    size = np.linalg.norm(a, axis=1) * np.linalg.norm(b, axis=1)
    correlation: Signal = (a * b).sum(axis=1) / np.maximum(size, 1e-12)
    return correlation
