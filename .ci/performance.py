#!/usr/bin/env python3
"""Compare the speed of this checkout with an earlier commit, and generate the figures of docs/background/performance.md.

Each result is appended to a file in the results folder as soon as its run has finished. Use an idle machine, and do not
change the sources meanwhile, because the launcher would rebuild them. Needs only Python 3.9 or newer.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import math
import os
import re
import resource
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import IO, Any, Callable, Iterator, NamedTuple

Json = dict[str, Any]

ROOT = Path(__file__).resolve().parent.parent
DOCS = ROOT / "docs/background"
WORK = ROOT / "target" / "performance"
BASELINE = "e6f6913cb"  # 0.4.0
SIDES = ("old", "new")
BUILD = os.environ.get("ADN_BUILD", "network-upgrades")

USAGE_ERROR = 2  # an exit code of adn
TARGET_MISSED = 3  # the exit code of a measurement that has missed a target
RUN_TIMEOUT_SECONDS = 1800
MAX_OTHERS_BUSY = 0.1  # the share of the CPU that other processes may use before a run is flagged

# The arguments of `adn bench` for each run. COMPARED runs use both builds, and MEASURED runs only this checkout.
AGREEMENT = "agreement --floor-seconds 0"
# Links and timeouts limit these networks. The optimizing compilers of all their nodes would fill two cores for a minute.
DISTANT = f"{AGREEMENT} --timing default --delay-ms 50 --java-option=-XX:TieredStopAtLevel=1"
COMMITTEES = (4, 40, 100)
RATE, TRANSFER_BYTES = 1000, 256
MEMBER = f"member --rate {RATE} --warm-up 40 --seconds 12 --committee"
IDLE = "member --rate 0 --warm-up 1 --seconds 7 --committee"
# These networks are written once for each build, and kept in the results folder. Each start uses a copy.
NETWORKS = {"young": "--accounts 4000", "aged": "--accounts 4000 --history 1000000", "million": "--accounts 1000000 --before-collection"}
SHORT_NETWORKS = NETWORKS | {"aged": "--accounts 4000 --history 5000", "million": "--accounts 5000 --before-collection"}
COMMANDS = ("tx transfer --help", "keys --help", "proposal set-parameters --help")
COMPARED = [*NETWORKS, "commands"]
ROUNDS = (3, 2)  # of the first start and of the second


class Load(NamedTuple):
    """A phase of `adn bench agreement`, in each round. `rate` says how many transfers to sign ahead for each second.

    Before the rounds, the load runs once with the further options `settle`, and does not count.
    """

    run: str
    options: str
    rate: int
    warm_up: int
    seconds: int
    settle: tuple[str, int] | None = None
    is_once: bool = False

    def plan_phases(self, rounds: int, short: bool) -> Iterator[tuple[str | None, str]]:
        """Yields the run under which each phase is recorded, and its options."""
        settling = [(None, self.settle[0], 0, self.settle[1])] if self.settle else []
        for run, more, warm_up, seconds in settling + [(self.run, "", self.warm_up, self.seconds)] * (1 if self.is_once else rounds):
            warm_up, seconds = (0, 1) if short else (warm_up, seconds)
            yield run, f"{self.options}{more and ','}{more},warm-up={warm_up},seconds={seconds},sign-ahead={self.rate * (warm_up + seconds)}"


HEAVY = "window=1000,via=batch,await-answers"
# A machine's speed drifts by a third within minutes. So the networks of both builds take short turns.
FIFTY = Load("fifty", "window=50,via=batch,await-answers,senders=1000", 2000, 1, 4, ("", 8))
ONE = Load("one", "window=1,await-answers,senders=1000", 200, 1, 3, ("", 8))
TURNS = {
    "young": [
        Load("guard young", f"{HEAVY},senders=1000", 4000, 1, 8, ("", 45)),
        FIFTY._replace(run="fifty young"),
        ONE._replace(run="one young"),
    ],
    "aged": [
        Load("first", f"{HEAVY},senders=1000", 2500, 0, 90, is_once=True),
        Load("guard", f"{HEAVY},senders=1000", 4000, 1, 8, ("", 15)),
        Load("remote", f"{HEAVY},senders=1000,remote", 4000, 2, 5, ("", 3)),
        FIFTY,
        ONE,
        Load("unpaced", f"rate={RATE},via=batch,senders=1000", RATE, 1, 3),
        # Without a pause between blocks, any build spends its spare time on more blocks, and no node is ever idle.
        Load("balances", "readers=8,remote", 0, 1, 2, ("slow-down", 4)),
        Load("steady", f"rate={RATE},via=batch", 2 * RATE, 3, 7),
    ],
    "million": [Load("collecting", HEAVY, 2500, 1, 4, ("await-collection=180", 1))],
}
MEASURED = {
    "uplink": f"{DISTANT} --validators 7 --uplink-kbit 1540 --rate 100 --warm-up 15 --seconds 20",
    "stopped": f"{DISTANT} --chain delta --stopped 1 --window 20 --warm-up 10 --seconds 12",
    "observer": f"{DISTANT} --validators 7 --entry observer --rate 40 --warm-up 6 --seconds 9",
    "sole": f"{AGREEMENT} --validators 1 --window 2000 --accounts 4000 --via batch --warm-up 15 --seconds 8",
    **{f"member-{size}": f"{MEMBER} {size}" for size in COMMITTEES},
    **{f"idle-{size}": f"{IDLE} {size}" for size in COMMITTEES},
    **{f"growth-{size}": f"store idle --committee {size}" for size in COMMITTEES},
}
LOADS = {
    "remote": "4 validators, 1,000 in flight, in batches, from a remote client",
    "uplink": "7 validators, default timing, 50 ms, uplinks of 1.54 Mbit/s, 100 tx/s offered",
    "observer": "7 validators, default timing, 50 ms, 40 tx/s offered to an observer",
    "stopped": "Delta, 1 of 4 validators down, default timing, 50 ms, 20 in flight",
    "sole": "1 validator, 2,000 in flight, in batches",
    "one": "4 validators, one in flight",
    "fifty": "4 validators, 50 in flight, in batches",
    "guard": "4 validators, 1,000 in flight, in batches",
    "collecting": "the same among a million accounts, while old states are deleted",
}

# The keys of the reports that docs/background/performance.json keeps.
FIGURES = """tx_per_second p50_ms p99_ms cpu_us_per_tx cores_per_validator anonymous_mb received_bytes_per_tx received_kbit
             disk_mb_per_day written_bytes_per_tx others_busy validators_busy client_busy syncs_per_block resident_mb
             balances_per_second collecting cpu_seconds wall_seconds blocks_per_second transfers_per_second""".split()


class Target(NamedTuple):
    """A bound on the ratio of a new figure to the old one: a lower bound for throughput, and an upper bound for a cost."""

    run: str
    label: str
    figure: str
    must: float | None = None  # A row without it only explains the others.

    def rounds(self, summary: Json) -> tuple[list[float], list[float]]:
        return values(summary, self.run, "old", self.figure), values(summary, self.run, "new", self.figure)

    def ratio(self, summary: Json) -> float | None:
        """Returns the median of the rounds' ratios. A run that commits nothing reports 0, and has none."""
        old, new = self.rounds(summary)
        if len(old) != len(new) or min(old + new, default=0) <= 0:
            return None
        return statistics.median(after / before for before, after in zip(old, new))

    def is_lower_bound(self) -> bool:
        return self.figure.endswith("_per_second")


