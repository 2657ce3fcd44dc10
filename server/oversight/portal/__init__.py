"""Handlers of the officer's dashboard of cells and the page of each reported session."""
