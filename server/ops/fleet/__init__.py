"""Many installations: their health as the committee sees it, and pairing by command line."""