# No build may be clearly worse than the previous release. The margin is for the noise of a measurement.
MIN_SPEED, MAX_COST = 0.9, 1.1
# The three loads on which adn is compared with other systems have half of that margin.
MAIN_MIN_SPEED, MAIN_MAX_COST = 0.95, 1.05
TARGETS = [
    Target("remote", "remote client, 1,000 in flight: tx/s", "tx_per_second", MIN_SPEED),
    Target("remote", "as a share of a local client's (goal: 0.8)", "local_share"),
    Target("balances", "remote clients of an idle node: balances with proofs a second", "balances_per_second", MIN_SPEED),
    Target("guard", "1,000 in flight: tx/s", "tx_per_second", MAIN_MIN_SPEED),
    Target("guard young", "the same with young stores", "tx_per_second", MAIN_MIN_SPEED),
    Target("fifty", "50 in flight: tx/s", "tx_per_second", MAIN_MIN_SPEED),
    Target("fifty young", "the same with young stores", "tx_per_second", MAIN_MIN_SPEED),
    Target("collecting", "a million accounts, while the collector runs: tx/s", "tx_per_second", MIN_SPEED),
    Target("collecting", "share of validators whose collector ran", "collecting"),
    Target("steady", "a steady 1,000 a second, default block interval: CPU of all four per transfer, µs", "cpu_us_per_tx", MAX_COST),
    Target("steady", "its tx/s", "tx_per_second"),
    Target("unpaced", "the same without a pause between blocks: CPU, µs", "cpu_us_per_tx"),
    Target("unpaced", "its tx/s", "tx_per_second"),
    Target("first", "the first 90 s of load: tx/s", "tx_per_second", MIN_SPEED),
    Target("one", "one in flight: median latency, ms", "p50_ms", MAIN_MAX_COST),
    Target("one young", "the same with young stores", "p50_ms", MAIN_MAX_COST),
    *(Target(command, f"`adn {command}`: CPU, s", "cpu_seconds", MAX_COST) for command in COMMANDS),
    Target("guard", "resident MiB: 1,000 in flight", "resident_mb", MAX_COST),
    Target("guard", "the largest without mapped files", "anonymous_mb"),
    Target("collecting", "resident MiB: a million accounts", "resident_mb", MAX_COST),
    Target("collecting", "the largest without mapped files", "anonymous_mb"),
    Target("first", "all bytes that a validator writes per transfer, in the first 90 s", "written_bytes_per_tx"),
    Target("collecting", "the same among a million accounts", "written_bytes_per_tx"),
]


