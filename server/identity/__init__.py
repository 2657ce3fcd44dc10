"""Who somebody is: passwords, second factors, sign-ins and their recovery."""
