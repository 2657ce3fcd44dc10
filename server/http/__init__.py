"""The HTTP edge: dispatch, authentication, authorisation, rate limits and error responses."""
