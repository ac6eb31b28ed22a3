#!/usr/bin/env -S python3 -B
"""Broadcast. Wrong: a node rejects the copies that its peers send."""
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
        node.request(peer, {"type": "copy", "value": value}, lambda _: None)
    node.reply(request)


@node.on("copy")
def copy(request):
    node.reject(request, 10, "not supported")


@node.on("read")
def read(request):
    node.reply(request, messages=sorted(seen))


node.serve()
