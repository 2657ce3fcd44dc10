"""Confines this process, then runs a decoder in it. Started by `runner`; `servers` uses it too.

Landlock limits the files that the program can open, and a seccomp filter its system calls.
Neither needs a namespace or a privilege, and neither can be lifted. The filter does not rely on
Landlock for the network, signals or truncation, which older kernels do not cover.
"""

import ctypes
import errno
import importlib
import json
import os
import resource
import signal
import socket
import sys
from contextlib import suppress
from pathlib import Path
from types import ModuleType
from typing import TypedDict

REPORT = "confinement:"  # begins the line on standard error that says what could not be enforced
_ALLOWED = """
    read readv pread64 preadv write writev pwrite64 pwritev lseek close close_range sendfile
    copy_file_range dup dup2 dup3 pipe pipe2 eventfd2 flock fsync fdatasync ftruncate fadvise64
    stat lstat fstat newfstatat statx statfs fstatfs access faccessat faccessat2 readlink
    readlinkat getdents getdents64 getcwd chdir fchdir umask mkdir mkdirat rmdir unlink unlinkat
    rename renameat renameat2 poll ppoll select pselect6 epoll_create1 epoll_ctl epoll_wait
    epoll_pwait brk mmap munmap mremap mprotect madvise futex set_robust_list set_tid_address rseq
    membarrier arch_prctl rt_sigaction rt_sigprocmask rt_sigreturn sigaltstack restart_syscall
    nanosleep clock_nanosleep clock_gettime clock_getres gettimeofday time times sched_yield
    sched_getaffinity getcpu getpid getppid gettid getuid geteuid getgid getegid getrlimit
    getrusage getrandom uname sysinfo recvfrom execve exit exit_group
"""
# System calls that only fake success. LibreOffice does not start unless it can listen for a second
# instance of itself, and does not save a file unless it can set its permissions.
_IGNORED = "bind listen chmod fchmod fchmodat utime utimes utimensat"
_NETWORK = """
    bind connect shutdown sendto sendmsg sendmmsg recvmsg getsockname getpeername getsockopt
    setsockopt
"""
# A server also accepts connections and has workers.
_SERVER = """
    listen accept accept4 recvmmsg epoll_create epoll_pwait2 fork wait4 waitid kill tgkill setsid
    setpgid getsid getpgid getpgrp getpriority setrlimit pause alarm rt_sigsuspend rt_sigtimedwait
    setitimer
"""
_CLONE_THREAD = 0x10000
_CLONE_NAMESPACES = 0x7E020000
_FIOCLEX = 0x5451
_FIONCLEX = 0x5450
_FIONBIO = 0x5421
_FIONREAD = 0x541B
_SOCKET_TYPE = 0xF  # without its flags
_F_SETLKW = 7  # later commands of fcntl can direct signals to other processes
_F_DUPFD_CLOEXEC = 1030
_PR_SET_PDEATHSIG = 1
_PR_SET_NAME = 15
_SIZE_PREFIX = 4  # bytes before the request that give its length
_STACK = 8 * 1024 * 1024  # bytes of address space that each thread reserves


class Rights(TypedDict):
    readable: dict[str, bool]  # by path; False: may only be listed
    writes: bool  # whether the working directory is writable
    network: bool
    server: bool


class Request(Rights):
    command: list[str]
    packages: dict[str, str]
    libraries: list[str]
    isolation: str
    background: bool
    memory: int
    seconds: int
    file_size: int
    open_files: int


