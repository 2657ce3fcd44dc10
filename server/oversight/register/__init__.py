"""The committee's register of cells and permits, and checks of reported sessions against it."""
