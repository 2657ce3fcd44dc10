"""The secretary's checklist: the month's tasks, and alerts that need attention."""
