#!/usr/bin/env -S python3 -B
"""Counter. Wrong: it resends an increment until a peer acknowledges it, and the peer adds every copy."""
from node import Node

RETRY_SECONDS = 1.0

node = Node()
total = 0


def deliver(peer, amount):
    acknowledgements = []
    node.request(peer, {"type": "increment", "amount": amount}, acknowledgements.append)

    def retry():
        if not acknowledgements:
            deliver(peer, amount)

    node.after(RETRY_SECONDS, retry)


@node.on("add")
def add(request):
    global total
    total += request["body"]["delta"]
    for peer in node.peers:
        deliver(peer, request["body"]["delta"])
    node.reply(request)


@node.on("increment")
def increment(request):
    global total
    total += request["body"]["amount"]
    node.reply(request)


@node.on("read")
def read(request):
    node.reply(request, value=total)


node.serve()
