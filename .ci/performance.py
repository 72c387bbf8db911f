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
BASELINE = "3b6ee083d"
SIDES = ("old", "new")

USAGE_ERROR = 2  # an exit code of adn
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
HEAVY = f"{AGREEMENT} --window 1000"
# A network of a million accounts is founded once for each build, and kept in the results folder.
MILLION = f"{HEAVY} --via p2p --accounts 1000000 --keep {{results}}/{{side}}"


class Load(NamedTuple):
    """A value of `--then`. It runs for `settle` seconds without a measurement, and then for `seconds` in each round."""

    run: str
    options: str
    settle: int
    seconds: int


COMPARED = {
    # As a peer, the client is untrusted. Its budget (WorkBudget) would hold warm validators of any build at 2,400 tx/s.
    "guard": f"{HEAVY} --via batch --warm-up 0 --seconds 165",
    "million": f"{MILLION} --warm-up 0 --seconds 45",
    "idle": "idle --warm-up 8 --seconds 6",
}
# A machine's speed drifts by a third within minutes. So these networks start only once for each build, and take short turns.
TURNS = {
    "guard": [
        Load("guard", "window=1000,via=batch,warm-up=2", 13, 24),
        Load("fifty", "window=50,via=batch,warm-up=2", 10, 5),
        Load("one", "window=1,warm-up=1", 15, 4),
        Load("slow", "window=1,sync-delay-ms=2,warm-up=1", 1, 2),
    ],
    "million": [Load("million", "window=1000,via=p2p,warm-up=2", 13, 10)],
}
MEASURED = {
    "uplink": f"{DISTANT} --validators 7 --uplink-kbit 1540 --rate 100 --warm-up 15 --seconds 20",
    "stopped": f"{DISTANT} --chain delta --stopped 1 --window 20 --warm-up 10 --seconds 12",
    "observer": f"{DISTANT} --validators 7 --entry observer --rate 40 --warm-up 6 --seconds 9",
    "sole": f"{AGREEMENT} --validators 1 --window 2000 --accounts 4000 --via batch --warm-up 15 --seconds 8",
    # PageCollector starts when the oldest kept state has replaced the pages three times, which the compared run does not reach.
    "collector": f"{MILLION} --set adn.state.keep-heights=100 --warm-up 60 --seconds 180",
    **{f"member-{size}": f"{MEMBER} {size}" for size in COMMITTEES},
    **{f"idle-{size}": f"{IDLE} {size}" for size in COMMITTEES},
    **{f"growth-{size}": f"store idle --committee {size}" for size in COMMITTEES},
}
RUNS = COMPARED | MEASURED
LOADS = {
    "uplink": "7 validators, default timing, 50 ms, uplinks of 1.54 Mbit/s, 100 tx/s offered",
    "observer": "7 validators, default timing, 50 ms, 40 tx/s offered to an observer",
    "stopped": "Delta, 1 of 4 validators down, default timing, 50 ms, 20 in flight",
    "sole": "1 validator, 2,000 in flight, in batches",
    "one": "4 validators, one in flight",
    "fifty": "4 validators, 50 in flight, in batches",
    "guard": "4 validators, 1,000 in flight, in batches",
    "million": "4 validators, 1,000 in flight, from peers, a million accounts",
    "collector": "the same, while old states are deleted",
}

# The keys of the reports that docs/background/performance.json keeps.
FIGURES = """tx_per_second p50_ms p99_ms cpu_us_per_tx cores_per_validator anonymous_mb received_bytes_per_tx received_kbit
             disk_mb_per_day written_bytes_per_tx others_busy validators_busy client_busy syncs_per_block resident_mb
             wake_ups_per_second compiler_wake_ups_per_second status_cpu_seconds""".split()


class Target(NamedTuple):
    """A bound on the ratio of a new figure to the old one: a lower bound for throughput, and an upper bound for a cost."""

    run: str
    label: str
    figure: str
    must: float
    of_means: bool = False  # LevelDB merges its tables in bursts, which a median may leave out

    def rounds(self, summary: Json) -> tuple[list[float], list[float]]:
        return values(summary, self.run, "old", self.figure), values(summary, self.run, "new", self.figure)

    def middle(self, rounds: list[float]) -> float | None:
        return (statistics.mean if self.of_means else statistics.median)(rounds) if rounds else None

    def ratio(self, summary: Json) -> float | None:
        """Returns the median of the rounds' ratios, or the ratio of the means. A run that commits nothing reports 0, and has none."""
        old, new = self.rounds(summary)
        if len(old) != len(new) or min(old + new, default=0) <= 0:
            return None
        return sum(new) / sum(old) if self.of_means else statistics.median(after / before for before, after in zip(old, new))

    def is_lower_bound(self) -> bool:
        return self.figure.endswith("tx_per_second")


