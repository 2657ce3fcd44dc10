"""A session's export for `chibo verify`, at the cell and at the committee."""
