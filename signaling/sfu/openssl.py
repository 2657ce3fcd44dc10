"""Gives the C code the functions of the OpenSSL that libsrtp has loaded."""

from functools import cache
from typing import Any

from signaling.dtls import openssl_function


@cache
def functions(ffi: Any, struct: str) -> Any:
    """Fills a struct of function pointers by its field names; None if one is not exported."""
    table = ffi.new(f"{struct} *")
    for name, field in ffi.typeof(struct).fields:
        address = openssl_function(name)
        if address is None:
            return None
        setattr(table, name, ffi.cast(field.type, address))
    return table
