"""Measures running validators: under load, idle, catching up, and serving a history."""

from __future__ import annotations

import contextlib
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Generator, Iterator
from typing import Any, NamedTuple

from builds import Build, Figure, Plan, in_turn, parse_report, read_port, say, signal_group

FULL_BLOCK_TRANSFERS = 1000
FULL_BLOCKS = 200
BLOCKS_PER_DAY = 43_200
TURN_SECONDS = 6

# After 45 s on two cores, four JVMs still spend a third of their time compiling.
WARM_UP_OF_FOUR_SECONDS = 150


class Load(NamedTuple):
    """`rate` says how many transfers the client signs ahead for each second. `warm_up` comes before the first turn."""

    row: str
    figure: str
    options: str
    rate: int
    warm_up: int = 1

    def describe_phase(self, is_first: bool) -> str:
        warm_up = self.warm_up if is_first else 1
        return f"{self.options},await-answers,warm-up={warm_up},seconds={TURN_SECONDS},sign-ahead={self.rate * (warm_up + TURN_SECONDS)}"


def take_turns(build: Build, command: str) -> Generator[Any, None, None]:
    """Runs a benchmark. Freezes it and its nodes before each load, and yields None. Yields the report last."""
    with tempfile.TemporaryFile("w+") as out, build.started(command + " -o json", stdout=out, stderr=subprocess.PIPE) as bench:
        for line in bench.stderr or ():
            if line.startswith("Warming up"):
                signal_group(bench, signal.SIGSTOP)
                yield None
                signal_group(bench, signal.SIGCONT)
            else:
                say(f"{build.side}: {line.rstrip()}")
        if bench.wait():
            raise subprocess.CalledProcessError(bench.returncode, bench.args)
        out.seek(0)
        yield parse_report(out.read())


def compare_loads(sides: list[tuple[Build, str]], plan: Plan, warm_up: int, loads: list[Load]) -> Iterator[Figure]:
    """Takes the old side and the new, each with its network's options. Both are up, but only one is awake. A load's first turn does not count."""
    phases = [(load, number > 0) for load in loads for number in range(1 + plan.rounds)]
    command = f"bench agreement --floor-seconds 0 --window 1000 --via batch --await-answers --warm-up {warm_up} --seconds 1"
    command += "".join(f" --then={load.describe_phase(not counts)}" for load, counts in phases)
    with contextlib.ExitStack() as running:
        *_, reports = zip(*(running.enter_context(contextlib.closing(take_turns(build, f"{command} {network}"))) for build, network in sides))
    for side, report in zip(("old", "new"), reports):
        for (load, counts), measured in zip(phases, report["then"].values()):
            if counts:
                yield Figure(load.row, side, measured[load.figure])


def compare_sole(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    sides = [(build, "--validators 1 --accounts 10000") for build in builds]
    return compare_loads(sides, plan, 20, [Load("sole", "tx_per_second", "window=1000,via=batch", 14_000)])


def compare_four(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    loads = [
        Load("thousand", "tx_per_second", "window=1000,via=batch", 5000),
        Load("fifty", "tx_per_second", "window=50,via=batch", 2000),
        Load("latency", "p50_ms", "window=1", 200, warm_up=60),  # Full blocks are too rare to warm the code of a block.
    ]
    return compare_loads([(build, "--accounts 1000") for build in builds], plan, WARM_UP_OF_FOUR_SECONDS, loads)


def compare_many_accounts(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    """Both sides are the new build, and the old one has 1,000 accounts."""
    sides = [(builds[-1], f"--accounts {accounts}") for accounts in (1000, plan.size)]
    return compare_loads(sides, plan, WARM_UP_OF_FOUR_SECONDS, [Load("thousand among many", "tx_per_second", "window=1000,via=batch", 5000)])


def compare_idle(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    for build in in_turn(builds, plan):
        yield Figure("idle", build.side, build.run("bench idle")["resident_mb"])


def compare_stores(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    """Bytes do not vary, so one round is enough."""
    for build in builds:
        stored = build.run(f"bench store transfers --transfers {plan.size // 10}")["then"]
        yield from (Figure("written", build.side, stored["written_bytes_per_tx"]), Figure("kept", build.side, stored["kept_bytes_per_tx"]))
        yield Figure("growth", build.side, build.run("bench store idle --committee=100 --blocks 2000")["disk_mb_per_day"])


def prepare_full_blocks(build: Build) -> None:
    """The validator `aged/v1` has full blocks. Its peers are absent, so it is idle."""
    if not (build.folder / "aged").exists():
        build.run(f"bench age --days {(FULL_BLOCKS + 1) / BLOCKS_PER_DAY} --validators 4 --transfers {FULL_BLOCK_TRANSFERS} --only restart --keep aged")


def create_observer(build: Build) -> str:
    shutil.rmtree(build.folder / "observer", ignore_errors=True)
    port = read_port(build.folder / "aged/v1", "p2p")
    build.run(f"init --home observer --network devnet --observer --p2p-host 127.0.0.1 --p2p-port 0 --rest-port 24290 --peer 127.0.0.1:{port}")
    shutil.copy(build.folder / "aged/genesis/pins.json", build.folder / "observer/config")
    return "observer"


def measure_catch_up_and_history(build: Build) -> Iterator[Figure]:
    with build.node("aged/v1") as server:
        server.wait_until(server.height)
        with build.node(create_observer(build)) as observer:
            began, first = observer.wait_until(observer.height), observer.height()
            ended = observer.wait_until(lambda: observer.height() >= FULL_BLOCKS)
            yield Figure("catch-up", build.side, (FULL_BLOCKS - first) * FULL_BLOCK_TRANSFERS / (ended - began))
            sender = observer.get("/devnet/alpha/block/2")["transactions"][700]["sender"]
            observer.wait_until(lambda: observer.get(f"/network/account/{sender}/transfers?order=newest&limit=1").get("entries"), 1)
            before = observer.written_bytes()
            build.time(f"account history {sender} --chain alpha --node {observer.url} --pins aged/genesis/pins.json")
            yield Figure("history", build.side, (observer.written_bytes() - before) / 1e6)


def compare_full_blocks(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    for build in builds:
        prepare_full_blocks(build)
    for build in in_turn(builds, plan):
        yield from measure_catch_up_and_history(build)
