#!/usr/bin/env -S python3 -B
"""Transactions. Wrong: a node applies writes in the order of arrival, so the two nodes swap their last values."""
from node import Node

RETRY_SECONDS = 0.5

node = Node()
registers = {}


@node.on("txn")
def txn(request):
    results = []
    for kind, key, value in request["body"]["txn"]:
        if kind == "w":
            registers[key] = value
        results.append([kind, key, registers.get(key)])
    node.reply(request, txn=results)
    node.send(node.peers[0], {"type": "heartbeat"})
    node.after(RETRY_SECONDS, lambda: deliver([op for op in results if op[0] == "w"]))


def deliver(writes):
    acknowledgements = []
    node.request(node.peers[0], {"type": "replicate", "writes": writes}, acknowledgements.append)

    def retry():
        if not acknowledgements:
            deliver(writes)

    node.after(RETRY_SECONDS, retry)


@node.on("heartbeat")
def heartbeat(_):
    pass


@node.on("replicate")
def replicate(request):
    for _, key, value in request["body"]["writes"]:
        registers[key] = value
    node.reply(request)


node.serve()
