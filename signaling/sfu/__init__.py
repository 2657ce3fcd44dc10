"""The selective forwarding unit (SFU): receives each track once and forwards it undecoded."""
