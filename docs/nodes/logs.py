#!/usr/bin/env python3
"""Logs on several nodes, as in 5c-owners: each key has one owner, and the others pass on what is not theirs."""
import functools
import itertools
import json
import sys
import zlib

LONGEST_POLL = 10_000  # messages of one owner: whoever wants more asks again, and others have their turn

node_id, nodes = None, []
logs, committed = {}, {}
numbers = itertools.count(1)
waiting = {}  # what is done with the answer to a request of ours, by its msg_id


def send(dest, body):
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def reply(message, body):
    send(message["src"], {**body, "in_reply_to": message["body"]["msg_id"]})


def ask(dest, body, then):
    number = next(numbers)
    waiting[number] = then
    send(dest, {**body, "msg_id": number})


@functools.cache
def owner(key):
    return nodes[zlib.crc32(key.encode()) % len(nodes)]


def of_all_owners(message):
    """Answers with all that the owners of the keys in a request say to their part of it."""
    body = message["body"]
    field = "keys" if "keys" in body else "offsets"
    keys = {dest: [key for key in body[field] if owner(key) == dest] for dest in set(map(owner, body[field]))}
    answer = {"type": body["type"] + "_ok", **own(body["type"], {})}
    missing = set(keys)

    def collect(dest, part):
        missing.remove(dest)
        for name in answer.keys() & {"msgs", "offsets"}:
            answer[name].update(part[name])
        if not missing:
            reply(message, answer)

    if not missing:
        reply(message, answer)
    for dest, theirs in keys.items():
        part = theirs if field == "keys" else {key: body[field][key] for key in theirs}
        if dest == node_id:
            collect(dest, own(body["type"], part))
        else:
            ask(dest, {"type": body["type"], field: part}, lambda said, dest=dest: collect(dest, said))


def own(kind, part):
    if kind == "poll":
        msgs, room = {}, LONGEST_POLL
        for key, offset in part.items():
            entries = logs.get(key, [])[offset:offset + room]
            if entries:
                msgs[key] = [[offset + i, msg] for i, msg in enumerate(entries)]
                room -= len(entries)
        return {"msgs": msgs}
    if kind == "list_committed_offsets":
        return {"offsets": {key: committed[key] for key in part if key in committed}}
    for key, offset in part.items():
        committed[key] = max(offset, committed.get(key, 0))
    return {}


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if "in_reply_to" in body:
        waiting.pop(body["in_reply_to"])(body)
    elif body["type"] == "init":
        node_id, nodes = body["node_id"], body["node_ids"]
        reply(message, {"type": "init_ok"})
    elif body["type"] != "send":
        of_all_owners(message)
    elif owner(body["key"]) == node_id:
        log = logs.setdefault(body["key"], [])
        log.append(body["msg"])
        reply(message, {"type": "send_ok", "offset": len(log) - 1})
    else:
        request = {"type": "send", "key": body["key"], "msg": body["msg"]}
        ask(owner(body["key"]), request, lambda said, message=message: reply(message, said))
