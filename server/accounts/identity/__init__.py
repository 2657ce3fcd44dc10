"""Authentication: passwords, second factors, sign-ins and account recovery."""
