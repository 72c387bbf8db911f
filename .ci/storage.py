#!/usr/bin/env python3
"""Compare what this checkout and the previous release write to the disk, keep there, and spend on a daily backup and a start.

docs/background/performance.md#the-store describes the method. Each build runs its own `adn bench store`.
Needs Linux, a JDK in JAVA_HOME, 2 GB in /dev/shm, and 5 GB for the results on a real disk.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any, Callable, NamedTuple

from performance import BASELINE, MAX_COST, ROOT, SIDES, Json, adn, await_report, baseline, children_seconds, find_jars, git
from performance import choose_exit_code, machine, number, recorded, say, started, table

BLOCKS_PER_DAY = 43_200
START_TIMEOUT_SECONDS = 300
ROUNDS = 3
# The benchmark has signed the aged blocks, and not the node, so a validator would refuse to start. Its stores are the same.
UNSIGNING = {"ADN_ROLE": "observer", "ADN_LEDGER_ACCOUNT_INDEX": "false"}

# The arguments of `adn bench store`. --short divides those that are numbers here.
COUNTED = {
    "node": ["--committee=4", "--transfers", 10_000],
    "transfers": ["--transfers", 1_000_000],
    "collector": ["--accounts", 1_000_000, "--transfers", 200_000],
    "idle": ["--committee=100", "--blocks", 10_000],
}
JOBS = [*COUNTED, "age", "times"]
SHORT_DIVISOR = 20


class Row(NamedTuple):
    """`value` gets one build's reports by job. A row without a `must` only explains the others."""

    label: str
    value: Callable[[Json], float]
    must: float | None = None


def written(job: str, entry: str = "even_entry", stretch: str = "then") -> Callable[[Json], float]:
    return lambda reports: reports[job][stretch]["written_bytes_per_tx"] + reports["node"][entry]["written_bytes_per_tx"]


ROWS = [
    Row("bytes written per transfer, in the second million", written("transfers"), MAX_COST),
    Row("of these, outside the chain's store", lambda reports: reports["node"]["even_entry"]["written_bytes_per_tx"]),
    Row("bytes written per transfer, in the first million", written("transfers", stretch="first")),
    Row("in the second million, if all enter at this node", written("transfers", entry="sole_entry")),
    Row("among a million accounts, with the collector", written("collector"), MAX_COST),
    Row("bytes kept per transfer", lambda reports: reports["transfers"]["then"]["kept_bytes_per_tx"], MAX_COST),
    Row("growth of an idle validator of 100, MB a day", lambda reports: reports["idle"]["disk_mb_per_day"], MAX_COST),
    Row("home of an idle validator of 40 at five days, MB", lambda reports: reports["age"]["home_mb"]),
    Row("its daily backup, CPU seconds", lambda reports: statistics.median(reports["times"]["backup"]), MAX_COST),
    Row("its start, CPU seconds", lambda reports: statistics.median(reports["times"]["start"]), MAX_COST),
]


