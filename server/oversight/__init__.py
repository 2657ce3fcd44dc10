"""What officers of the upper committee do: board, verdicts, figures, dispatches and exports."""
