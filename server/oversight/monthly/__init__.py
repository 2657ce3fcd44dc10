"""A body's monthly figures, and the signed summary that goes to the body above."""
