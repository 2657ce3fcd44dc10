"""The release number. The wheel's metadata and `chibo --version` both read it from here."""

VERSION = "0.6.0"