def say(line: str) -> None:
    print(time.strftime("%H:%M:%S"), line, file=sys.stderr, flush=True)


# --- running adn ------------------------------------------------------------------------------------------------------


@contextlib.contextmanager
def started(checkout: Path, *arguments: Any, **streams: Any) -> Iterator[subprocess.Popen]:
    """Runs adn. Afterwards stops it, and kills any nodes that it has left behind, which would disturb the next run."""
    process = subprocess.Popen([checkout / "adn", *map(str, arguments)], stdin=subprocess.DEVNULL, start_new_session=True, **streams)
    try:
        yield process
    finally:
        signal_all(process, signal.SIGCONT)
        process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(120)
        if arguments[0] == "bench" or process.poll() is None:
            signal_all(process, signal.SIGKILL)
        process.wait()


def signal_all(process: subprocess.Popen, number: int) -> None:
    with contextlib.suppress(OSError):
        os.killpg(process.pid, number)


def await_report(process: subprocess.Popen, out: IO[bytes]) -> Json:
    if process.wait(RUN_TIMEOUT_SECONDS) != 0:
        raise subprocess.CalledProcessError(process.returncode, " ".join(map(str, process.args[:2])))
    out.seek(0)
    # The JVM may print warnings before or after the report.
    text = out.read().decode(errors="replace")
    return json.JSONDecoder().raw_decode(text, ("\n" + text).index("\n{"))[0]


def adn(checkout: Path, *arguments: Any) -> Json:
    with tempfile.TemporaryFile() as out, started(checkout, *arguments, "-o", "json", stdout=out) as process:
        return await_report(process, out)


def turns(checkout: Path, arguments: list[str]) -> Iterator[Json | None]:
    """Runs a benchmark. Freezes it and its nodes before each load, and yields None. Yields the report last."""
    say(f"{checkout}/adn bench {' '.join(arguments)}")
    with tempfile.TemporaryFile() as out:
        with started(checkout, "bench", *arguments, "-o", "json", stdout=out, stderr=subprocess.PIPE, text=True) as process, process.stderr:
            for line in process.stderr:
                if line.startswith("Warming up"):
                    signal_all(process, signal.SIGSTOP)
                    yield None
                    signal_all(process, signal.SIGCONT)
                say(f"{checkout.name}: {line.rstrip()}")
            yield await_report(process, out)


def git(checkout: Path, *arguments: Any) -> str:
    return subprocess.check_output(["git", "-C", checkout, *arguments], text=True).strip()


