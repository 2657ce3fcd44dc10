"""The media of one call. `process` runs confined; the gateway itself uses only `negotiation`."""
