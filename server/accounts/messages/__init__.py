"""E-mail and SMS to people: the queue, the senders and the wording."""