def baseline(commit: str, given: Path | None) -> Path:
    """Returns a checkout of the commit. Its launcher builds it on first use."""
    wanted = git(ROOT, "rev-parse", commit + "^{commit}")
    checkout = given.resolve() if given else WORK / wanted
    if not given and not (checkout / "adn").exists():
        shutil.rmtree(checkout, ignore_errors=True)
        git(ROOT, "clone", "--quiet", "--shared", "--no-checkout", ROOT, checkout)
        git(checkout, "checkout", "--quiet", "--detach", wanted)
    if git(checkout, "rev-parse", "HEAD") != wanted or git(checkout, "status", "--porcelain", "--untracked-files=no"):
        sys.exit(f"{checkout} is not an unchanged checkout of {commit}")
    return checkout


def find_jars(checkout: Path) -> Path:
    return checkout / "target" / BUILD


def train(checkout: Path) -> None:
    """Builds a checkout and trains its AOT cache, unless both are current, so that no measured run pays for that."""
    say(f"preparing {checkout}")
    try:
        adn(checkout, "bench", "train")
    except subprocess.CalledProcessError as failure:
        if failure.returncode != USAGE_ERROR:
            raise
        say("this JVM cannot use an AOT cache")


def children_seconds() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def time_command(checkout: Path, command: str) -> float:
    before = children_seconds()
    subprocess.run([checkout / "adn", *command.split()], stdout=subprocess.DEVNULL, check=True)
    return children_seconds() - before


# --- results ----------------------------------------------------------------------------------------------------------


def machine() -> str:
    cpus = Path("/proc/cpuinfo")
    model = re.search(r"model name\s*: (.*)", cpus.read_text() if cpus.exists() else "")
    return f"{os.cpu_count()} cores of {model[1] if model else os.uname().machine}"


def record(file: Path, checkouts: dict[str, Path], job: str, work: Iterator[tuple[str, str, Json]]) -> bool:
    """Saves the run, side and report of each result of a job. A failure is only printed, so that the other jobs go on."""
    try:
        reports = list(work)
    except (subprocess.SubprocessError, OSError, ValueError) as failure:
        say(f"{job}: FAILED: {failure}")
        return False
    file.parent.mkdir(parents=True, exist_ok=True)
    commits = {side: git(checkout, "describe", "--always", "--abbrev=8", "--dirty", "--exclude=*") for side, checkout in checkouts.items()}
    with file.open("a") as out:
        for run, side, report in reports:
            saved = {"job": job, "run": run, "side": side, "commit": commits[side], "date": time.strftime("%Y-%m-%d"), "machine": machine()}
            out.write("\n" + json.dumps(saved | {"report": report}))  # The line break comes first, in case the last write was cut off.
            say(f"{run} {side}: {json.dumps(figures(report))}")
    return True


def run_alone(run: str) -> Iterator[tuple[str, str, Json]]:
    say(f"{run}: adn bench {MEASURED[run]}")
    yield run, "new", adn(ROOT, "bench", *MEASURED[run].split())


def time_commands(checkouts: dict[str, Path], rounds: int) -> Iterator[tuple[str, str, Json]]:
    for command in COMMANDS:
        for checkout in checkouts.values():  # A checkout's class archive suits the command that has written it.
            for archive in find_jars(checkout).glob("cds-[0-9]*.jsa"):
                archive.unlink()
            time_command(checkout, command)
        for side in list(checkouts) * rounds:
            yield command, side, {"cpu_seconds": round(time_command(checkouts[side], command), 4)}


def name_network(given: argparse.Namespace, network: str, side: str) -> list[str]:
    options = (SHORT_NETWORKS if given.short else NETWORKS)[network]
    return [*AGREEMENT.split(), *options.split(), "--keep", str(given.results.resolve() / side)]


def load_in_turn(given: argparse.Namespace, builds: dict[str, Path], network: str, rounds: int) -> Iterator[tuple[str, str, Json]]:
    runs, (first, *later) = zip(*(phase for load in TURNS[network] for phase in load.plan_phases(rounds, given.short)))
    phases = [f"--{option}" for option in first.split(",")] + [f"--then={options}" for options in later]
    with contextlib.ExitStack() as stack:
        sides = [stack.enter_context(contextlib.closing(turns(builds[side], name_network(given, network, side) + phases))) for side in builds]
        *_, reports = zip(*sides)
    for side, report in zip(builds, reports):
        then = report.pop("then")
        yield from ((run, side, measured) for run, measured in zip(runs, [report, *then.values()]) if run)


