"""A relying party of OpenID Connect. Only `flow` is quick to import."""
