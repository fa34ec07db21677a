import os
import time

bind = "0.0.0.0:8000"
workers = 2
threads = 4


def on_starting(server):
    """Waits WARM_UP seconds before the port is open, like an application that loads a model."""
    time.sleep(float(os.environ.get("WARM_UP", "0")))
