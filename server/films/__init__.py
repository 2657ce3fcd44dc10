"""One MP4 of a recording, made on demand: `script` says what, `render` how, `queue` when."""