TARGETS = [
    Target("one", "one in flight: median latency, ms", "p50_ms", 0.7),
    Target("slow", "the same, with syncs 2 ms slower", "p50_ms", 0.85),
    Target("fifty", "50 in flight, in batches: tx/s", "tx_per_second", 1.25),
    Target("guard", "1,000 in flight, after three minutes: tx/s", "tx_per_second", 1.15),
    Target("guard", "the same, mean of the rounds", "tx_per_second", 1.15, of_means=True),
    Target("guard", "the same: bytes written per transfer", "written_bytes_per_tx", 0.7, of_means=True),
    Target("million", "a million accounts: tx/s", "tx_per_second", 1.2),
    Target("idle", "idle sole validator: wake-ups a second, without the JIT compiler's", "wake_ups_per_second", 0.25),
    Target("idle", "`adn status`: CPU, s", "status_cpu_seconds", 0.7),
    Target("guard", "resident MiB: 1,000 in flight", "resident_mb", 1.1),
    Target("million", "resident MiB: a million accounts", "resident_mb", 1.1),
    Target("idle", "resident MiB: idle", "resident_mb", 1.1),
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


def prepare(checkout: Path) -> None:
    """Builds a checkout and trains its AOT cache, unless both are current, so that no measured run pays for that."""
    say(f"preparing {checkout}")
    try:
        adn(checkout, "bench", "train")
    except subprocess.CalledProcessError as failure:
        if failure.returncode != USAGE_ERROR:
            raise
        say("this JVM cannot use an AOT cache")


def command_of(run: str, side: str, results: Path) -> list[str]:
    words = [word.format(results=results.resolve(), side=side) for word in RUNS[run].split()]
    say(f"{run} {side}: adn bench {' '.join(words)}")
    return words


# --- results ----------------------------------------------------------------------------------------------------------


def machine() -> str:
    cpus = Path("/proc/cpuinfo")
    model = re.search(r"model name\s*: (.*)", cpus.read_text() if cpus.exists() else "")
    return f"{os.cpu_count()} cores of {model[1] if model else os.uname().machine}"


def record(file: Path, checkouts: dict[str, Path], run: str, rounds: int) -> bool:
    """Runs a benchmark on each side in turn, and saves the reports. A failure is only printed, so that the other runs go on."""
    try:
        reports = list((on_same_networks if run in TURNS else from_scratch)(checkouts, run, rounds, file.parent))
    except (subprocess.SubprocessError, OSError, ValueError) as failure:
        say(f"{run}: FAILED: {failure}")
        return False
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("a") as out:
        for name, side, report in reports:
            commit = git(checkouts[side], "describe", "--always", "--abbrev=8", "--dirty", "--exclude=*")
            saved = {"run": name, "side": side, "commit": commit, "date": time.strftime("%Y-%m-%d"), "machine": machine(), "report": report}
            out.write("\n" + json.dumps(saved))  # The line break comes first, in case the last write was cut off.
            say(f"{name} {side}: {json.dumps(figures(report))}")
    return True


def from_scratch(checkouts: dict[str, Path], run: str, rounds: int, results: Path) -> Iterator[tuple[str, str, Json]]:
    for side in list(checkouts) * rounds:
        yield run, side, adn(checkouts[side], "bench", *command_of(run, side, results))


def on_same_networks(checkouts: dict[str, Path], run: str, rounds: int, results: Path) -> Iterator[tuple[str, str, Json]]:
    plan = [(load, n) for load in TURNS[run] for n in range(rounds + 1)]
    then = [f"--then={load.options},seconds={load.seconds if n else load.settle}" for load, n in plan]
    with contextlib.ExitStack() as stack:
        sides = [stack.enter_context(contextlib.closing(turns(checkouts[side], command_of(run, side, results) + then))) for side in checkouts]
        *_, reports = zip(*sides)
    for position, (load, n) in enumerate(plan, 1):
        if n:
            yield from ((load.run, side, report["then"][str(position)]) for side, report in zip(checkouts, reports))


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
    if ratio is None:
        return "not measured"
    return "met" if (ratio >= target.must if target.is_lower_bound() else ratio <= target.must) else "**missed**"


def targets_table(summary: Json) -> str:
    rows = []
    for target in TARGETS:
        rounds = target.rounds(summary)
        old, new = map(target.middle, rounds)
        ratio = number(target.ratio(summary))
        each = [" / ".join(map(number, side)) for side in rounds]
        must = f"{'≥' if target.is_lower_bound() else '≤'} {target.must}"
        rows.append([target.label, number(old), number(new), ratio, must, verdict(summary, target), *each])
    return table(["", "old", "new", "ratio", "must", "verdict", "old rounds", "new rounds"], rows) + "\n" + origin(summary)


def origin(summary: Json) -> str:
    if "date" not in summary:
        return "Not measured yet.\n"
    date, cpu, old, new = (", ".join(summary.get(name, [])) for name in ("date", "machine", *SIDES))
    text = f"Measured on {cpu}. Dates: {date}. Commits: {new}{old and ', against ' + old}.\n"
    disturbed = [run for run in RUNS | LOADS if any(busy > MAX_OTHERS_BUSY for side in SIDES for busy in values(summary, run, side, "others_busy"))]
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


def compare(given: argparse.Namespace) -> bool:
    """run the old and the new build in turn, and print the table (about 25 minutes on two cores)"""
    file, checkouts = given.results / "compare.jsonl", {"old": baseline(given.commit, given.baseline_dir), "new": ROOT}
    if file.exists() and not given.resume:
        say(f"earlier results moved to {file.rename(file.with_name(f'compare-{time.time_ns()}.jsonl'))}")
    earlier, old = recorded(file), git(checkouts["old"], "rev-parse", "HEAD")
    if any(run["side"] == "old" and not old.startswith(run["commit"]) for run in earlier):
        sys.exit(f"{file} holds a comparison with another commit; leave out --resume")
    due = [name for name in given.only if all(run["run"] != name for run in earlier)]
    for checkout in checkouts.values() if due else []:
        prepare(checkout)
    failures = sum(not record(file, checkouts, run, given.rounds) for run in due)
    if failures:
        say(f"{failures} runs failed; add --resume to repeat them")
    return show(given) and not failures


def show(given: argparse.Namespace) -> bool:
    """print the table of a finished, running or interrupted comparison"""
    summary = summarize(recorded(given.results / "compare.jsonl"))
    print(targets_table(summary))
    asked = {*given.only, *(load.run for run in given.only for load in TURNS.get(run, []))}
    return all(verdict(summary, target) == "met" for target in TARGETS if target.run in asked)


def measure(given: argparse.Namespace) -> bool:
    """measure the loads and committees that the comparison leaves out, on this checkout only (about 15 minutes)"""
    prepare(ROOT)
    return all([record(given.results / "measure.jsonl", {"new": ROOT}, run, 1) for run in given.only])


def write(given: argparse.Namespace) -> bool:
    """save the results, if there are any, in docs/background/performance.json; then regenerate the tables from that file"""
    saved, page = DOCS / "performance.json", DOCS / "performance.md"
    compared = [run for run in recorded(given.results / "compare.jsonl") if run["side"] == "new"]
    newest = {run["run"]: run for run in recorded(given.results / "measure.jsonl")}
    summary, fresh = json.loads(saved.read_text()), summarize([*compared, *newest.values()])
    if any(f"{run} new" in summary and f"{run} new" not in fresh for run in RUNS):  # Earlier figures stay, with their origin.
        fresh |= {name: list(dict.fromkeys(summary[name] + fresh.get(name, []))) for name in ("date", "machine", "new")}
    summary |= fresh
    saved.write_text("{\n" + ",\n".join(f"  {json.dumps(name)}: {json.dumps(value)}" for name, value in summary.items()) + "\n}\n")
    text = page.read_text(encoding="utf-8")
    for name, part in page_parts(summary).items():
        begin, end = f"<!-- {name} -->\n", f"<!-- end of {name} -->\n"
        text = f"{text[: text.index(begin)]}{begin}\n{part}\n{text[text.index(end) :]}"
    page.write_text(text, encoding="utf-8")
    return True


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__, epilog="The exit code is 1 if a run fails or a must is not met.")
    commands = parser.add_subparsers(required=True, dest="command")
    for name, action, runs in (("compare", compare, COMPARED), ("table", show, COMPARED), ("measure", measure, MEASURED), ("write", write, {})):
        command = commands.add_parser(name, help=action.__doc__, description=action.__doc__)
        command.set_defaults(action=action)
        command.add_argument("--results", type=Path, default=WORK, metavar="DIR", help="the results folder (default: target/performance)")
        if runs:
            command.add_argument("--only", nargs="+", choices=list(COMPARED | runs), default=list(runs), help="only these runs")
        if action is compare:
            command.add_argument("commit", nargs="?", default=BASELINE, help=f"the old build (default: {BASELINE})")
            command.add_argument("--baseline-dir", type=Path, metavar="DIR", help="an existing checkout of that commit")
            command.add_argument("--rounds", type=int, default=5, help="a ratio is the median of the rounds' ratios (default: 5)")
            command.add_argument("--resume", action="store_true", help="keep the recorded runs, and make only the missing ones")
    given = parser.parse_args(arguments)
    return 0 if given.action(given) else 1


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the running benchmark is stopped too
    sys.exit(main(sys.argv[1:]))