def recorded(file: Path) -> list[Json]:
    runs = []
    for line in file.read_text().splitlines() if file.exists() else []:
        with contextlib.suppress(ValueError):
            runs.append(json.loads(line))
    return runs


def figures(report: Json) -> Json:
    flat = {"anonymous_mb": max(report.get("anonymous_mb_each_30_s", []), default=None), **report, **report.get("traffic", {})}
    if isinstance(flat.get("resident_mb"), list):
        flat["resident_mb"] = statistics.mean(flat["resident_mb"])
    return {name: flat[name] for name in FIGURES if flat.get(name) is not None}


def summarize(runs: list[Json]) -> Json:
    """Returns each figure as a list with one value for each round, and where the figures come from."""
    summary: Json = {}
    for run in runs:
        for name, value in (("date", run["date"]), ("machine", run["machine"]), (run["side"], run["commit"])):
            if value not in summary.setdefault(name, []):
                summary[name].append(value)
        for name, value in figures(run["report"]).items():
            summary.setdefault(f"{run['run']} {run['side']}", {}).setdefault(name, []).append(value)
    for side in SIDES:
        if local := median(summary, "guard", side, "tx_per_second"):
            shares = [round(remote / local, 3) for remote in values(summary, "remote", side, "tx_per_second")]
            summary.setdefault(f"remote {side}", {})["local_share"] = shares
    return summary


def values(summary: Json, run: str, side: str, figure: str) -> list[float]:
    return summary.get(f"{run} {side}", {}).get(figure, [])


def median(summary: Json, run: str, side: str, figure: str) -> float | None:
    found = values(summary, run, side, figure)
    return statistics.median(found) if found else None


# --- tables -----------------------------------------------------------------------------------------------------------


def number(value: float | None) -> str:
    return "" if value is None else f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def table(head: list[str], rows: list[list[str]]) -> str:
    if not rows:
        return "Not measured yet.\n"
    lines = [head, ["---"] + ["---:"] * (len(head) - 1), *rows]
    return "".join("| " + " | ".join(line) + " |\n" for line in lines)


def verdict(summary: Json, target: Target) -> str:
    ratio = target.ratio(summary)
    if target.must is None:
        return ""
    if ratio is None:
        return "not measured"
    if target.run == "collecting" and any((median(summary, target.run, side, "collecting") or 0) < 0.5 for side in SIDES):
        return "**the collector did not run**"
    return "met" if (ratio >= target.must if target.is_lower_bound() else ratio <= target.must) else "**missed**"


def choose_exit_code(verdicts: set[str]) -> int:
    if verdicts - {"", "met", "**missed**"}:
        return 1
    return TARGET_MISSED if "**missed**" in verdicts else 0


def targets_table(summary: Json) -> str:
    rows = []
    for target in TARGETS:
        rounds = target.rounds(summary)
        old, new = (median(summary, target.run, side, target.figure) for side in SIDES)
        ratio = number(target.ratio(summary))
        each = [" / ".join(map(number, side)) for side in rounds]
        must = f"{'≥' if target.is_lower_bound() else '≤'} {target.must}" if target.must else ""
        rows.append([target.label, number(old), number(new), ratio, must, verdict(summary, target), *each])
    return table(["", "old", "new", "ratio", "must", "verdict", "old rounds", "new rounds"], rows) + "\n" + origin(summary)


def origin(summary: Json) -> str:
    if "date" not in summary:
        return "Not measured yet.\n"
    date, cpu, old, new = (", ".join(summary.get(name, [])) for name in ("date", "machine", *SIDES))
    text = f"Measured on {cpu}. Dates: {date}. Commits: {new}{old and ', against ' + old}.\n"
    runs = [*MEASURED, *(load.run for loads in TURNS.values() for load in loads)]
    disturbed = [run for run in runs if any(busy > MAX_OTHERS_BUSY for side in SIDES for busy in values(summary, run, side, "others_busy"))]
    return text + (f"Other processes disturbed these runs: {', '.join(disturbed)}.\n" if disturbed else "")


