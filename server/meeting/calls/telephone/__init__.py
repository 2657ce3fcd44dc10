"""Members who attend by telephone: their codes, the keypad menu and the call's socket."""
