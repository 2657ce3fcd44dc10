"""Search over what sessions wrote down, within what the reader may see."""
