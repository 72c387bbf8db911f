#!/usr/bin/env python3
"""Compare the CPU time that two checkouts need for the same simulated scenarios, in warm JVMs.

Each checkout gets one `adn chaos run` with all scenario files. The two take turns: one runs a scenario while the other is
frozen, so a machine whose speed drifts treats both alike. The time includes the JIT compiler, the garbage collector,
PostgreSQL, and writing the history and the report. The files named warm-up-* run first, and are not counted.
Needs Linux, and Python 3.9 or newer.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Iterator

sys.dont_write_bytecode = True
from performance import ROOT, TARGET_MISSED, WORK, baseline

BASELINE = "5325228e0"
POLL_SECONDS = 0.02
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
BUILD = os.environ.get("ADN_BUILD", "network-upgrades")


def process_ticks(pid: int) -> int:
    """Returns the CPU time of a process and all its descendants, living or ended."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return 0  # It has ended, so its parent counts it.
    return sum(map(int, fields[11:15])) + sum(map(process_ticks, children(pid)))


def children(pid: int) -> Iterator[int]:
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            if int(stat.read_text().rpartition(")")[2].split()[1]) == pid:
                yield int(stat.parent.name)


class Side:
    """One checkout's `adn chaos run`."""

    def __init__(self, checkout: Path, files: list[Path], work: Path):
        self.work = work
        work.mkdir()
        # The launcher itself, because ./adn would build first. With --runs, it gives the JVM the options of a long search.
        launcher = ["sh", "-c", ". ./deploy/packaging/adn", "./adn"]
        # The first file runs once more at the end, so that the JVM is still there after the last scenario that counts.
        arguments = ["chaos", "run", *files, files[0], "--runs", "1", "--no-shrink", "--out", work / "runs"]
        usage = subprocess.run([*launcher, "chaos", "run", "--help"], cwd=checkout, capture_output=True, text=True).stdout
        if "--jobs" in usage:  # Older builds always run one scenario at a time.
            arguments += ["--jobs", "1"]
        options = f"{os.environ.get('ADN_JAVA_OPTS', '')} -Djava.io.tmpdir={work}"
        with (work / "log").open("w") as log:
            self.process = subprocess.Popen(
                launcher + arguments, cwd=checkout, env={**os.environ, "ADN_JAVA_OPTS": options}, stdout=log, stderr=log
            )

    def result(self, file: Path) -> Path | None:
        """Returns the file that a scenario writes last, once it exists."""
        if self.process.poll() is not None:
            sys.exit(f"adn has ended early:\n{(self.work / 'log').read_text()}")
        return next(self.work.glob(f"runs/{file.stem}-sim-*/result.json"), None)

    def cpu_seconds(self) -> float:
        # PostgreSQL detaches itself from the process that starts it.
        servers = [int(file.read_text().split()[0]) for file in self.work.glob("adn-postgres*/data/postmaster.pid")]
        return sum(map(process_ticks, [self.process.pid, *servers])) / TICKS_PER_SECOND

    def freeze(self) -> None:
        self.process.send_signal(signal.SIGSTOP)

    def run_scenario(self, file: Path) -> tuple[float, str]:
        """Lets the next scenario run. Returns its CPU seconds and its verdict."""
        before = self.cpu_seconds()
        self.process.send_signal(signal.SIGCONT)
        while not ((result := self.result(file)) and result.read_text().endswith("}\n")):
            time.sleep(POLL_SECONDS)
        self.freeze()
        return self.cpu_seconds() - before, json.loads(result.read_text())["verdict"]

    def close(self) -> None:
        self.process.kill()
        self.process.wait()
        for _ in range(500):  # PostgreSQL stops and deletes its files once the JVM is gone.
            if any(self.work.glob("adn-postgres*")):
                time.sleep(POLL_SECONDS)


def build(checkout: Path) -> Path:
    subprocess.run([checkout / "adn", "version"], check=True)
    return checkout


def draw_scenarios(checkout: Path, folder: Path, count: int) -> None:
    java = Path(os.environ["JAVA_HOME"]) / "bin/java" if "JAVA_HOME" in os.environ else "java"
    jars = f"{checkout}/target/{BUILD}/adn.jar:{checkout}/target/{BUILD}/adn-tools.jar"
    subprocess.run([java, "-cp", jars, Path(__file__).with_name("DrawScenarios.java"), folder, str(count)], check=True)


def warm_up(sides: list[Side], last_file: Path) -> None:
    """Runs both sides at once, because older builds take a freeze of over a minute for a simulation that hangs."""
    running = list(sides)
    while running:
        time.sleep(POLL_SECONDS)
        for side in [one for one in running if one.result(last_file)]:
            side.freeze()
            running.remove(side)


def compare(old: Side, new: Side, scenarios: list[Path]) -> float:
    """Prints a line for each scenario, and returns the ratio of the totals."""
    print(f"{'scenario':20} {'old s':>7} {'new s':>7} {'ratio':>6}  verdicts")
    old_total = new_total = 0.0
    for scenario in scenarios:
        (old_seconds, old_verdict), (new_seconds, new_verdict) = old.run_scenario(scenario), new.run_scenario(scenario)
        old_total += old_seconds
        new_total += new_seconds
        figures = f"{old_seconds:7.1f} {new_seconds:7.1f} {new_seconds / old_seconds:6.2f}"
        print(f"{scenario.stem:20} {figures}  {old_verdict}, {new_verdict}", flush=True)
    print(f"{'total':20} {old_total:7.1f} {new_total:7.1f} {new_total / old_total:6.2f}")
    return new_total / old_total


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--old", type=Path, help=f"a built checkout to compare with (default: build commit {BASELINE})")
    parser.add_argument("--new", type=Path, help="the built checkout to measure (default: build this one)")
    parser.add_argument("--folder", type=Path, default=WORK / "scenarios", help="the scenario files; drawn by the old checkout if missing")
    parser.add_argument("--scenarios", type=int, default=30, help="how many scenarios count (default: 30)")
    parser.add_argument("--at-most", type=float, default=float("inf"), help="exit with code 3 if the ratio of the totals is higher")
    options = parser.parse_args()
    old = options.old or build(baseline(BASELINE, None))
    new = options.new or build(ROOT)
    folder = options.folder.resolve()
    if not folder.exists():
        draw_scenarios(old, folder, options.scenarios)
    warm_ups = sorted(folder.glob("warm-up-*.conf"))
    scenarios = sorted(set(folder.glob("*.conf")) - set(warm_ups))[: options.scenarios]
    if not warm_ups or not scenarios:
        parser.error(f"{folder} needs a file warm-up-*.conf, and another scenario file.")
    with tempfile.TemporaryDirectory(prefix="adn-scenario-cost") as work, contextlib.ExitStack() as stack:
        os.chmod(work, 0o755)  # for the user postgres
        sides = [
            stack.enter_context(contextlib.closing(Side(checkout, warm_ups + scenarios, Path(work) / name)))
            for name, checkout in (("old", old), ("new", new))
        ]
        warm_up(sides, warm_ups[-1])
        ratio = compare(*sides, scenarios)
    if ratio > options.at_most:
        print(f"A scenario costs {ratio:.2f} of the old CPU time, which is more than {options.at_most}.")
        sys.exit(TARGET_MISSED)


if __name__ == "__main__":
    main()
