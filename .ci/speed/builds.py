"""Runs the two builds that are compared, and reads what their processes have used."""

from __future__ import annotations

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parents[2]
PATIENCE_SECONDS = 900


class Figure(NamedTuple):
    """What one build has measured for one row in one round."""

    row: str
    side: str
    value: float


class Plan(NamedTuple):
    """`size` is the number of events in a long journal, and of accounts in a large genesis."""

    rounds: int
    size: int


class Usage(NamedTuple):
    cpu_seconds: float
    peak_mib: float


def say(line: str) -> None:
    print(time.strftime("%H:%M:%S"), line, file=sys.stderr, flush=True)


def signal_group(process: subprocess.Popen[str], number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, number)


def parse_report(out: str) -> Any:
    """The JVM may print warnings around the report."""
    return json.JSONDecoder().raw_decode(out, ("\n" + out).index("\n{"))[0]


@dataclass(frozen=True)
class Build:
    """A checkout, and the folder in which its commands run. `side` is old or new."""

    side: str
    checkout: Path
    folder: Path

    def words(self, command: str) -> list[str]:
        return [str(self.checkout / "adn"), *command.split()]

    def run(self, command: str) -> Any:
        return parse_report(subprocess.check_output(self.words(command + " -o json"), cwd=self.folder, text=True))

    def time(self, command: str) -> Usage:
        process = subprocess.Popen(self.words(command), cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, used = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode:
            raise subprocess.CalledProcessError(process.returncode, process.args)
        return Usage(used.ru_utime + used.ru_stime, used.ru_maxrss / 1024)

    @contextlib.contextmanager
    def started(self, command: str, **options: Any) -> Iterator[subprocess.Popen[str]]:
        """Afterwards ends the command, and any nodes that it has left behind."""
        with subprocess.Popen(self.words(command), cwd=self.folder, stdin=subprocess.DEVNULL, start_new_session=True, text=True, **options) as process:
            try:
                yield process
            finally:
                signal_group(process, signal.SIGCONT)
                process.terminate()
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(120)
                signal_group(process, signal.SIGKILL)

    @contextlib.contextmanager
    def node(self, home: str) -> Iterator[Node]:
        port = read_port(self.folder / home, "rest")
        with (self.folder / f"{home}.log").open("w") as log, self.started(f"start --home {home}", stdout=log, stderr=log) as process:
            yield Node(process, f"http://127.0.0.1:{port}")


def read_port(home: Path, name: str) -> int:
    return int(re.findall(rf'^adn\.{name}\.port = "?(\d+)', (home / "config/adn.conf").read_text(), re.MULTILINE)[-1])


def in_turn(builds: list[Build], plan: Plan) -> Iterator[Build]:
    """A machine's speed drifts within minutes, so the builds alternate, and each goes first in every other round."""
    for number in range(plan.rounds):
        yield from builds[:: -1 if number % 2 else 1]


class Node(NamedTuple):
    process: subprocess.Popen[str]
    url: str

    def get(self, path: str) -> Any:
        """Returns an empty object while the node does not answer."""
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with contextlib.suppress(OSError), direct.open(self.url + path, timeout=30) as answer:
            return json.load(answer)
        return {}

    def height(self, chain: str = "alpha") -> int:
        return int(self.get(f"/devnet/{chain}/height/latest").get("height", 0))

    def wait_until(self, holds: Callable[[], object], poll_seconds: float = 0.1) -> float:
        """Returns the time at which it held."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not holds():
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise OSError(f"the node at {self.url} has stopped or stalled")
            time.sleep(poll_seconds)
        return time.monotonic()

    def cpu_seconds(self) -> float:
        user, system = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")

    def written_bytes(self) -> int:
        return int(re.findall(r"wchar: (\d+)", Path(f"/proc/{self.process.pid}/io").read_text())[0])
