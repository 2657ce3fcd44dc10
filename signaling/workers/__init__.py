"""Multi-process mode: a control process owns the public port, and workers carry the media."""
