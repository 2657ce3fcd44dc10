"""Benchmark of one member whose pages, sockets and media all pass a thin line."""
