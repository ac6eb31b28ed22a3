#!/usr/bin/env -S python3 -B
"""Counter in seq-kv. Wrong: a read trusts seq-kv, which may return an old value."""
from node import Node

node = Node()


def read_total(callback):
    node.request("seq-kv", {"type": "read", "key": "total"}, lambda reply: callback(reply.get("value", 0)))


@node.on("add")
def add(request):
    def update(total):
        cas = {"type": "cas", "key": "total", "from": total, "to": total + request["body"]["delta"]}
        node.request("seq-kv", {**cas, "create_if_not_exists": True}, finish)

    def finish(reply):
        if reply["type"] == "cas_ok":
            node.reply(request)
        else:
            read_total(update)

    read_total(update)


@node.on("read")
def read(request):
    read_total(lambda total: node.reply(request, value=total))


node.serve()