def loads_table(summary: Json) -> str:
    columns = ("tx_per_second", "p50_ms", "p99_ms", "anonymous_mb")
    rows = [[label, *(number(median(summary, run, "new", name)) for name in columns)] for run, label in LOADS.items() if f"{run} new" in summary]
    return table(["network and load", "tx/s", "median latency, ms", "99th percentile, ms", "memory, MiB"], rows)


class Row(NamedTuple):
    """A row with a column for each committee. `value` gets the measured figure and the number of validators."""

    label: str
    run: str
    figure: str
    value: Callable[[float, int], float] = lambda figure, _: figure


def link_mbit(received_kbit: float, validators: int) -> float:
    """Returns the smallest usual link with twice the traffic of a validator at which all transfers enter."""
    needed = 2 * (received_kbit / 1e3 + (validators - 1) * RATE * TRANSFER_BYTES * 8 / 1e6)
    return next((size for size in (25, 50, 100, 250, 500, 1000) if size >= needed), needed)


MEMBER_ROWS = [
    Row("committed transfers a second", "member", "tx_per_second"),
    Row("median latency, ms", "member", "p50_ms"),
    Row("CPU per transfer, µs", "member", "cpu_us_per_tx"),
    Row("busy cores", "member", "cores_per_validator"),
    Row("memory, MiB", "member", "anonymous_mb"),
    Row("bytes received per transfer", "member", "received_bytes_per_tx"),
    Row("traffic received, kbit/s", "member", "received_kbit"),
    Row("idle: traffic received, kbit/s", "idle", "received_kbit"),
    Row("idle: disk growth, MB a day", "growth", "disk_mb_per_day"),
]
RENT_ROWS = [
    Row("cores", "member", "cores_per_validator", lambda busy, _: 2 * math.ceil(4 * busy / 2)),
    Row("memory, GiB", "member", "anonymous_mb", lambda mib, _: math.ceil(1 + 2 * mib / 1024)),
    Row("link in each direction, Mbit/s", "member", "received_kbit", link_mbit),
    Row("traffic in each direction, GB a month", "member", "received_kbit", lambda kbit, _: math.ceil(kbit / 8e6 * 86400 * 30)),
    Row("SSD for a year of empty blocks, GB", "growth", "disk_mb_per_day", lambda mb, _: math.ceil(mb * 365 / 1e3)),
]


def committees_table(summary: Json, rows: list[Row]) -> str:
    def cell(row: Row, validators: int) -> str:
        found = median(summary, f"{row.run}-{validators}", "new", row.figure)
        return "not measured" if found is None else number(row.value(found, validators))

    return table(["validators", *map(str, COMMITTEES)], [[row.label, *(cell(row, size) for size in COMMITTEES)] for row in rows])


def page_parts(summary: Json) -> dict[str, str]:
    """Returns the generated parts of docs/background/performance.md, by the name in their markers."""
    rent, member = committees_table(summary, RENT_ROWS), committees_table(summary, MEMBER_ROWS)
    return {"rent": rent, "member": member, "loads": loads_table(summary), "origin": origin(summary)}


# --- commands ---------------------------------------------------------------------------------------------------------


def prepare_builds(given: argparse.Namespace, builds: dict[str, Path], networks: list[str]) -> None:
    for side, build in builds.items():
        train(build)
        for network in networks:
            adn(build, "bench", *name_network(given, network, side), "--prepare")


def compare(given: argparse.Namespace) -> int:
    """run the old and the new build in turn, and print the table (about 30 minutes on two cores, and 15 to prepare)"""
    file, checkouts = given.results / "compare.jsonl", {"old": baseline(given.commit, given.baseline_dir), "new": ROOT}
    if file.exists() and not given.resume:
        say(f"earlier results moved to {file.rename(file.with_name(f'compare-{time.time_ns()}.jsonl'))}")
    earlier, old = recorded(file), git(checkouts["old"], "rev-parse", "HEAD")
    if any(run["side"] == "old" and not old.startswith(run["commit"]) for run in earlier):
        sys.exit(f"{file} holds a comparison with another commit; leave out --resume")
    done = {run.get("job") for run in earlier}
    due = [(name, start) for start in range(given.starts) for name in given.only if f"{name} {start + 1}" not in done]
    networks = [name for name in given.only if name in NETWORKS]
    if networks:
        prepare_builds(given, checkouts, networks)
    failures = 0
    for name, start in due:
        order = SIDES[::-1] if start % 2 else SIDES
        rounds = 1 if given.short else ROUNDS[start % 2]
        if name in NETWORKS:
            work = load_in_turn(given, {side: checkouts[side] for side in order}, name, rounds)
        else:
            work = time_commands({side: checkouts[side] for side in order}, rounds)
        failures += not record(file, checkouts, f"{name} {start + 1}", work)
    if failures:
        say(f"{failures} runs failed; add --resume to repeat them")
    code = show(given)
    if failures:
        return 1
    return 0 if given.short or not given.starts else code


