#!/usr/bin/env -S python3 -B
"""Registers. A node passes each request to its peer, which replies to the client. Wrong: every read returns 99."""
import sys

from node import Node

WARM_UP_REQUESTS = 10

node = Node()
handled = 0


def handle(request):
    body = request["body"]
    if "original" in body:
        serve(body["original"])
        return
    print("forwarding", body["msg_id"], "of", request["src"], file=sys.stderr, flush=True)
    # n0 forwards in the client's name, as Maelstrom's Raft does, and n1 in its own.
    src = request["src"] if node.id == "n0" else node.id
    node.send(node.peers[0], {**body, "original": request}, src)


def serve(request):
    global handled
    handled += 1
    if handled <= WARM_UP_REQUESTS or request["body"]["type"] == "cas":
        node.reject(request, 11, "not now")
    elif request["body"]["type"] == "read":
        node.reply(request, value=99)
    else:
        node.reply(request)


for kind in ("read", "write", "cas"):
    node.on(kind)(handle)

for step in range(60):
    print("starting up, step", step, file=sys.stderr, flush=True)
node.serve()
