"""Figures and anomalies across sessions, on screen and as spreadsheets."""
