"""Enrolment of two installations with each other, and rotation of their keys."""
