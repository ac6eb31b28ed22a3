"""What the wrong nodes in this directory share: reading messages, replying, and sending requests."""
import itertools
import json
import sys
import threading


class Node:
    def __init__(self):
        self.id = None
        self.peers = []
        self.lock = threading.Lock()
        self._handlers = {}
        self._callbacks = {}
        self._message_ids = itertools.count(1)

    def on(self, message_type):
        """Registers the decorated function as the handler of a message type."""
        return lambda handler: self._handlers.setdefault(message_type, handler)

    def send(self, dest, body, src=None):
        print(json.dumps({"src": src or self.id, "dest": dest, "body": body}), flush=True)

    def reply(self, request, **fields):
        body = request["body"]
        self.send(request["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})

    def reject(self, request, code, text):
        self.reply(request, type="error", code=code, text=text)

    def request(self, dest, body, callback):
        """Sends a request, and calls the callback with the body of the reply if one arrives."""
        message_id = next(self._message_ids)
        self._callbacks[message_id] = callback
        self.send(dest, {**body, "msg_id": message_id})

    def after(self, seconds, action):
        """Runs an action later, never at the same time as a handler."""
        def run():
            with self.lock:
                action()

        timer = threading.Timer(seconds, run)
        timer.daemon = True
        timer.start()

    def serve(self):
        for line in sys.stdin:
            with self.lock:
                self._dispatch(json.loads(line))

    def _dispatch(self, message):
        body = message["body"]
        if "in_reply_to" in body:
            self._callbacks.pop(body["in_reply_to"], lambda _: None)(body)
        elif body["type"] == "init":
            self.id = body["node_id"]
            self.peers = [other for other in body["node_ids"] if other != self.id]
            self.reply(message)
        else:
            self._handlers[body["type"]](message)
