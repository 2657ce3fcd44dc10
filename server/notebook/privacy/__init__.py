"""What is kept about a person: the notice that says so, and the download of their own data."""
