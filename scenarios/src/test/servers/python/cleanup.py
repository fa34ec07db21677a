"""Deletes the pages that are older than KEEP_DAYS, and ends. Fails without that variable."""

import os
import time

from pages import FOLDER

oldest = time.time() - float(os.environ["KEEP_DAYS"]) * 24 * 60 * 60
old = [page for page in FOLDER.glob("*") if page.stat().st_mtime < oldest]
for page in old:
    page.unlink()
print(f"deleted {len(old)} pages")
