"""Exchange between committees: petitions go up, answers and documents go down."""
