"""The description of an installation that `chibo check --describe` prints for an assessor."""
