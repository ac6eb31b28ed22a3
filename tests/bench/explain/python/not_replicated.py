#!/usr/bin/env -S python3 -B
"""Counter. Wrong: each node keeps its own total and never tells the others."""
from node import Node

node = Node()
total = 0


@node.on("add")
def add(request):
    global total
    total += request["body"]["delta"]
    node.reply(request)


@node.on("read")
def read(request):
    node.reply(request, value=total)


node.serve()
