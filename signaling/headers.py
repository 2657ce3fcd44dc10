"""The security headers of the engine's HTTP responses, none of which is a page."""

SECURITY_HEADERS = (
    ("X-Content-Type-Options", "nosniff"),
    # Also without TLS, which a proxy may add. Browsers ignore it over plain HTTP.
    ("Strict-Transport-Security", "max-age=31536000"),
    ("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'"),
)
