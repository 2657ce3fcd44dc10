"""An attachment's limits, apart from the decoders so that the application need not load those."""

MAX_PAGES = 200
MAX_PHOTOS = 30  # files of one attachment
MAX_PDF = 50 * 1024 * 1024  # bytes, of all files of an attachment
MAX_PIXELS = 80_000_000  # of one picture as it is decoded
