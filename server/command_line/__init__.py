"""The arguments, help and subcommands of `chibo`. `server.cli` runs them."""
