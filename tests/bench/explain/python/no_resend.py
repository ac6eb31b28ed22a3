#!/usr/bin/env -S python3 -B
"""Broadcast. Wrong: it sends each value to each peer once, so a partition loses values for good."""
from node import Node

node = Node()
seen = set()


@node.on("topology")
def topology(request):
    node.reply(request)


@node.on("broadcast")
def broadcast(request):
    value = request["body"]["message"]
    seen.add(value)
    for peer in node.peers:
        # The count is in the same range as the values. An explanation must not take one for the other.
        node.send(peer, {"type": "gossip", "value": value, "count": len(seen)})
    node.reply(request)


@node.on("gossip")
def gossip(message):
    seen.add(message["body"]["value"])


@node.on("read")
def read(request):
    node.reply(request, messages=sorted(seen))


node.serve()
