"""A WSGI application that works for 5 ms and then waits for a downstream service."""
import os
import socket
import time

DOWNSTREAM = (os.environ["DOWNSTREAM_HOST"], int(os.environ["DOWNSTREAM_PORT"]))


def app(environ, start_response):
    time.sleep(0.005)
    with socket.create_connection(DOWNSTREAM, timeout=30) as connection:
        connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
        while connection.recv(4096):
            pass
    start_response("200 OK", [("Content-Length", "2")])
    return [b"ok"]