def show(given: argparse.Namespace) -> int:
    """print the table of a finished, running or interrupted comparison"""
    summary = summarize(recorded(given.results / "compare.jsonl"))
    print(targets_table(summary))
    asked = [load.run for name in given.only for load in TURNS.get(name, [])] + [*(COMMANDS if "commands" in given.only else ())]
    return choose_exit_code({verdict(summary, target) for target in TARGETS if target.run in asked})


def measure(given: argparse.Namespace) -> int:
    """measure the loads and committees that the comparison leaves out, on this checkout only (about 15 minutes)"""
    train(ROOT)
    return 0 if all([record(given.results / "measure.jsonl", {"new": ROOT}, run, run_alone(run)) for run in given.only]) else 1


def write(given: argparse.Namespace) -> int:
    """save the results, if there are any, in docs/background/performance.json; then regenerate the tables from that file"""
    saved, page = DOCS / "performance.json", DOCS / "performance.md"
    compared = [run for run in recorded(given.results / "compare.jsonl") if run["side"] == "new"]
    newest = {run["run"]: run for run in recorded(given.results / "measure.jsonl")}
    summary, fresh = json.loads(saved.read_text()), summarize([*compared, *newest.values()])
    if any(f"{run} new" in summary and f"{run} new" not in fresh for run in MEASURED | LOADS):  # Earlier figures stay, with their origin.
        fresh |= {name: list(dict.fromkeys(summary[name] + fresh.get(name, []))) for name in ("date", "machine", "new")}
    summary |= fresh
    saved.write_text("{\n" + ",\n".join(f"  {json.dumps(name)}: {json.dumps(value)}" for name, value in summary.items()) + "\n}\n")
    text = page.read_text(encoding="utf-8")
    for name, part in page_parts(summary).items():
        begin, end = f"<!-- {name} -->\n", f"<!-- end of {name} -->\n"
        text = f"{text[: text.index(begin)]}{begin}\n{part}\n{text[text.index(end) :]}"
    page.write_text(text, encoding="utf-8")
    return 0


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, epilog="The exit code is 1 if a run fails, and 3 if a must is missed.")
    commands = parser.add_subparsers(required=True, dest="command")
    for name, action, runs in (("compare", compare, COMPARED), ("table", show, COMPARED), ("measure", measure, MEASURED), ("write", write, {})):
        command = commands.add_parser(name, help=action.__doc__, description=action.__doc__)
        command.set_defaults(action=action)
        command.add_argument("--results", type=Path, default=WORK, metavar="DIR", help="the results folder (default: target/performance)")
        if runs:
            command.add_argument("--only", nargs="+", choices=list(runs), default=list(runs), help="only these runs")
        if action is compare:
            command.add_argument("commit", nargs="?", default=BASELINE, help=f"the old build (default: {BASELINE})")
            command.add_argument("--baseline-dir", type=Path, metavar="DIR", help="an existing checkout of that commit")
            command.add_argument("--starts", type=int, default=2, help="starts of each network, with 3 and 2 rounds; 0 only prepares (default: 2)")
            command.add_argument("--short", action="store_true", help="only try the script, in DIR/short: one round, small counts, no musts")
            command.add_argument("--resume", action="store_true", help="keep the recorded runs, and make only the missing ones")
    given = parser.parse_args(arguments)
    if getattr(given, "short", False):
        given.results, given.starts = given.results / "short", min(given.starts, 1)
    return given.action(given)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the running benchmark is stopped too
    sys.exit(main(sys.argv[1:]))