def main(parent: int) -> None:
    _follow_parent(parent)
    request_size = int.from_bytes(_read_stdin(_SIZE_PREFIX), "big")
    request: Request = json.loads(_read_stdin(request_size))
    _find_code(request)
    from server.base.confined.machine_errors import machine_error

    if request["background"]:
        from server.base.priority import lower_priority

        lower_priority()
    _set_limits(request)
    fault = "" if request["isolation"] == "none" else confine(request)
    os.write(2, f"{REPORT}{' '.join(fault.split())}\n".encode(errors="replace"))
    if fault and request["isolation"] == "required":
        sys.exit(1)
    sys.argv = request["command"]
    has_started = False
    try:
        if os.path.isabs(sys.argv[0]):
            os.execv(sys.argv[0], sys.argv)
        decoder = importlib.import_module(sys.argv[0])
        has_started = True  # no input has been read until here
        decoder.main()
    except Exception as error:
        cause = machine_error(error) if has_started else error
        if cause is None:
            raise
        os.write(2, f"\n{type(cause).__name__}: {' '.join(str(cause).split())}\n".encode())
        os._exit(os.EX_UNAVAILABLE)
    sys.stdout.flush()
    os._exit(0)  # unloading the libraries can take longer than the work


def _read_stdin(size: int) -> bytes:
    """Reads `size` bytes from stdin unbuffered, leaving the rest for the decoder."""
    data = b""
    while len(data) < size and (chunk := os.read(0, size - len(data))):
        data += chunk
    return data


def _find_code(request: Request) -> None:
    """Makes libraries and our packages importable without listing the packages' parent folder."""
    sys.path += [folder for folder in request["libraries"] if folder not in sys.path]
    for name, folder in request["packages"].items():
        sys.modules.setdefault(name, ModuleType(name)).__path__ = [folder]


def _follow_parent(parent: int) -> None:
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)
    if os.getppid() != parent:
        raise ProcessLookupError("the server has ended")
    with suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000")  # ended first when memory runs out


def confine(request: Rights) -> str:
    """Applies Landlock and seccomp where possible; returns the first failure, or ""."""
    fault = ""
    libraries = ("pyseccomp", "ifaddr") if request["network"] else ("pyseccomp",)
    for library in libraries:
        with suppress(Exception):
            importlib.import_module(library)  # it runs ldconfig, which Landlock would forbid
    for restrict in (_restrict_files, _restrict_calls):
        try:
            restrict(request)
        except Exception as error:
            fault = fault or f"{type(error).__name__}: {error}"
            if request["server"]:
                break  # the filter alone would protect no secret
    return fault


def _restrict_files(request: Rights) -> None:
    from landlock import FSAccess, Ruleset

    ctypes.set_errno(0)  # the library takes any earlier error for its own
    files = Ruleset()
    for path, may_read_files in request["readable"].items():
        rules = FSAccess.READ_DIR if os.path.isdir(path) else FSAccess(0)
        rules |= FSAccess.READ_FILE | FSAccess.EXECUTE if may_read_files else 0
        if rules and os.path.exists(path):
            with suppress(FileNotFoundError):  # removed meanwhile
                files.allow(path, rules=rules)
    files.allow("/dev/null", rules=FSAccess.READ_FILE | FSAccess.WRITE_FILE)
    if request["server"]:  # Kamailio maps its shared memory from it
        files.allow("/dev/zero", rules=FSAccess.READ_FILE | FSAccess.WRITE_FILE)
    if request["writes"]:
        special_files = FSAccess.MAKE_SYM | FSAccess.MAKE_FIFO | FSAccess.MAKE_SOCK
        devices = FSAccess.MAKE_CHAR | FSAccess.MAKE_BLOCK
        files.allow(".", rules=FSAccess.all() & ~(FSAccess.EXECUTE | special_files | devices))
    files.apply()


