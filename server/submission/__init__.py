"""The way from a cell to its committee: enrolment, witnessing, delivery, returns."""
