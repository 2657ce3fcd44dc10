"""Libraries that pyHanko imports and the page has not.

Hashes and XML come from the standard library. All else can be imported, and raises Lacking when it
is used, so that what was not checked can neither pass nor be called forged.
"""

import hashlib
import sys
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import ModuleType, SimpleNamespace
from xml.etree import ElementTree

ABSENT = ("aiohttp", "certifi", "cryptography", "lxml", "tzlocal")
HASHES = ("md5", "sha1", "sha224", "sha256", "sha384", "sha512", "sha3_256", "sha3_384", "sha3_512")


class Lacking(BaseException):
    """No Exception, which pyHanko would take for a fault of the file."""


class Unusable(type):
    def __call__(cls, *_, **__):
        raise Lacking(cls.__name__)

    def __getattr__(cls, name):
        if name.startswith("_"):
            raise AttributeError(name)
        return Unusable(name, (), {})


class Absent(ModuleType):
    __getattr__ = Unusable.__getattr__


class Finder:
    def find_spec(self, name, *_):
        return ModuleSpec(name, self, is_package=True) if name.split(".")[0] in ABSENT else None

    def create_module(self, spec):
        return Absent(spec.name)

    def exec_module(self, module):
        pass


class InvalidSignature(Exception):
    pass


class Hash:
    def __init__(self, algorithm):
        made = hashlib.new(algorithm.name)
        self.update, self.finalize = made.update, made.digest


class WithoutEntities(ElementTree.TreeBuilder):
    def doctype(self, *_):
        raise Lacking("XML DOCTYPE")  # lxml leaves entities unresolved, and expat cannot


def install():
    sys.meta_path.append(Finder())
    import_module("cryptography.exceptions").InvalidSignature = InvalidSignature
    hashes = import_module("cryptography.hazmat.primitives.hashes")
    hashes.Hash = Hash
    for name in HASHES:
        setattr(hashes, name.upper(), lambda name=name: SimpleNamespace(name=name))
    etree = import_module("lxml.etree")
    etree.fromstring = ElementTree.fromstring
    etree.XMLParser = lambda **_: ElementTree.XMLParser(target=WithoutEntities(), encoding="utf-8")
