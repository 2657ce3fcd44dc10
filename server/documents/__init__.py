"""Minutes, reports and resolutions: rendering, issuing, digital signatures and search."""
