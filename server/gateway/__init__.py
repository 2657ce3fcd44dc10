"""`chibo gateway`: lets room systems and telephones join sessions over SIP."""
