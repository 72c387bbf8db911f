#!/usr/bin/env python3
"""Run the benchmarks behind docs/performance.md and generate its tables and plots. Needs only Python 3.9 or newer.

    performance.py measure [RUN ...]   run the named benchmarks, or all of them (half an hour on two cores)
    performance.py smoke [RUN ...]     run them briefly with few accounts; print the tables and save nothing
    performance.py write               regenerate the tables and plots from the saved results

Each result is saved in docs/performance.json with its command. The "floor" is the baseline of `adn bench floor`,
measured in the same run. Only ratios to the floor can be compared between machines.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any, Callable

ROOT = Path(__file__).resolve().parent.parent
RESULTS = ROOT / "docs" / "performance.json"
DOCUMENT = ROOT / "docs" / "performance.md"
PLOTS = ROOT / "docs" / "performance.svg"
BEGIN, END = "<!-- results -->\n", "<!-- end of results -->\n"
ADN = str(ROOT / "adn")

GOAL_LOADS = "agreement --warm-up 45 --seconds 15 --java-option=-Xmx256m --then 1000,p2p,256 --then 1,rest,256"
SHORT = "agreement --warm-up 20 --seconds 10 --java-option=-Xmx256m"

# The `adn bench` arguments of each run. This script times "start" itself, and first, because that creates the JVM's class-data archive.
RUNS = {
    "start": "",
    "goals": f"{GOAL_LOADS} --then 50,rest,1024 --floor-seconds 12",
    "million": f"{GOAL_LOADS} --accounts 1000000 --floor-seconds 0",
    "soak": "agreement --warm-up 45 --seconds 555 --java-option=-Xmx256m --accounts 10000 --floor-seconds 0",
    "overload": "agreement --warm-up 45 --seconds 15 --java-option=-Xmx256m --accounts 10000 --floor-seconds 0 --window 1000 --overload 3",
    "genesis": "genesis --accounts 1000,1000000",
    **{f"validators-{n}": f"{SHORT} --validators {n} --floor-seconds 8" for n in (7, 10, 16)},
    "state": "state --accounts 100,1000,10000,100000,1000000",
    **{f"proposals-{n}": f"state --accounts 1000 --proposals {n}" for n in (1, 10, 100, 1000)},
    "micro": "micro --millis 1000",
    "limits": "floor --warm-up 0 --seconds 1",
}

Result = dict[str, Any]


# --- measuring --------------------------------------------------------------------------------------------------------


def adn(*arguments: Any) -> Result:
    return json.loads(subprocess.check_output([ADN, *map(str, arguments), "-o", "json"]))


def timed(action: Callable[[], Any]) -> float:
    begun = time.monotonic()
    action()
    return round(time.monotonic() - begun, 2)


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def alpha_height(port: int) -> int:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with direct.open(f"http://127.0.0.1:{port}/devnet/alpha/height/latest", timeout=10) as answer:
            return int(json.load(answer)["height"])
    except OSError:
        return -1


def first_block(home: Path, port: int) -> float:
    """Returns the seconds from the start of a single validator, pinned to one core, until it serves its first block."""
    pinned = ["taskset", "-c", str(max(os.sched_getaffinity(0)))] if shutil.which("taskset") else []
    begun = time.monotonic()
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    with subprocess.Popen([*pinned, ADN, "start", "--home", str(home)], **quiet) as node:
        try:
            while alpha_height(port) < 1:
                if node.poll() is not None or time.monotonic() - begun > 60:
                    raise subprocess.SubprocessError("the validator exited or did not produce a block within 60 s")
                time.sleep(0.05)
            return round(time.monotonic() - begun, 2)
        finally:
            node.terminate()


def start() -> Result:
    """Times `adn start` and `adn version`. The first run of each is discarded, because it creates the class-data archive."""
    with tempfile.TemporaryDirectory() as folder:
        home, made, port = Path(folder, "home"), Path(folder, "genesis"), free_port()
        ports = ["--p2p-host", "127.0.0.1", "--p2p-port", free_port(), "--rest-port", port, "--admin-port", 0]
        governor = adn("init", "--network", "devnet", "--home", home, *ports)["validator"]["address"]
        adn(*"genesis create --network devnet --generation 0 --block-interval-ms 100".split(), "--governor", governor, "--out", made)
        shutil.copy(made / "pins.json", home / "config")
        adn("genesis", "import", made / "genesis.pair", "--home", home)
        starts = [first_block(shutil.copytree(home, Path(folder, str(i))), port) for i in range(4)]
    versions = [timed(lambda: subprocess.check_output([ADN, "version"])) for _ in range(6)]
    return {"first_vote_s": statistics.median(starts[1:]), "version_s": statistics.median(versions[1:]), "starts_s": starts}


def shortened(command: str) -> str:
    brief = re.sub(r"(--warm-up|--floor-seconds|--millis) [1-9]\d*", r"\1 1", command)
    return re.sub(r"100000+", "2000", re.sub(r"--seconds \d+", "--seconds 3", brief))


def read() -> dict[str, Result]:
    return json.loads(RESULTS.read_text()) if RESULTS.exists() else {}


def measure(names: list[str], smoke: bool) -> list[str]:
    """Runs the benchmarks, continuing after failures. Returns the names of those that failed."""
    results, failed = {} if smoke else read(), []
    for name in names:
        command, begun = shortened(RUNS[name]) if smoke else RUNS[name], time.monotonic()
        try:
            found = adn("bench", *command.split()) if command else start()
        except (subprocess.SubprocessError, ValueError) as failure:
            print(f"{name}: {failure}", file=sys.stderr)
            failed.append(name)
            continue
        results[name] = {"command": command, "took_s": round(time.monotonic() - begun), **found}
        print(f"{name}: {results[name]['took_s']} s", file=sys.stderr)
        if not smoke:
            RESULTS.write_text("{\n" + ",\n".join(f'"{run}": {json.dumps(results[run])}' for run in RUNS if run in results) + "\n}\n")
    print(tables(results))
    return failed


# --- tables -----------------------------------------------------------------------------------------------------------


def ratio(result: Result, figure: str) -> float:
    return result[figure] / result["floor"][figure] if result["floor"][figure] else 0.0


def table(head: list[str], rows: list[list[Any]]) -> str:
    lines = [head, ["---"] + ["---:"] * (len(head) - 1), *rows]
    return "\n".join("| " + " | ".join(map(str, line)) + " |" for line in lines) + "\n"


def loads(run: Result) -> list[Result]:
    return [run, *run.get("then", [])] if "window" in run else []


def goal(name: str, bound: str, must: float, figure: Callable[[], float]) -> list[str]:
    try:
        found = figure()
    except (LookupError, ZeroDivisionError):
        return [name, f"{bound} {must}", "", "not measured"]
    short = must - found if bound == "at least" else found - must
    return [name, f"{bound} {must}", f"{found:.3g}", "met" if short <= 0 else f"**missed by {short:.2g}**"]


def goals(results: dict[str, Result]) -> str:
    def load(run: str, window: int) -> Result:
        return [one for one in loads(results[run]) if one["window"] == window][0]

    def floor(window: int, figure: str) -> Callable[[], float]:
        return lambda: load("goals", window)[figure] / load("goals", window)["floor"][figure]

    def million(window: int, figure: str, power: int = 1) -> Callable[[], float]:
        return lambda: (load("million", window)[figure] / load("goals", window)[figure]) ** power

    def overloaded(figure: str) -> Callable[[], float]:
        return lambda: results["overload"]["overload"][figure] / results["overload"][figure]

    def joiner(at: int, figure: str) -> float:
        return results["genesis"]["genesis"][at][figure]

    def resident(run: str, kind: str = "resident") -> list[int]:
        return results[run][f"{kind}_mb_each_30_s"]

    def growth(kind: str) -> Callable[[], float]:
        return lambda: max(resident("soak", kind)[-5:]) - sorted(resident("soak", kind)[:-5])[-1]

    least, most = "at least", "at most"
    rows = [
        goal("tx/s with 50 in flight, ratio to the floor", least, 0.5, floor(50, "tx_per_second")),
        goal("tx/s with 1000 in flight, ratio to the floor", least, 0.5, floor(1000, "tx_per_second")),
        goal("median latency of a single transfer, ratio to the floor", most, 2.5, floor(1, "p50_ms")),
        goal("CPU per tx with 50 in flight, ratio to the floor", most, 2, floor(50, "cpu_us_per_tx")),
        goal("CPU per tx with 1000 in flight, ratio to the floor", most, 2, floor(1000, "cpu_us_per_tx")),
        goal("disk syncs per block, mean of four validators", most, 5, lambda: results["goals"]["syncs_per_block"]),
        goal("ratio of 10^6 to 10^3 accounts: tx/s, 50 in flight", least, 0.8, million(50, "tx_per_second")),
        goal("ratio of 10^6 to 10^3 accounts: tx/s, 1000 in flight", least, 0.8, million(1000, "tx_per_second")),
        goal("ratio of 10^6 to 10^3 accounts: speed of a single transfer", least, 0.8, million(1, "p50_ms", -1)),
        goal("ratio of 10^6 to 10^3 accounts: tx per CPU, 1000 in flight", least, 0.8, million(1000, "cpu_us_per_tx", -1)),
        goal("extra memory under load with 10^6 accounts, MB", most, 64, lambda: resident("million")[-1] - resident("goals")[-1]),
        goal("extra startup time with 10^6 accounts, s", most, 1, lambda: joiner(1, "restart_s") - joiner(0, "restart_s")),
        goal("time for a new node to join with 10^6 accounts, s", most, 10, lambda: joiner(1, "join_s")),
        goal("resident memory after ten minutes at -Xmx256m, MB", most, 400, lambda: resident("soak")[-1]),
        goal("growth of peak memory in the last 2.5 minutes, MB", most, 0, growth("resident")),
        goal("the same growth without mapped files, MB", most, 0, growth("anonymous")),
        goal("threefold overload: tx/s, ratio to peak load", least, 0.9, overloaded("tx_per_second")),
        goal("threefold overload: median latency, ratio to peak load", most, 1, overloaded("p50_ms")),
        goal("start to first vote on one core, s", most, 4, lambda: results["start"]["first_vote_s"]),
        goal("`adn version`, s", most, 0.5, lambda: results["start"]["version_s"]),
    ]
    return table(["goal", "target", "measured", "result"], rows)


def agreement(results: dict[str, Result]) -> str:
    def both(one: Result, figure: str) -> str:
        return f"{one[figure]:.0f}" + (f" ({ratio(one, figure):.2f})" if "floor" in one else "")

    rows = [
        [
            name,
            f"{one['window']}, {one['via']}, {one['bytes_per_tx']} B",
            f"{one['warm_up_s']} + {one['measured_s']}",
            *(both(one, figure) for figure in ("tx_per_second", "p50_ms", "cpu_us_per_tx")),
            f"{one['p99_ms']:.0f}",
            one["syncs_per_block"],
            max(one["resident_mb"]),
            one["others_busy"],
        ]
        for name, run in results.items()
        for one in loads(run)
    ]
    head = ["run", "load", "seconds", "tx/s (ratio to the floor)", "p50 ms", "CPU us per tx", "p99 ms"]
    return table([*head, "syncs per block", "resident MB", "CPU share of other processes"], rows)


def overload(results: dict[str, Result]) -> str:
    keys = ["offered_per_second", "tx_per_second", "p50_ms", "p99_ms", "refused", "unsent", "answers"]
    rows = [[run["overload"][key] for key in keys] for run in results.values() if "overload" in run]
    return table([key.replace("_", " ") for key in keys], rows)


def states(results: dict[str, Result]) -> str:
    rows = [
        [
            f"{one['accounts']:,}",
            one["proposals"],
            *(f"{one['block_ms'][count]:.1f}" for count in ("1", "100", "1000")),
            f"{one['proof_us']:.0f}",
            f"{one['start_ms']:.0f}",
            f"{one['heap_mb']:.0f}",
        ]
        for run in results.values()
        for one in run.get("states", [])
    ]
    blocks = [f"block of {count}, ms" for count in ("1", "100", "1000")]
    return table(["accounts", "proposals", *blocks, "proof, us", "start, ms", "heap, MB"], rows)


def genesis(results: dict[str, Result]) -> str:
    rows = [
        [
            f"{one['accounts']:,}",
            *(f"{one[key]:.1f}" for key in ("first_start_s", "join_s", "fetched_mb", "restart_s")),
            one["resident_mb"],
        ]
        for run in results.values()
        for one in run.get("genesis", [])
    ]
    return table(["accounts", "first start, s", "join, s", "fetched, MB", "restart, s", "resident MB"], rows)


def micro(results: dict[str, Result]) -> str:
    parts = {name: part for name, part in results.get("micro", {}).items() if isinstance(part, dict)}
    return table(["operation", "median ns", "min", "max"], [[k.replace("_", " "), v["ns"], v["least"], v["most"]] for k, v in parts.items()])


def limits(results: dict[str, Result]) -> str:
    parts = results.get("limits", {}).get("part_limits_per_second", {})
    return table(["operation on one thread", "per second"], [[name.replace("_", " "), f"{rate:,.0f}"] for name, rate in parts.items()])


def tables(results: dict[str, Result]) -> str:
    return "\n".join(make(results) for make in (goals, agreement, overload, states, genesis, micro, limits))


# --- plots ------------------------------------------------------------------------------------------------------------

WIDTH, HEIGHT, SPACE = 300, 160, 50


def plot(at: int, title: str, points: list[tuple[str, float]]) -> str:
    """Returns the SVG of one line chart. Its points are evenly spaced, and its y axis starts at zero."""
    top = max([value for _, value in points] or [1]) or 1
    left, bottom = SPACE + at % 3 * (WIDTH + SPACE), SPACE + HEIGHT + at // 3 * (HEIGHT + 2 * SPACE)
    step = WIDTH / max(1, len(points) - 1)
    placed = [(left + i * step, bottom - HEIGHT * value / top, name, value) for i, (name, value) in enumerate(points)]
    line = " ".join(f"{x:.0f},{y:.0f}" for x, y, _, _ in placed)
    texts = "".join(
        f'<circle cx="{x:.0f}" cy="{y:.0f}" r="3"/><text x="{x:.0f}" y="{y - 8:.0f}">{value:.{0 if value >= 100 else 2}f}</text>'
        f'<text x="{x:.0f}" y="{bottom + 18}">{name}</text>'
        for x, y, name, value in placed
    )
    return (
        f'<text x="{left + WIDTH / 2:.0f}" y="{bottom - HEIGHT - 30}" font-weight="bold">{title}</text>'
        f'<line x1="{left}" y1="{bottom}" x2="{left + WIDTH}" y2="{bottom}" stroke="#999"/>'
        f'<polyline points="{line}" fill="none" stroke="#36c" stroke-width="2"/>{texts}\n'
    )


def plots(results: dict[str, Result]) -> str:
    def line(runs: dict[int, str], figure: Callable[[Result], float]) -> list[tuple[str, float]]:
        return [(str(place), figure(results[run])) for place, run in sorted(runs.items()) if run in results]

    def named(kind: str) -> dict[int, str]:
        return {int(run.split("-")[1]): run for run in RUNS if run.startswith(kind + "-")}

    sizes = [one for one in loads(results.get("goals", {})) if one["window"] == 50]
    resident = results.get("soak", {}).get("resident_mb_each_30_s", [])
    lines = {
        "tx/s relative to the floor, by validators": line({4: "goals"} | named("validators"), lambda run: ratio(run, "tx_per_second")),
        "tx/s, by transfer size in bytes": [(str(one["bytes_per_tx"]), one["tx_per_second"]) for one in sizes],
        "tx/s, by accounts": line({1000: "goals", 1000000: "million"}, lambda run: run["tx_per_second"]),
        "ms for a block of 100, by accounts": [(str(s["accounts"]), s["block_ms"]["100"]) for s in results.get("state", {}).get("states", [])],
        "ms for a block of 100, by proposals": line(named("proposals"), lambda run: run["states"][0]["block_ms"]["100"]),
        "resident MB, by minutes of load": [(str(minute), mb) for minute, mb in enumerate(resident[::2], 1)],
    }
    drawn = [plot(at, title, points) for at, (title, points) in enumerate(lines.items())]
    size = f'width="{SPACE + 3 * (WIDTH + SPACE)}" height="{2 * (HEIGHT + 2 * SPACE)}"'
    style = 'font-family="sans-serif" font-size="11" text-anchor="middle"'
    return f'<svg xmlns="http://www.w3.org/2000/svg" {size} {style}>\n<rect width="100%" height="100%" fill="#fff"/>\n{"".join(drawn)}</svg>\n'


def write() -> None:
    results = read()
    PLOTS.write_text(plots(results))
    before, rest = DOCUMENT.read_text().split(BEGIN)
    after = rest.split(END)[1]
    DOCUMENT.write_text(before + BEGIN + "\n" + tables(results) + "\n" + END + after)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["measure", "smoke", "write"])
    parser.add_argument("runs", nargs="*", metavar="RUN", help=", ".join(RUNS))
    given = parser.parse_args()
    for unknown in set(given.runs) - set(RUNS):
        parser.error(f"unknown run '{unknown}'; choose from {', '.join(RUNS)}")
    if given.what == "write":
        write()
    elif failed := measure(given.runs or list(RUNS), given.what == "smoke"):
        sys.exit("failed: " + " ".join(failed))


if __name__ == "__main__":
    main()
