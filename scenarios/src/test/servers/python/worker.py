"""Moves messages from the list "todo" to the list "done" of the Redis at REDIS_HOST and REDIS_PORT.

A stop loses the message that it works on: that is in neither list, and no handler of a signal puts it back.
"""

import os
import time

from redis import Redis

lists = Redis(host=os.environ["REDIS_HOST"], port=int(os.environ.get("REDIS_PORT", "6379")))
while True:
    _, message = lists.blpop("todo")
    time.sleep(float(os.environ.get("WORK_SECONDS", "1")))
    lists.rpush("done", message)
