"""The administration of the tree of bodies: bodies, the places of cells, and staff."""
