#!/usr/bin/env python3
"""Stage 2 in Python. An ID joins the node name, a random number chosen at start-up, and a counter."""
import json
import secrets
import sys

node_id = None
incarnation = secrets.token_hex(8)
count = 0

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        node_id = body["node_id"]
        reply = {"type": "init_ok"}
    elif body["type"] == "generate":
        count += 1
        reply = {"type": "generate_ok", "id": f"{node_id}-{incarnation}-{count}"}
    else:
        reply = {"type": "error", "code": 10, "text": "no handler for " + body["type"]}
    reply["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": node_id, "dest": message["src"], "body": reply}), flush=True)
