#!/usr/bin/env python3
"""Compare the speed of this checkout with an earlier commit, and generate the figures of docs/performance.md.

Each result is appended to a file in the results folder as soon as its run has finished. Use an idle machine, and do not
change the sources meanwhile, because the launcher would rebuild them. Needs only Python 3.9 or newer.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any, Callable, Iterator, NamedTuple

Json = dict[str, Any]

ROOT = Path(__file__).resolve().parent.parent
DOCS = ROOT / "docs"
WORK = ROOT / "target" / "performance"
BASELINE = "6da9f1e7"
SIDES = ("old", "new")

USAGE_ERROR = 2  # an exit code of adn
RUN_TIMEOUT_SECONDS = 900
MAX_OTHERS_BUSY = 0.1  # the share of the CPU that other processes may use before a run is flagged
CATCH_UP_MUST = 2  # catching up, as a multiple of the throughput of the loaded network

# The arguments of `adn bench` for each run. COMPARED runs use both builds, and MEASURED runs only this checkout.
COMPARED = {
    "p2p": "agreement --window 1000 --via p2p --warm-up 80 --floor-seconds 0",
    "rest": "agreement --window 50 --floor-seconds 0",
    "single": "agreement --window 1 --floor-seconds 0",
    "million": "agreement --window 1000 --via p2p --accounts 1000000 --floor-seconds 0",
    "genesis": "genesis --accounts 1000000",
}
MEASURED = {
    "catch-up": "catch-up",
    "catch-up-peak": "catch-up --blocks 500 --transfers 500",
    "delay": "agreement --delay-ms 50 --window 1000 --via p2p --warm-up 25 --seconds 15 --then 1,rest,256 --floor-seconds 0",
    "floor": "floor --transactions 500 --warm-up 15 --seconds 15",
}
LOADS = {"p2p": "1,000 outstanding", "million": "1,000, a million accounts", "rest": "50 outstanding, REST", "single": "1 outstanding, REST"}

# The keys of the reports that docs/performance.json keeps.
FIGURES = """window blocks transfers_per_block tx_per_second blocks_per_second p50_ms p99_ms cpu_us_per_tx anonymous_mb
             join_s first_start_s others_busy""".split()


class Target(NamedTuple):
    """A bound on the ratio of new to old. `must` is required and `aim` is hoped for."""

    label: str
    run: str
    figure: str
    must: float
    aim: float

    @property
    def higher_is_better(self) -> bool:
        return self.aim > self.must

    def reaches(self, ratio: float, bound: float) -> bool:
        return ratio >= bound if self.higher_is_better else ratio <= bound


TARGETS = [
    Target("tx/s, 1,000 outstanding", "p2p", "tx_per_second", 1.75, 2.5),
    Target("CPU per transaction, 1,000 outstanding, µs", "p2p", "cpu_us_per_tx", 0.55, 0.4),
    Target("tx/s, 50 outstanding over REST", "rest", "tx_per_second", 1.75, 2.5),
    Target("tx/s, 1 outstanding over REST", "single", "tx_per_second", 1.2, 2),
    Target("tx/s, 1,000 outstanding, a million accounts", "million", "tx_per_second", 2, 3),
    Target("joining with a million accounts, s", "genesis", "join_s", 0.5, 0.2),
    Target("first start with a million accounts, s", "genesis", "first_start_s", 0.5, 0.2),
    Target("memory under load without mapped files, MiB", "p2p", "anonymous_mb", 1.1, 0.8),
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
        process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(120)
        if arguments[0] == "bench" or process.poll() is None:
            with contextlib.suppress(OSError):
                os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def adn(checkout: Path, *arguments: Any) -> Json:
    with tempfile.TemporaryFile() as out:
        with started(checkout, *arguments, "-o", "json", stdout=out) as process:
            if process.wait(RUN_TIMEOUT_SECONDS) != 0:
                raise subprocess.CalledProcessError(process.returncode, f"{checkout}/adn {arguments[0]}")
        out.seek(0)
        # The JVM may print warnings before or after the report.
        text = out.read().decode(errors="replace")
        return json.JSONDecoder().raw_decode(text, ("\n" + text).index("\n{"))[0]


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


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def delta_height(port: int) -> int:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with direct.open(f"http://127.0.0.1:{port}/devnet/delta/height/latest", timeout=10) as answer:
            return int(json.load(answer)["height"])
    except OSError:
        return -1


def run_one_validator(checkout: Path) -> None:
    """Runs `adn start` until both chains have blocks. Builds with a class-data archive write it when this node stops."""
    with tempfile.TemporaryDirectory() as folder:
        home, genesis, port = Path(folder, "home"), Path(folder, "genesis"), free_port()
        ports = ["--p2p-host", "127.0.0.1", "--p2p-port", free_port(), "--rest-port", port, "--admin-port", 0]
        governor = adn(checkout, "init", "--network", "devnet", "--home", home, *ports)["validator"]["address"]
        create = "genesis create --network devnet --generation 0 --block-interval-ms 100".split()
        adn(checkout, *create, "--governor", governor, "--out", genesis)
        shutil.copy(genesis / "pins.json", home / "config")
        adn(checkout, "genesis", "import", genesis / "genesis.pair", "--home", home)
        deadline = time.monotonic() + RUN_TIMEOUT_SECONDS
        with started(checkout, "start", "--home", home, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as node:
            while delta_height(port) < 2:
                if node.poll() is not None or time.monotonic() > deadline:
                    sys.exit(f"a validator of {checkout} produced no blocks")
                time.sleep(0.2)


def prepare(checkout: Path) -> None:
    """Builds a checkout and lets it create its class-data archive or AOT cache, so that no measured run pays for that."""
    say(f"preparing {checkout}")
    commands = subprocess.check_output([checkout / "adn", "bench", "--help"], text=True)
    if re.search(r"^ +train ", commands, re.MULTILINE):
        try:
            adn(checkout, "bench", "train")
        except subprocess.CalledProcessError as failure:
            if failure.returncode != USAGE_ERROR:
                raise
            say("this JVM cannot use an AOT cache")
    run_one_validator(checkout)
    adn(checkout, *"bench agreement --validators 1 --window 5 --warm-up 0 --seconds 1 --floor-seconds 0".split())
    for cache in sorted(checkout.glob("target/*/*")):
        if cache.suffix in (".jsa", ".aot"):
            say(f"  {cache.relative_to(checkout)}: {cache.stat().st_size >> 20} MiB")


# --- results ----------------------------------------------------------------------------------------------------------


def machine() -> str:
    cpus = Path("/proc/cpuinfo")
    model = re.search(r"model name\s*: (.*)", cpus.read_text() if cpus.exists() else "")
    return f"{os.cpu_count()} cores of {model[1] if model else os.uname().machine}"


def record(file: Path, checkout: Path, arguments: str, **key: Any) -> bool:
    """Runs one benchmark and appends its report to the file. A failure is only printed, so that the other runs go on."""
    title, begun = " ".join(f"{name} {value}" for name, value in key.items()), time.monotonic()
    commit = git(checkout, "describe", "--always", "--abbrev=8", "--dirty", "--exclude=*")
    say(f"{title}: adn bench {arguments}")
    try:
        report = adn(checkout, "bench", *arguments.split())
    except (subprocess.SubprocessError, OSError, ValueError) as failure:
        say(f"{title}: FAILED: {failure}")
        return False
    run = {**key, "commit": commit, "date": time.strftime("%Y-%m-%d"), "machine": machine(), "report": report}
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("a") as out:
        out.write("\n" + json.dumps(run))  # The line break comes first, in case the last write was cut off.
    say(f"{title}: took {time.monotonic() - begun:.0f} s: {json.dumps(figures(report))}")
    return True


def recorded(file: Path) -> list[Json]:
    runs = []
    for line in file.read_text().splitlines() if file.exists() else []:
        with contextlib.suppress(ValueError):
            runs.append(json.loads(line))
    return runs


def figures(report: Json) -> list[Json]:
    """Returns the main figures of each measurement in a report."""
    parts = report.get("genesis") or report.get("catch_up") or [report, *report.get("then", [])]
    parts = [{"anonymous_mb": max(part.get("anonymous_mb_each_30_s", []), default=None), **part} for part in parts]
    return [{name: part[name] for name in FIGURES if part.get(name) is not None} for part in parts]


def summarize(results: Path) -> Json:
    """Returns the content of docs/performance.json. A compared figure is a list with one value for each round."""
    compared, measured = recorded(results / "compare.jsonl"), recorded(results / "measure.jsonl")
    summary: Json = {}
    for run in compared + measured:
        for name, value in (("date", run["date"]), ("machine", run["machine"]), (run["side"], run["commit"])):
            if value not in summary.setdefault(name, []):
                summary[name].append(value)
    for run in compared:
        for name, value in figures(run["report"])[0].items():
            summary.setdefault(f"{run['run']} {run['side']}", {}).setdefault(name, []).append(value)
    return summary | {run["run"]: figures(run["report"]) for run in measured}


def values(summary: Json, run: str, side: str, figure: str) -> list[float]:
    return summary.get(f"{run} {side}", {}).get(figure, [])


def median(summary: Json, run: str, side: str, figure: str) -> float | None:
    found = values(summary, run, side, figure)
    return statistics.median(found) if found else None


def ratio(summary: Json, target: Target) -> float | None:
    old, new = (median(summary, target.run, side, target.figure) for side in SIDES)
    return new / old if old and new is not None else None


def catch_ups(summary: Json) -> list[Json]:
    return summary.get("catch-up", []) + summary.get("catch-up-peak", [])


# --- tables -----------------------------------------------------------------------------------------------------------


def number(value: float | None) -> str:
    return "" if value is None else f"{value:,.0f}" if value >= 100 else f"{value:.1f}"


def table(head: list[str], rows: list[list[str]]) -> str:
    if not rows:
        return "Not measured yet.\n"
    lines = [head, ["---"] + ["---:"] * (len(head) - 1), *rows]
    return "".join("| " + " | ".join(line) + " |\n" for line in lines)


def verdict(summary: Json, target: Target) -> str:
    found = ratio(summary, target)
    if found is None:
        return "not measured"
    return "aim met" if target.reaches(found, target.aim) else "met" if target.reaches(found, target.must) else "**missed**"


def targets_table(summary: Json) -> str:
    rows = []
    for target in TARGETS:
        found, sign = ratio(summary, target), "≥" if target.higher_is_better else "≤"
        medians = [number(median(summary, target.run, side, target.figure)) for side in SIDES]
        rounds = min(len(values(summary, target.run, side, target.figure)) for side in SIDES)
        bounds = [f"{sign} {target.must}", f"{sign} {target.aim}"]
        rows.append([target.label, *medians, "" if found is None else f"{found:.3f}", *bounds, str(rounds), verdict(summary, target)])
    text = table(["", "old", "new", "ratio", "must", "aim", "rounds", "verdict"], rows)
    if "date" in summary:
        date, cpu, old, new = (" and ".join(summary.get(name, ["not measured"])) for name in ("date", "machine", *SIDES))
        text += f"\nMeasured on {date}, on {cpu}. Old is commit {old}, and new is commit {new}.\n"
    for run in COMPARED:
        for side in SIDES:
            for busy in values(summary, run, side, "others_busy"):
                if busy > MAX_OTHERS_BUSY:
                    text += f"\nDisturbed: other processes used {busy} of the CPU in a run `{run}` of the {side} build.\n"
    return text


def loads_table(summary: Json) -> str:
    columns = ("tx_per_second", "p50_ms", "p99_ms", "cpu_us_per_tx")
    rows = [[label, *(number(median(summary, run, "new", name)) for name in columns)] for run, label in LOADS.items() if f"{run} new" in summary]
    for run, label in (("delay", "{window:,} outstanding, 50 ms of delay"), ("floor", "the floor, 500 in a block")):
        rows += [[label.format(**one), *(number(one.get(name)) for name in columns)] for one in summary.get(run, [])]
    return table(["load", "tx/s", "median latency, ms", "99th percentile, ms", "CPU per transaction, µs"], rows)


def catch_up_table(summary: Json) -> str:
    network = median(summary, "p2p", "new", "tx_per_second")
    rows = [
        [chain(one), number(one["blocks_per_second"])]
        + ([number(one["tx_per_second"]), f"{one['tx_per_second'] / network:.2f}" if network else ""] if one["transfers_per_block"] else ["", ""])
        for one in catch_ups(summary)
    ]
    return table(["missed blocks", "blocks/s", "tx/s", "ratio to the loaded network"], rows)


def chain(catch_up: Json) -> str:
    count = catch_up["transfers_per_block"]
    return f"{catch_up['blocks']:,} " + (f"of {count} transfers" if count else "empty")


# --- plots ------------------------------------------------------------------------------------------------------------

LABEL_WIDTH, BAR_WIDTH, VALUE_WIDTH, LINE = 290, 380, 90, 22
GREY, BLUE, RED, GREEN = "#aab2bd", "#3b73c4", "#c62828", "#2e7d32"


class Bar(NamedTuple):
    label: str
    value: float
    text: str
    colour: str = BLUE
    marks: tuple[tuple[float, str], ...] = ()  # the position and colour of each vertical line


def plot(panels: dict[str, list[Bar]], legend: dict[str, str]) -> str:
    """Returns an SVG of horizontal bars. Each panel has a title and its own scale, which starts at zero."""
    parts, y, x = [], 0, LABEL_WIDTH
    for title, bars in panels.items():
        if not bars:
            continue
        scale = BAR_WIDTH / (max(max([bar.value, *(at for at, _ in bar.marks)]) for bar in bars) or 1)
        y += LINE + 10
        parts.append(f'<text x="{LABEL_WIDTH}" y="{y - 6}" font-weight="bold">{title}</text>')
        for bar in bars:
            y += 6 if bar.label else 0
            parts.append(f'<text x="{LABEL_WIDTH - 10}" y="{y + 14}" text-anchor="end">{bar.label}</text>')
            parts.append(f'<rect x="{LABEL_WIDTH}" y="{y + 2}" width="{bar.value * scale:.1f}" height="{LINE - 5}" fill="{bar.colour}"/>')
            parts += [f'<rect x="{LABEL_WIDTH + at * scale - 1.5:.1f}" y="{y - 1}" width="3" height="{LINE + 1}" fill="{colour}"/>' for at, colour in bar.marks]
            parts.append(f'<text x="{LABEL_WIDTH + BAR_WIDTH + VALUE_WIDTH - 20}" y="{y + 14}" text-anchor="end">{bar.text}</text>')
            y += LINE
    for name, colour in legend.items():
        parts.append(f'<rect x="{x}" y="{y + 18}" width="12" height="12" fill="{colour}"/><text x="{x + 17}" y="{y + 28}">{name}</text>')
        x += 40 + 7 * len(name)
    size = f'width="{LABEL_WIDTH + BAR_WIDTH + VALUE_WIDTH}" height="{y + 44}"'
    head = f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="Helvetica, Arial, sans-serif" font-size="12">'
    return "\n".join([head, '<rect width="100%" height="100%" fill="#fff"/>', *parts, "</svg>\n"]) if y else ""


def targets_plot(summary: Json) -> str:
    def bars(higher: bool) -> list[Bar]:
        return [
            Bar(re.sub(r", (µs|s|MiB)$", "", target.label), found, f"{found:.2f}", BLUE, ((1, GREY), (target.must, RED), (target.aim, GREEN)))
            for target in TARGETS
            if target.higher_is_better == higher and (found := ratio(summary, target)) is not None
        ]

    panels = {"Ratio of new to old, higher is better": bars(True), "Ratio of new to old, lower is better": bars(False)}
    return plot(panels, {"new": BLUE, "old": GREY, "must": RED, "aim": GREEN})


def loads_plot(summary: Json) -> str:
    def bars(figure: str) -> list[Bar]:
        return [
            Bar(label if side == "old" else "", found, number(found), colour)
            for run, label in LOADS.items()
            for side, colour in zip(SIDES, (GREY, BLUE))
            if (found := median(summary, run, side, figure)) is not None
        ]

    return plot({"Transactions per second": bars("tx_per_second"), "Median latency in ms": bars("p50_ms")}, {"old": GREY, "new": BLUE})


def catch_up_plot(summary: Json) -> str:
    network = median(summary, "p2p", "new", "tx_per_second")
    marks = ((network, GREY), (CATCH_UP_MUST * network, RED)) if network else ()
    full = [Bar(chain(one), one["tx_per_second"], number(one["tx_per_second"]), BLUE, marks) for one in catch_ups(summary) if one["transfers_per_block"]]
    every = [Bar(chain(one), one["blocks_per_second"], number(one["blocks_per_second"])) for one in catch_ups(summary)]
    legend = {"catching up": BLUE, "the loaded network": GREY, "twice that": RED}
    return plot({"Transactions per second": full, "Blocks per second": every}, legend)


# The generated parts of docs/performance.md: the name in the markers, the table, the plot and the plot's description.
PARTS: list[tuple[str, Callable[[Json], str], Callable[[Json], str], str]] = [
    ("targets", targets_table, targets_plot, "Each ratio of new to old, with its must and its aim"),
    ("loads", loads_table, loads_plot, "Throughput and latency of the old and the new build"),
    ("catch-up", catch_up_table, catch_up_plot, "The speed of catching up, against the loaded network"),
]


# --- commands ---------------------------------------------------------------------------------------------------------


def compare(given: argparse.Namespace) -> bool:
    """run the old and the new build in turn, and print the table (about 20 minutes a round on two cores)"""
    file, checkouts = given.results / "compare.jsonl", {"old": baseline(given.commit, given.baseline_dir), "new": ROOT}
    if file.exists() and not given.resume:
        say(f"earlier results moved to {file.rename(file.with_name(f'compare-{time.time_ns()}.jsonl'))}")
    earlier, old = recorded(file), git(checkouts["old"], "rev-parse", "HEAD")
    if any(run["side"] == "old" and not old.startswith(run["commit"]) for run in earlier):
        sys.exit(f"{file} holds a comparison with another commit; leave out --resume")
    done = {(run["round"], run["run"], run["side"]) for run in earlier}
    # Each round has every run, so that an interrupted comparison still fills all rows.
    due = [(n, run, side) for n in range(1, given.rounds + 1) for run in given.only for side in SIDES if (n, run, side) not in done]
    for checkout in checkouts.values() if due else []:
        prepare(checkout)
    failures = sum(not record(file, checkouts[side], COMPARED[run], round=n, run=run, side=side) for n, run, side in due)
    if failures:
        say(f"{failures} runs failed; add --resume to repeat them")
    return show(given) and not failures


def show(given: argparse.Namespace) -> bool:
    """print the table of a finished, running or interrupted comparison"""
    summary = summarize(given.results)
    print(targets_table(summary))
    return all(verdict(summary, target) in ("met", "aim met") for target in TARGETS if target.run in given.only)


def measure(given: argparse.Namespace) -> bool:
    """measure catching up, links with a delay and the floor, on this checkout only (about 6 minutes)"""
    prepare(ROOT)
    succeeded = [record(given.results / "measure.jsonl", ROOT, MEASURED[run], run=run, side="new") for run in given.only]
    summary = summarize(given.results)
    print(loads_table(summary), catch_up_table(summary), sep="\n")
    return all(succeeded)


def write(given: argparse.Namespace) -> bool:
    """save the results, if there are any, in docs/performance.json; then regenerate the tables and plots from that file"""
    saved, page = DOCS / "performance.json", DOCS / "performance.md"
    if summary := summarize(given.results):
        saved.write_text("{\n" + ",\n".join(f"  {json.dumps(name)}: {json.dumps(value)}" for name, value in summary.items()) + "\n}\n")
    summary, text = json.loads(saved.read_text()), page.read_text(encoding="utf-8")
    for name, make_table, make_plot, description in PARTS:
        part, picture = make_table(summary), DOCS / f"performance-{name}.svg"
        picture.unlink(missing_ok=True)
        if svg := make_plot(summary):
            picture.write_text(svg, encoding="utf-8")
            part += f"\n![{description}]({picture.name})\n"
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
            command.add_argument("--only", nargs="+", choices=list(runs), default=list(runs), help="only these runs")
        if action is compare:
            command.add_argument("commit", nargs="?", default=BASELINE, help=f"the old build (default: {BASELINE})")
            command.add_argument("--baseline-dir", type=Path, metavar="DIR", help="an existing checkout of that commit")
            command.add_argument("--rounds", type=int, default=3, help="the table shows the median of the rounds (default: 3)")
            command.add_argument("--resume", action="store_true", help="keep the recorded runs, and make only the missing ones")
    given = parser.parse_args(arguments)
    return 0 if given.action(given) else 1


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the running benchmark is stopped too
    sys.exit(main(sys.argv[1:]))
