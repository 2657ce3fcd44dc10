"""What the upper committee sends down to a cell and what the cell replies, each signed."""
