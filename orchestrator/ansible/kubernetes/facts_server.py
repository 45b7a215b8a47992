"""A fork server: it imports the query code once, which is slow, and forks for each query.

Usage: `facts_server.py FOLDER MODULE [LIBRARY ...]`. Standard input is a socket, over which the
server receives one connection per query. The server exits when that socket is closed. It stores no
data of any cluster.
"""

import gc
import json
import os
import signal
import socket
import sys
from contextlib import suppress
from importlib import import_module
from multiprocessing.connection import Connection

EXIT_SECONDS = 10
STDIN = 0


def main() -> None:
    folder, module, *libraries = sys.argv[1:]
    sys.path.append(folder)
    for name in (module, *libraries):
        with suppress(Exception):  # a query that needs it reports the error
            import_module(name)
    gc.freeze()  # so that the children share these objects and do not copy them
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # the kernel then reaps the children
    with socket.socket(fileno=os.dup(STDIN)) as requests:
        os.dup2(os.open(os.devnull, os.O_RDONLY), STDIN)
        while True:
            _, descriptors, _, _ = socket.recv_fds(requests, bufsize=1, maxfds=1)
            if not descriptors:  # the socket was closed
                return
            with Connection(descriptors[0]) as caller:
                if os.fork() == 0:
                    requests.close()
                    _answer_query(caller, module)
                    return


def _answer_query(caller: Connection, module: str) -> None:
    """In the forked child: send its pid, receive one query, and send the answer as JSON."""
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    os.setsid()
    caller.send(os.getpid())
    environment, parameters = caller.recv()
    os.environ.clear()
    os.environ.update(environment)
    try:
        query = json.loads(parameters)
        answer = json.dumps(import_module(query.get("module", module)).answer(query))
    except Exception as error:  # noqa: BLE001 - the caller reports it
        answer = json.dumps({"error": f"{type(error).__name__}: {error}"})
    caller.send(answer)
    signal.alarm(EXIT_SECONDS)  # librados may also hang when Python ends


if __name__ == "__main__":
    main()