class Build:
    """A checkout, and the folder for its aged home and its backups."""

    def __init__(self, checkout: Path, folder: Path, divisor: int):
        self.checkout, self.folder, self.divisor = checkout, folder, divisor
        self.home, self.backups = folder / "aged", folder / "backups"
        folder.mkdir(parents=True, exist_ok=True)
        adn(checkout, "version")  # builds it
        self.jars = find_jars(checkout)
        self.class_path = f"{self.jars}/adn.jar:{self.jars}/adn-tools.jar"

    def bench(self, *arguments: Any) -> Json:
        words = [str(word // self.divisor if isinstance(word, int) else word) for word in arguments]
        say(f"{self.folder.name}: adn bench store {' '.join(words)}")
        options = "-Xmx3g -Xmn256m -XX:+UseSerialGC -XX:-UsePerfData -XX:FreqInlineSize=35 --enable-native-access=ALL-UNNAMED".split()
        options += [f"-Dadn.jar={self.jars}/adn.jar", f"-Dlogback.configurationFile={self.checkout}/conf/logback.xml"]
        with tempfile.TemporaryFile() as out, tempfile.TemporaryDirectory(dir=self.folder) as scratch:
            java = [Path(os.environ.get("JAVA_HOME") or sys.exit("Set JAVA_HOME to a JDK."), "bin/java"), *options, f"-Djava.io.tmpdir={scratch}", "-cp", self.class_path]
            with subprocess.Popen([*java, "org.alphadelta.bench.BenchMain", "store", *words, "-o", "json"], stdout=out) as process:
                try:
                    process.wait()  # A busy machine may take any time, and still counts the same bytes.
                    return await_report(process, out)
                finally:
                    process.terminate()

    def age(self) -> Json:
        """Writes a home of five days, and its backup of the fourth. That happens in memory, because each block is synced."""
        for folder in (self.home, self.backups, self.folder / "started"):
            shutil.rmtree(folder, ignore_errors=True)
        self.backups.mkdir()
        with tempfile.TemporaryDirectory(dir="/dev/shm") as memory:
            network = Path(memory, "network")
            self.bench("age", "--committee=40", "--keep", network, "--blocks", 4 * BLOCKS_PER_DAY)
            adn(self.checkout, "backup", "create", self.backups / "fourth", "--home", network / "v1")
            report = self.bench("age", "--keep", network, "--blocks", BLOCKS_PER_DAY)
            shutil.copytree(network / "v1", self.home)
        return report

    def time_backup(self) -> float:
        shutil.rmtree(self.backups / "fifth", ignore_errors=True)
        before = children_seconds()
        adn(self.checkout, "backup", "create", self.backups / "fifth", "--home", self.home)
        return children_seconds() - before

    def time_start(self) -> float:
        """Returns the node's CPU seconds when it serves both chains."""
        port = re.search(r'^adn.rest.port = "?(\d+)', (self.home / "config/adn.conf").read_text(), re.MULTILINE)[1]
        copy = self.folder / "started"
        if not copy.exists():
            shutil.copytree(self.home, copy, ignore=shutil.ignore_patterns("validator.key", "*.state"))
        deadline = time.monotonic() + START_TIMEOUT_SECONDS
        log = self.folder / "node.log"
        with log.open("w") as out, started(self.checkout, "start", "--home", copy, env=os.environ | UNSIGNING, stdout=out, stderr=out) as node:
            while not all(has_blocks(port, chain) for chain in ("alpha", "delta")):
                if node.poll() is not None or time.monotonic() > deadline:
                    sys.exit(f"The node did not start. See {log}.")
                time.sleep(0.1)
            user, system = Path(f"/proc/{node.pid}/stat").read_text().rpartition(")")[2].split()[11:13]
            return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def has_blocks(port: str, chain: str) -> bool:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with contextlib.suppress(OSError), direct.open(f"http://127.0.0.1:{port}/devnet/{chain}/height/latest", timeout=30) as answer:
        return int(json.load(answer)["height"]) > 0
    return False


def time_in_turn(builds: dict[str, Build]) -> dict[str, Json]:
    """The first round does not count, because it writes the JVM's class archives."""
    reports: dict[str, Json] = {side: {} for side in builds}
    for name, action in (("backup", Build.time_backup), ("start", Build.time_start)):
        rounds = [{side: round(action(build), 2) for side, build in builds.items()} for _ in range(1 + ROUNDS)]
        for side in builds:
            reports[side][name] = [seconds[side] for seconds in rounds[1:]]
    return reports


def show(file: Path) -> int:
    """Prints the newest result of each job, and returns the exit code."""
    reports = [{run["job"]: run["report"] for run in recorded(file) if run["side"] == side} for side in SIDES]
    lines = []
    for row in ROWS:
        try:
            old, new = map(row.value, reports)
            verdict = "" if row.must is None else "met" if 0 < new / old <= row.must else "**missed**"
            lines.append([row.label, number(old), number(new), f"{new / old:.2f}", number(row.must), verdict])
        except (KeyError, ZeroDivisionError):
            lines.append([row.label, "", "", "", number(row.must), "not measured"])
    print(table(["", "old", "new", "ratio", "at most", "verdict"], lines))
    return choose_exit_code({line[-1] for line in lines})


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, epilog="The exit code is 1 if a job fails, and 3 if a must is missed.")
    parser.add_argument("--results", type=Path, default=ROOT / "target/storage", metavar="DIR", help="default: target/storage")
    parser.add_argument("--baseline-dir", type=Path, metavar="DIR", help=f"an existing checkout of {BASELINE}")
    parser.add_argument("--only", nargs="*", choices=JOBS, default=JOBS, help="keep the results of the other jobs; times needs the homes of age")
    parser.add_argument("--side", choices=SIDES, help="keep the results of the other build; that is sound for bytes, but not for times")
    parser.add_argument("--short", action="store_true", help="only try the script, with small counts and without the musts")
    given = parser.parse_args()
    results = given.results.resolve() / ("short" if given.short else "full")
    file = results / "reports.jsonl"
    builds = {
        side: Build(ROOT if side == "new" else baseline(BASELINE, given.baseline_dir), results / side, SHORT_DIVISOR if given.short else 1)
        for side in SIDES
        if given.only and given.side in (None, side)
    }
    for job in given.only:
        if job == "times":
            reports = time_in_turn(builds).items()
        else:
            reports = ((side, build.age() if job == "age" else build.bench(job, *COUNTED[job])) for side, build in builds.items())
        for side, report in reports:
            commit = git(builds[side].checkout, "describe", "--always", "--dirty", "--exclude=*")
            with file.open("a") as out:
                out.write("\n" + json.dumps({"job": job, "side": side, "commit": commit, "machine": machine(), "report": report}))
            say(f"{job} {side}: {json.dumps(report)}; {children_seconds():.0f} CPU seconds so far")
    code = show(file)
    return 0 if given.short else code


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the running benchmark is stopped too
    sys.exit(main())
