"""Opens the live page of the exchange's controller to browsers on this machine. Usage: page.py SOCKET;
`mini_exchange.py page` runs it on the edge. SOCKET is the number of a socket that listens outside.

It prints a link that works once, and passes connections on until it is interrupted.
"""

import asyncio
import socket
import subprocess
import sys

from layout import CONTROLLER_HTTP


async def copy(reader, writer):
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    except OSError:
        pass  # either end may leave
    finally:
        writer.close()


async def connect(reader, writer):
    try:
        to_controller = await asyncio.open_connection(*CONTROLLER_HTTP)
    except OSError:
        writer.close()
        return
    await asyncio.gather(copy(reader, to_controller[1]), copy(to_controller[0], writer))


async def main():
    server = await asyncio.start_server(connect, sock=socket.socket(fileno=int(sys.argv[1])))
    link = await asyncio.to_thread(subprocess.run, ["chokepoint", "gameday", "page"], text=True, stdout=subprocess.PIPE,
                                   check=False)
    if link.returncode != 0:
        return link.returncode
    print(f"{link.stdout}Open this link in a browser on this machine. Ctrl-C closes the page.", flush=True)
    await server.serve_forever()


if __name__ == "__main__":
    try:
        sys.exit(asyncio.run(main()))
    except KeyboardInterrupt:
        pass
