"""Adds small entries to the metadata log: each refused CreatePartitions is one. Arguments: PORT ENTRIES"""

import socket
import struct
import sys

TOPICS = 250

request = struct.pack(">hhihi", 37, 0, 1, -1, TOPICS)
request += b"".join(struct.pack(">h3sii", 3, b"%03d" % topic, 2, -1) for topic in range(TOPICS))
request += struct.pack(">i?", 60_000, False)
with socket.create_connection(("127.0.0.1", int(sys.argv[1])), 180) as connection:
    responses = connection.makefile("rb")
    for _ in range(int(sys.argv[2]) // TOPICS):
        connection.sendall(struct.pack(">i", len(request)) + request)
        responses.read(struct.unpack(">i", responses.read(4))[0])
