"""Where segments and files derived from them are stored."""
