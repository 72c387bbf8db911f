#!/usr/bin/env python3
"""Compare this checkout with the previous release in what users wait for: catching up, a start, a check and the mission.

It also compares the memory of idle validators. docs/background/performance.md#how-two-builds-are-compared describes the method.
Needs Linux, an idle machine, 8 GiB of memory, and 10 GB for the results. All jobs take over an hour on two cores.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Callable, Iterator, NamedTuple

from performance import BASELINE, ROOT, SIDES, Json, Target, adn, baseline, choose_exit_code, number, record, recorded, say, started
from performance import table, time_command, train, verdict

CHAINS = ("alpha", "delta")
POLL_SECONDS = 0.1
TIMEOUT_SECONDS = 1800
FULL_BLOCK_TRANSFERS = 1000
BLOCKS_PER_DAY = 43_200
SCENARIOS = "equivocation locks rounds"
# Five validators give five figures. The burst lasts a minute, and the last load only makes the benchmark wait.
IDLE_NETWORK = "bench agreement --floor-seconds 0 --timing default --validators 5 --accounts 4000"
BURST = "--rate 2000 --via batch --sign-ahead 20000 --warm-up 0 --then window=1,sign-ahead=20000,warm-up=0,seconds=1"

TARGETS = [
    Target("empty", "catch-up from one idle peer: empty blocks a second", "blocks_per_second", 3),
    Target("full", "the same with full blocks: transfers a second", "transfers_per_second", 1.5),
    Target("full aged", "the same after a million transfers", "transfers_per_second", 1.5),
    Target("idle", "resident MiB of an idle validator, after ten minutes", "resident_mb", 0.8),
    Target("idle aged", "the same with a million transfers", "resident_mb", 0.8),
    Target("rested", "resident MiB, ten minutes after a burst", "resident_mb", 0.9),
    Target("rested aged", "the same with a million transfers", "resident_mb", 0.9),
    Target("check", "`adn chaos check` with three scenarios: CPU, s", "cpu_seconds", 0.8),
    Target("start", "a validator's start, s", "wall_seconds", 1),
    Target("start aged", "the same with a million transfers", "wall_seconds", 1),
    Target("mission", "`adn testnet run`, s", "wall_seconds", 1),
]


class Size(NamedTuple):
    """`stretch` is the number of full blocks that are timed, on a young store and on one that has `aged_blocks`."""

    rounds: int
    empty_blocks: int
    aged_blocks: int
    stretch: int
    idle_seconds: int
    burst_seconds: int


FULL, SHORT = Size(5, 10_800, 1000, 150, 600, 60), Size(1, 1500, 20, 40, 5, 2)


class Home(NamedTuple):
    checkout: Path
    path: Path

    def read_heights(self) -> list[int]:
        """Returns the height of each chain, or 0 for one that the node does not serve."""
        port = re.search(r'^adn.rest.port = "?(\d+)', (self.path / "config/adn.conf").read_text(), re.MULTILINE)[1]
        direct, heights = urllib.request.build_opener(urllib.request.ProxyHandler({})), [0] * len(CHAINS)
        for index, chain in enumerate(CHAINS):
            with contextlib.suppress(OSError), direct.open(f"http://127.0.0.1:{port}/devnet/{chain}/height/latest", timeout=30) as answer:
                heights[index] = int(json.load(answer)["height"])
        return heights

    @contextlib.contextmanager
    def running(self) -> Iterator[Callable[[Callable[[list[int]], bool]], tuple[float, list[int]]]]:
        """Starts the node. Yields a function that waits until its heights pass a test, and returns the time and the heights."""
        log = self.path.with_suffix(".log")
        with log.open("w") as out, started(self.checkout, "start", "--home", self.path, stdout=out, stderr=out) as node:

            def wait(is_reached: Callable[[list[int]], bool]) -> tuple[float, list[int]]:
                deadline = time.monotonic() + TIMEOUT_SECONDS
                while not is_reached(heights := self.read_heights()):
                    if node.poll() is not None or time.monotonic() > deadline:
                        raise OSError(f"a node has stopped or stalled; see {log}")
                    time.sleep(POLL_SECONDS)
                return time.monotonic(), heights

            yield wait

    def copy(self, name: str) -> Home:
        shutil.rmtree(self.path.with_name(name), ignore_errors=True)
        return Home(self.checkout, shutil.copytree(self.path, self.path.with_name(name), ignore=shutil.ignore_patterns("claim*")))


class Build:
    """A checkout, and a folder for the networks that it has written."""

    def __init__(self, checkout: Path, folder: Path, size: Size):
        self.checkout, self.folder, self.size = checkout, folder, size
        folder.mkdir(parents=True, exist_ok=True)

    def prepare(self, kind: str) -> tuple[Home, Home]:
        """Returns a validator whose peers are absent, so that it is idle, and an observer that has never run."""
        blocks = self.size.empty_blocks if kind == "empty" else self.size.aged_blocks + 3 * self.size.stretch
        network = self.folder / kind
        server, observer = Home(self.checkout, network / "v1"), Home(self.checkout, network / "observer")
        if not observer.path.exists():
            shutil.rmtree(network, ignore_errors=True)
            transfers = 0 if kind == "empty" else FULL_BLOCK_TRANSFERS
            age = ["--days", (blocks + 1) / BLOCKS_PER_DAY, "--validators", 4, "--transfers", transfers]
            adn(self.checkout, "bench", "age", *age, "--only", "restart", "--keep", network)
            port = re.search(r'^adn.p2p.port = "?(\d+)', (server.path / "config/adn.conf").read_text(), re.MULTILINE)[1]
            ports = ["--p2p-host", "127.0.0.1", "--p2p-port", 0, "--rest-port", int(port) + 100, "--peer", f"127.0.0.1:{port}"]
            adn(self.checkout, "init", "--home", observer.path, "--network", "devnet", "--observer", *ports)
            shutil.copy(network / "genesis/pins.json", observer.path / "config")
        return server, observer

    def catch_up_empty(self) -> Iterator[tuple[str, Json]]:
        server, observer = self.prepare("empty")
        began = time.monotonic()
        with server.running() as serving:
            yield "start", {"wall_seconds": serving(all)[0] - began}
            with observer.copy("behind").running() as wait:
                (first, before), (last, after) = wait(all), wait(lambda heights: min(heights) >= self.size.empty_blocks)
        yield "empty", {"blocks_per_second": (sum(after) - sum(before)) / (last - first)}

    def catch_up_full(self) -> Iterator[tuple[str, Json]]:
        server, young = self.prepare("full")
        aged = Home(self.checkout, young.path.with_name("aged"))
        began = time.monotonic()
        with server.running() as serving:
            yield "start aged", {"wall_seconds": serving(all)[0] - began}
            if not aged.path.exists():
                with (draft := young.copy("draft")).running() as wait:
                    wait(lambda heights: heights[0] >= self.size.aged_blocks)
                draft.path.rename(aged.path)
            for run, observer in (("full", young), ("full aged", aged)):
                with observer.copy("behind").running() as wait:
                    first, (before, _) = wait(all)
                    last, (after, _) = wait(lambda heights: heights[0] >= before + self.size.stretch)
                yield run, {"transfers_per_second": (after - before) * FULL_BLOCK_TRANSFERS / (last - first)}

    def check(self) -> Iterator[tuple[str, Json]]:
        with tempfile.TemporaryDirectory(dir=self.folder) as out:
            yield "check", {"cpu_seconds": time_command(self.checkout, f"chaos check {SCENARIOS} --jobs 1 --out {out}/check")}

    def run_mission(self) -> Iterator[tuple[str, Json]]:
        with tempfile.TemporaryDirectory(dir=self.folder) as folder:
            began = time.monotonic()
            subprocess.run([self.checkout / "adn", "testnet", "run"], cwd=folder, stdout=subprocess.DEVNULL, check=True)
            yield "mission", {"wall_seconds": time.monotonic() - began}

    @contextlib.contextmanager
    def idle_network(self, history: int) -> Iterator[subprocess.Popen]:
        options = f"{IDLE_NETWORK} --history {history} {BURST} --seconds {self.size.burst_seconds} --keep".split()
        with started(self.checkout, *options, self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as bench, bench.stderr:
            yield bench


def run_until_next_load(bench: subprocess.Popen) -> float:
    """Then freezes the benchmark, but not its validators. Returns the time."""
    bench.send_signal(signal.SIGCONT)
    for line in bench.stderr:
        if line.startswith("Warming up"):
            bench.send_signal(signal.SIGSTOP)
            return time.monotonic()
        say(line.rstrip())
    raise OSError("the benchmark has ended early")


def read_resident_mib_of_nodes(parent: int) -> list[float]:
    found = []
    for status in Path("/proc").glob("[0-9]*/status"):
        with contextlib.suppress(OSError):
            if f"\nPPid:\t{parent}\n" in (text := status.read_text()) and text.startswith("Name:\tjava\n"):
                found += [int(kib) / 1024 for kib in re.findall(r"VmRSS:\s*(\d+)", text)]
    return found


def measure_memory(builds: dict[str, Build], size: Size) -> Iterator[tuple[str, str, Json]]:
    """The networks idle side by side, but start and take their bursts in turn."""
    with contextlib.ExitStack() as stack:
        networks, since = {}, {}
        for age, history in (("", 0), (" aged", size.aged_blocks * FULL_BLOCK_TRANSFERS)):
            for side, build in builds.items():
                networks[age, side] = stack.enter_context(build.idle_network(history))
                since[age, side] = run_until_next_load(networks[age, side])
        for run in ("idle", "rested"):
            for (age, side), bench in networks.items():
                time.sleep(max(0, since[age, side] + size.idle_seconds - time.monotonic()))
                yield from ((run + age, side, {"resident_mb": mib}) for mib in read_resident_mib_of_nodes(bench.pid))
            if run == "idle":
                since = {name: run_until_next_load(bench) for name, bench in networks.items()}


def run_in_turn(builds: dict[str, Build], size: Size, action: Callable[[Build], Iterator[tuple[str, Json]]]) -> Iterator[tuple[str, str, Json]]:
    for turn in range(size.rounds):
        for side in SIDES[:: -1 if turn % 2 else 1]:
            yield from ((run, side, report) for run, report in action(builds[side]))


IN_TURN = {"empty": Build.catch_up_empty, "full": Build.catch_up_full, "check": Build.check, "mission": Build.run_mission}
JOBS = [*IN_TURN, "memory"]


def show(file: Path) -> int:
    """Prints the results, and returns the exit code."""
    summary: Json = {}
    for run in recorded(file):
        for name, value in run["report"].items():
            summary.setdefault(f"{run['run']} {run['side']}", {}).setdefault(name, []).append(value)
    measured = [target for target in TARGETS if all(target.rounds(summary))]
    rows = [
        [target.label, number(target.ratio(summary)), number(target.must), verdict(summary, target)]
        + [" / ".join(map(number, side)) for side in target.rounds(summary)]
        for target in measured
    ]
    print(table(["", "ratio", "must", "verdict", "old rounds", "new rounds"], rows))
    return choose_exit_code({verdict(summary, target) for target in measured})


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, epilog="The exit code is 1 if a job fails, and 3 if a must is missed.")
    parser.add_argument("--results", type=Path, default=ROOT / "target/waiting", metavar="DIR", help="default: target/waiting")
    parser.add_argument("--baseline-dir", type=Path, metavar="DIR", help=f"an existing checkout of {BASELINE}")
    parser.add_argument("--only", nargs="+", choices=JOBS, default=JOBS, help="only these jobs")
    parser.add_argument("--short", action="store_true", help="only try the script, with small counts and without the musts")
    given = parser.parse_args()
    results, size = (given.results.resolve() / "short", SHORT) if given.short else (given.results.resolve(), FULL)
    checkouts = {"old": baseline(BASELINE, given.baseline_dir), "new": ROOT}
    builds = {side: Build(checkout, results / side, size) for side, checkout in checkouts.items()}
    for checkout in checkouts.values():
        train(checkout)
    file = results / f"reports-{time.strftime('%Y%m%d-%H%M%S')}.jsonl"
    work = {job: run_in_turn(builds, size, IN_TURN[job]) if job in IN_TURN else measure_memory(builds, size) for job in given.only}
    has_run = [record(file, checkouts, job, reports) for job, reports in work.items()]
    code = show(file)
    return 1 if not all(has_run) else 0 if given.short else code


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the running nodes are stopped too
    sys.exit(main())
