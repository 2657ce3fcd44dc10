"""Writes the tests' speech model: the weights of `viet-asr`, as a transducer for sherpa-onnx.

The encoder does all the hearing and the decoder adds nothing. `make setup` runs it once:
`python -m tests.support.speech_model_writer LIBRARY FOLDER`.
"""

import mmap
import struct
import sys
from collections import namedtuple
from pathlib import Path

import numpy as np
import onnx
from onnx import compose, helper, numpy_helper, parser

VOCABULARY_SIZE = 4968  # that the model scores; its vocabulary lists four more
_Section = namedtuple("_Section", "name type flags address offset size link")
_SECTION = struct.Struct("<IIQQQQI")
_SYMBOL = struct.Struct("<IxxHQ8x")  # name, section, address
_DYNAMIC_SYMBOLS = 11

HEAD = '<ir_version: 8, opset_import: ["": 17]>'
# A window of 43 frames at a time. A piece that lasts two frames must come only once.
ENCODER = """
encoder (float[N,T,80] x, int64[N] x_lens) => (float[N,U,PIECES] out, int64[N] out_lens) {
  moved = MatMul(x, bands)
  louder = Add(moved, gain)
  frames = Concat<axis=1>(quiet, louder, quiet, quiet)
  length = Shape<start=1, end=2>(frames)
  usable = Sub(length, three)
  counted = Div(usable, step)
  windows = Squeeze(counted)
  a, c, all = Loop(windows, yes, attention, convolution) <body = window
    (int64 n, bool on, float[1,12,4,40,224] m_att_cache, float[1,12,448,30] m_cnn_cache) =>
    (bool still, float[1,12,4,40,224] m_r_att_cache, float[1,12,448,30] m_r_cnn_cache,
     float[1,10,PIECES] m_output) {
      still = Identity(on)
      first = Mul(n, step)
      last = Add(first, width)
      m_chunk = Slice(frames, first, last, one)
      passed = Mul(n, ten)
      m_offset = Add(passed, step)
  }>
  scores = Reshape(all, flat)
  best = ArgMax<axis=2>(scores)
  shifted = Pad(best, later)
  again = Equal(best, shifted)
  out = Where(again, blank, scores)
  out_lens = Shape<start=1, end=2>(out)
}"""
DECODER = """
decoder (int64[N,2] y) => (float[N,PIECES] out) {
  before = Cast<to=1>(y)
  out = MatMul(before, nothing)
}"""
JOINER = """
joiner (float[N,PIECES] heard, float[N,PIECES] expected) => (float[N,PIECES] out) {
  out = Add(heard, expected)
}"""


def write(library: Path, folder: Path) -> None:
    trained = onnx.load_from_string(read_exported_array(library, "vietasr_asr_model_onnx"))
    inner = compose.add_prefix_graph(trained.graph, "m_")
    encoder = _model(
        ENCODER,
        bands=_bands(),
        gain=np.float32(2 * np.log(32768)),  # sherpa-onnx counts samples from -1 to 1
        quiet=np.full((1, 40, 80), 6, np.float32),
        attention=np.zeros((1, 12, 4, 40, 224), np.float32),
        convolution=np.zeros((1, 12, 448, 30), np.float32),
        blank=100 * np.eye(1, VOCABULARY_SIZE, dtype=np.float32),
        yes=True,
        one=[1],
        three=[3],
        ten=[[10]],
        step=[40],
        width=[43],
        flat=[1, -1, VOCABULARY_SIZE],
        later=[0, 1, 0, 0, -1, 0],
    )
    (body,) = (node.attribute[0].g for node in encoder.graph.node if node.op_type == "Loop")
    body.node.extend(inner.node)
    body.initializer.extend(inner.initializer)
    decoder = _model(DECODER, nothing=np.zeros((2, VOCABULARY_SIZE), np.float32))
    helper.set_model_props(decoder, {"vocab_size": str(VOCABULARY_SIZE), "context_size": "2"})
    folder.mkdir(exist_ok=True)
    for model in (encoder, decoder, _model(JOINER)):
        onnx.save(model, folder / f"{model.graph.name}.onnx")
    tokens = (
        read_exported_array(library, "vietasr_asr_vocab").decode().splitlines()[:VOCABULARY_SIZE]
    )
    (folder / "tokens.txt").write_text("".join(f"{token}\n" for token in tokens), "utf-8")
    (folder / "bpe.vocab").write_text(
        "".join(f"{token.split()[0]}\t-1\n" for token in tokens), "utf-8"
    )


def _model(text: str, **constants: object) -> onnx.ModelProto:
    model = parser.parse_model(HEAD + text.replace("PIECES", str(VOCABULARY_SIZE)))
    for name, value in constants.items():
        model.graph.initializer.append(numpy_helper.from_array(np.asarray(value), name))
    return model


def _bands() -> np.ndarray:
    """Returns the matrix that maps sherpa-onnx's mel bands (up to 7,600 Hz) to the model's."""
    source, target = (
        np.linspace(np.log1p(20 / 700), np.log1p(top / 700), 82)[1:-1] for top in (7600, 8000)
    )
    return np.array([np.interp(target, source, row) for row in np.eye(80)], np.float32)


def read_exported_array(library: Path, name: str) -> bytes:
    """Reads an exported byte array from a 64-bit ELF library without running its code.

    Its length is in the symbol `NAME_size`. Raises OSError, LookupError or struct.error.
    """
    with library.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        start = _symbol_offset(data, name)
        (size,) = struct.unpack_from("<Q", data, _symbol_offset(data, f"{name}_size"))
        file.seek(start)
        return file.read(size)


def _symbol_offset(data: mmap.mmap, name: str) -> int:
    first, stride, count = struct.unpack_from("<Q10xHH", data, 40)
    sections = [_Section(*_SECTION.unpack_from(data, first + n * stride)) for n in range(count)]
    symbol_name = name.encode() + b"\0"
    for table in (section for section in sections if section.type == _DYNAMIC_SYMBOLS):
        symbols = data[table.offset : table.offset + table.size]
        for name_offset, index, address in _SYMBOL.iter_unpack(symbols):
            at = sections[table.link].offset + name_offset
            if data[at : at + len(symbol_name)] == symbol_name:
                return int(sections[index].offset + address - sections[index].address)
    raise LookupError(name)


if __name__ == "__main__":
    write(Path(sys.argv[1]), Path(sys.argv[2]))
