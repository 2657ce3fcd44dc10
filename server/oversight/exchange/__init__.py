"""What passes between the levels of committees: petitions up, answers and papers down."""
