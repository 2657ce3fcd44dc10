"""SIP signalling: Kamailio faces the network, and sippy holds the dialogs behind it."""