def _restrict_calls(request: Rights) -> None:
    import pyseccomp  # here, because it fails on a system without libseccomp

    calls = pyseccomp.SyscallFilter(pyseccomp.ERRNO(errno.EPERM))

    def allow(name: str, *conditions: tuple[int, ...]) -> None:
        """Allows a call if all conditions hold: (argument index, comparison, its operands)."""
        calls.add_rule(pyseccomp.ALLOW, name, *(pyseccomp.Arg(*test) for test in conditions))

    equal = pyseccomp.EQ
    masked = pyseccomp.MASKED_EQ
    allowed_calls = (_ALLOWED + _NETWORK if request["network"] else _ALLOWED).split()
    if request["server"]:
        allowed_calls += _SERVER.split()
        allow("clone", (0, masked, _CLONE_NAMESPACES | _CLONE_THREAD, 0))
        allow("prctl", (0, equal, _PR_SET_PDEATHSIG))
        allow("prlimit64", (0, equal, 0))
        allow("socket", (0, equal, socket.AF_NETLINK), (2, equal, socket.NETLINK_ROUTE))
        packets = (1, masked, _SOCKET_TYPE, socket.SOCK_SEQPACKET)
        allow("socketpair", (0, equal, socket.AF_UNIX), packets)
        # Kamailio does not start without a local socket that it never uses. It gets descriptor 0.
        local_socket = (
            pyseccomp.Arg(0, equal, socket.AF_UNIX),
            pyseccomp.Arg(1, equal, socket.SOCK_DGRAM),
        )
        calls.add_rule(pyseccomp.ERRNO(0), "socket", *local_socket)
    for name in allowed_calls:
        allow(name)  # without a condition, the kernel does not run the filter for it
    for name in set(_IGNORED.split()).difference(allowed_calls):
        calls.add_rule(pyseccomp.ERRNO(0), name)
    # Before Linux 6.2, Landlock lets a file that is opened for reading be truncated.
    for name, flags in (("open", 1), ("openat", 2)):
        allow(name, (flags, masked, os.O_TRUNC, 0))
        allow(name, (flags, masked, os.O_ACCMODE, os.O_WRONLY))
        allow(name, (flags, masked, os.O_ACCMODE, os.O_RDWR))
    # A decoder has threads, but no further process that could outlive it or escape its limits.
    allow("clone", (0, masked, _CLONE_THREAD, _CLONE_THREAD))
    calls.add_rule(pyseccomp.ERRNO(errno.ENOSYS), "clone3")  # the C library then uses clone
    # No process may both open a Unix socket and connect: local services trust their peer's user.
    families = (socket.AF_INET, socket.AF_INET6) if request["network"] else (socket.AF_UNIX,)
    for family in families:
        for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):  # a raw one reads others' traffic
            allow("socket", (0, equal, family), (1, masked, _SOCKET_TYPE, kind))
    # asyncio wakes itself through a pair of sockets. Nothing can be sent to an address.
    allow("socketpair", (0, equal, socket.AF_UNIX), (1, masked, _SOCKET_TYPE, socket.SOCK_STREAM))
    allow("sendto", (4, equal, 0))
    for name in ("kill", "tgkill"):
        allow(name, (0, equal, os.getpid()))
    allow("prlimit64", (0, equal, 0), (2, equal, 0))  # reading its own limits
    allow("prctl", (0, equal, _PR_SET_NAME))
    for command in (*range(_F_SETLKW + 1), _F_DUPFD_CLOEXEC):
        allow("fcntl", (1, equal, command))
    for command in (_FIOCLEX, _FIONCLEX, _FIONBIO, _FIONREAD):
        allow("ioctl", (1, equal, command))
    calls.load()


def _set_limits(request: Request) -> None:
    for limit, requested_value in (
        (resource.RLIMIT_AS, request["memory"]),
        (resource.RLIMIT_CPU, request["seconds"]),
        (resource.RLIMIT_FSIZE, request["file_size"]),
        (resource.RLIMIT_NOFILE, request["open_files"]),
        (resource.RLIMIT_STACK, _STACK),
        (resource.RLIMIT_CORE, 0),
    ):
        _, ceiling = resource.getrlimit(limit)
        value = (
            requested_value if ceiling == resource.RLIM_INFINITY else min(requested_value, ceiling)
        )
        resource.setrlimit(limit, (value, value))
    # The C library of this process has already read the inherited stack limit.
    libc = ctypes.CDLL(None)
    attributes = (ctypes.c_long * 16)()
    libc.pthread_attr_init(attributes)
    libc.pthread_attr_setstacksize(attributes, ctypes.c_size_t(_STACK))
    libc.pthread_setattr_default_np(attributes)


if __name__ == "__main__":
    main(int(sys.argv[1]))
