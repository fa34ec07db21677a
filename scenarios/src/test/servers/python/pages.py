"""Renders pages, and keeps each in /tmp for a few seconds' use."""

import os
import tempfile
import time
from pathlib import Path

FOLDER = Path(tempfile.gettempdir(), "pages")


def front():
    page = FOLDER / f"front-{int(time.time() / 5)}.html"
    if not page.exists():
        FOLDER.mkdir(exist_ok=True)
        with tempfile.NamedTemporaryFile("w", dir=FOLDER, delete=False) as draft:
            draft.write(f"Offers of {time.ctime()}")
        os.replace(draft.name, page)
    return page.read_text()
