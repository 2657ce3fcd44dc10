"""How recordings are kept: their keys, where they lie, for how long, and their destruction."""
