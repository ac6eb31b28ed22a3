#!/usr/bin/env -S python3 -B
"""Registers. Wrong: every read returns 99. Only a write uses the store, and a read waits for the next write."""
from node import Node

node = Node()
reads_before_write = []


@node.on("read")
def read(request):
    reads_before_write.append(request)


@node.on("write")
def write(request):
    reads = list(reads_before_write)
    reads_before_write.clear()

    def finish(_):
        for waiting in reads:
            node.reply(waiting, value=99)
        node.reply(request)

    node.request("lin-kv", {"type": "read", "key": "settings"}, finish)


@node.on("cas")
def cas(request):
    node.reject(request, 11, "not now")


node.serve()
