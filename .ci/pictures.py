#!/usr/bin/python3
"""Take the pictures of the first pages again: the console after the demo upgrade, and the report of a chaos run.

Options go to `adn testnet run`. This needs Debian's chromium and pngquant. Look at the pictures before you commit them.
"""

import base64
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[1]
WIDTH = 1200
PATIENCE_SECONDS = 30

# Each expression gives the height of its picture, once the page has drawn what the picture is about.
TIMELINE = "document.querySelector('.timeline-diagram')?.getBoundingClientRect().bottom + 26"
# The line that replays the run goes, because it has the paths of this machine.
REPORT = """document.querySelector('.replay')?.remove();
    [...document.querySelectorAll('text')].find((each) => each.textContent === 'Rounds')?.getBoundingClientRect().top"""


def take_picture(url: str, find_height: str, scratch: str) -> bytes:
    """Returns the top of a page as a PNG. Chromium's own --screenshot would not wait for the console's scripts."""
    chromium = [os.environ.get("TEST_CHROMIUM", "chromium"), "--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars",
                "--disable-background-networking", f"--user-data-dir={scratch}/profile", "--remote-debugging-pipe"]
    # Chromium reads the DevTools protocol from descriptor 3, and answers on 4.
    with subprocess.Popen(["sh", "-c", 'exec "$@" 3<&0 4>&1 >/dev/null 2>&1', "sh", *chromium],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as browser:
        session: dict[str, str] = {}

        def call(method: str, **params: object) -> Any:
            assert browser.stdin and browser.stdout
            browser.stdin.write(json.dumps({"id": 1, "method": method, "params": params} | session).encode() + b"\0")
            browser.stdin.flush()
            message = bytearray()
            while byte := browser.stdout.read(1):
                if byte != b"\0":
                    message += byte
                elif "id" in (reply := json.loads(message)):
                    return reply.get("result", {})
                else:
                    message.clear()
            sys.exit("Chromium has exited. Check that it is installed.")

        session |= call("Target.attachToTarget", flatten=True, **call("Target.createTarget", url="about:blank"))
        call("Emulation.setDeviceMetricsOverride", width=WIDTH, height=WIDTH, deviceScaleFactor=1, mobile=False)
        call("Page.navigate", url=url)
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not (height := call("Runtime.evaluate", expression=find_height).get("result", {}).get("value")):
            if time.monotonic() > deadline:
                sys.exit(f"{url} does not show what the picture needs: {find_height}")
            time.sleep(0.2)
        picture = call("Page.captureScreenshot", clip={"x": 0, "y": 0, "width": WIDTH, "height": int(height), "scale": 1})
    return subprocess.check_output(["pngquant", "--strip", "--nofs", "-"], input=base64.b64decode(picture["data"]))


def run_adn(*arguments: str) -> None:
    subprocess.run([CHECKOUT / "adn", *arguments], check=True)


def main() -> None:
    with tempfile.TemporaryDirectory() as scratch:
        run_adn("chaos", "run", "one-equivocator", "--out", f"{scratch}/chaos")
        report = take_picture(f"file://{scratch}/chaos/report.html", REPORT, scratch)
        try:
            run_adn("testnet", "run", "--keep", "--dir", f"{scratch}/testnet", *sys.argv[1:])
            console = json.loads(Path(scratch, "testnet/latest/summary.json").read_bytes())["nodes"][0]["rest"]
            timeline = take_picture(f"{console}/#/timeline", TIMELINE, scratch)
        finally:
            run_adn("testnet", "stop", "--dir", f"{scratch}/testnet")
    # These come last, because a change in docs/ makes the launcher build again.
    (CHECKOUT / "docs/images/chaos-report.png").write_bytes(report)
    (CHECKOUT / "docs/images/console-timeline.png").write_bytes(timeline)


if __name__ == "__main__":
    main()
