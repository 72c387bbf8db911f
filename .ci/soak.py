#!/usr/bin/python3
"""Run a real network under load and faults, and fail if something grows that should not.

'run' lets 'adn chaos' play and check a long scenario, samples its nodes, and then judges. 'judge' reads the folder of a run, even an
unfinished one, and draws soak.png there. The exit code is 1 after a finding, and 4 if the checker could not judge the run.
Needs Linux, etcd, JAVA_HOME and matplotlib.
"""

from __future__ import annotations

import argparse
import contextlib
import http.client
import itertools
import json
import os
import re
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path
from statistics import median
from typing import Any, Iterator, NamedTuple

Json = dict[str, Any]

ROOT = Path(__file__).resolve().parent.parent
MIB = 1 << 20
TCP_ESTABLISHED = "01"
TRANSFERS_PER_SECOND = 20
STEP_MINUTES = 2.5
SAMPLE_SECONDS = 15
SAMPLES_PER_COLLECTION = 4
# A shorter run is still filling its caches, so its growth is only drawn.
JUDGED_MINUTES = 90

# A restart would hide a leak, so only v4 is killed between the upgrades. v1 and v1b are one validator.
SURVIVORS = ["v1", "v1b", "v2", "v3"]
NODES = [*SURVIVORS, "v4"]
PAUSE = "wait, blocks = 30"
STEPS = [
    ["backup, node = v2"],
    ["stop, node = v4, kill = true", "start, node = v4"],
    ["fail-over, node = v1, fault = pause"],
    [PAUSE, "backup, node = v1"],
    ["fail-over, node = v1, fault = machines-cut"],
    ["backup, node = v4", "restore, node = v4"],
    ["lose-disk, node = v4"],
]


class Measure(NamedTuple):
    """A panel of the picture. `limit` is how far it may rise between two windows, which are 20 minutes apart in a run of 90."""

    title: str
    limit: float
    per_transfer: float = 0


MEASURES = {
    # Bounded caches take hours to fill at this load.
    "heap": Measure("heap after a full collection, MiB", 4),
    # Each chain has a write buffer of 18 MiB.
    "resident": Measure("resident memory without mapped tables, MiB", 36),
    # The peers' connections come and go, and so do the threads of pools.
    "files": Measure("open files and sockets, without those of the load", 8),
    "threads": Measure("threads", 4),
    # A transfer leaves an account, up to four outdated copies of it, a copy in the snapshot, and its id.
    "chains": Measure("disk: chains and snapshots, MiB", 36, per_transfer=1 / 1024),
    # The journal records each fault, and a mempool's file grows for 20,000 records before it is compacted.
    "records": Measure("disk: journal and all else, MiB", 2),
    # That is one block interval.
    "latency": Measure("median latency of a transfer, ms", 250),
}


def scenario(minutes: int) -> str:
    """Returns a scenario with upgrades after one and five sixths of its time. Even the shortest has every step between them."""
    steps = itertools.cycle(STEPS)
    sixth = int(minutes / 6 / STEP_MINUTES)
    plan = [
        ["fail-over, node = v1, fault = kill"],
        *itertools.islice(steps, max(0, sixth - 2)),
        ["upgrade"],
        *itertools.islice(steps, max(len(STEPS), 4 * sixth - 1)),
        ["upgrade"],
        *itertools.islice(steps, max(0, sixth - 1)),
        ["wait, blocks = 80"],  # The last chains get a sample, even if the scenario is late.
    ]
    operations = [one for n, step in enumerate(plan, 1) for one in [f"wait, until = {60 * minutes * n // len(plan)}s", *step]]
    faults = [f"pause, node = v3, during = {n}, for = 10s" for n, one in enumerate(operations, 1) if one == PAUSE]
    kept = 2000 if minutes >= JUDGED_MINUTES else 300

    def listed(entries: list[str]) -> str:
        return "[\n" + "".join(f"  {{ does = {one} }}\n" for one in entries) + "]"

    return f"""about = "A soak of {minutes} minutes."
network {{
  clustered = [v1], pruned = [v1, v2, v3, v4], relays = false, min-block-interval = 250ms, parameters.voting-period = 60
  settings = ["adn.ledger.keep-blocks={kept}", "adn.state.keep-heights={kept // 2}", "adn.state.snapshot-heights={kept // 4}"]
}}
load {{ workload = new-accounts, transfers-per-second = {TRANSFERS_PER_SECOND} }}
operations = {listed(operations)}
faults = {listed(faults)}
"""


def get(port: int, path: str) -> tuple[int, str]:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=3)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read().decode()


def output(*command: object) -> str:
    return subprocess.run([str(word) for word in command], capture_output=True, text=True, timeout=20).stdout


def last(pattern: str, text: str) -> float:
    """Returns the number in the last match, or raises IndexError."""
    return float(re.findall(pattern, text, re.MULTILINE)[-1])


def minute(folder: Path) -> float:
    """Returns the time of a running scenario, by the clock of its history."""
    return last(r'^\{"index":\d+,"millis":(\d+),', output("tail", "-n2", folder / "run/history.jsonl")) / 60_000


def resident(smaps: str) -> float:
    """Returns the resident MiB without LevelDB's mapped tables, which are page cache and grow with the disk. A deleted table counts."""
    mappings = re.findall(r"(?m)^(.*)\nSize:(?:.*\n)+?Rss: +(\d+)", smaps)
    return sum(int(size) for name, size in mappings if not name.endswith(".sst")) / 1024


def read_descriptors(pid: int) -> list[str]:
    """Returns what each file descriptor of a process refers to, such as a path or 'socket:[INODE]'."""
    targets = []
    for link in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            targets.append(os.readlink(link))
    return targets


def drop_descriptors_of_load(targets: list[str], tcp_table: str, rest_port: int, generation: int) -> list[str]:
    """Returns the descriptors that the load does not explain. `tcp_table` has the lines of /proc/net/tcp and tcp6.

    The load explains one descriptor for each connection that a client keeps open, and one for each data file of the running chains.
    What a leak leaves still counts: a second descriptor, a closed connection, a deleted file, or a file of older chains.
    """
    rows = [line.split() for line in tcp_table.splitlines()]
    clients = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(f":{rest_port:04X}") and row[3] == TCP_ESTABLISHED}
    data_files = {one for one in targets if re.search(rf"/chains/\w+-g{generation}-.*\.(pages|blocks|run)$", one)}
    return sorted((Counter(targets) - Counter(clients | data_files)).elements())


def sample(folder: Path, node: str, pid: int, collects: bool) -> Json:
    """Measures a node, with sizes in MiB. If it `collects` the garbage, it also saves the largest classes in heap/."""
    home = folder / "run/homes" / node
    config = (home / "config/adn.conf").read_text()
    port = int(last(r"rest\.port\W+(\d+)", config))
    metrics = get(port, "/metrics")[1]
    status = Path(f"/proc/{pid}/status").read_text()
    sizes = output("du", "-sk", *sorted(home.iterdir()))
    disk = {name: int(size) / 1024 for size, name in re.findall(r"(\d+)\t.*/(.*)", sizes)}
    generation = int(last(r"^adn_generation (.+)", metrics))
    height = last(rf'^adn_height{{chain="alpha",generation="{generation}".* (.+)', metrics)
    targets = read_descriptors(pid)
    tcp_table = "".join(table.read_text() for table in Path(f"/proc/{pid}/net").glob("tcp*"))
    unexplained = drop_descriptors_of_load(targets, tcp_table, port, generation)
    found = {
        "node": node,
        "pid": pid,
        "minute": minute(folder),
        "generation": generation,
        "pruned": height > 2 and get(port, "/devnet/alpha/block/2")[0] in (404, 410),
        "cpu_seconds": last(r"^process_cpu_seconds_total (.+)", metrics),
        "resident": resident(Path(f"/proc/{pid}/smaps").read_text()),
        "threads": last(r"Threads:\s+(\d+)", status),
        "files": len(unexplained),
        "all_files": len(targets),
        "descriptors": [one.removeprefix(f"{home}/") for one in unexplained if not one.endswith(".jar")],
        "chains": disk.get("chains", 0) + disk.get("state", 0),
        "records": sum(size for name, size in disk.items() if name not in ("chains", "state")),
        "folders": disk,
    }
    if collects:
        classes = output(Path(os.environ["JAVA_HOME"], "bin/jcmd"), "-J-XX:TieredStopAtLevel=1", pid, "GC.class_histogram")
        found["heap"] = last(r"^Total +\d+ +(\d+)", classes) / MIB
        (folder / f"heap/{node}-{found['minute']:03.0f}.txt").write_text("\n".join(classes.splitlines()[:1000]))
    return found


def run(folder: Path, minutes: int) -> None:
    """Plays the scenario in run/, and appends each sample to samples.jsonl at once."""
    (folder / "heap").mkdir(parents=True)
    (folder / "soak.conf").write_text(scenario(minutes))
    command = [ROOT / "adn", "chaos", "run", folder / "soak.conf", "--on", "real", "--out", folder / "run"]
    # A test network's JVM options differ from production's only in this one.
    environment = os.environ | {"ADN_JAVA_OPTS": "-XX:TieredStopAtLevel=4 " + os.environ.get("ADN_JAVA_OPTS", "")}
    listing = folder / "run/processes.json"
    with subprocess.Popen(command, env=environment) as chaos, open(folder / "samples.jsonl", "w") as samples:
        for turn in itertools.count():
            with contextlib.suppress(subprocess.TimeoutExpired):
                chaos.wait(SAMPLE_SECONDS)
                return
            for n, process in enumerate(json.loads(listing.read_text())["processes"] if listing.exists() else []):
                # A node may be down, frozen or starting. Too few samples are a finding.
                with contextlib.suppress(OSError, IndexError, http.client.HTTPException, subprocess.TimeoutExpired):
                    found = sample(folder, process["name"], process["pid"], (turn + n) % SAMPLES_PER_COLLECTION == 0)
                    print(json.dumps(found), file=samples, flush=True)


def entries(file: Path, pattern: str = "") -> Iterator[Json]:
    """Yields the complete lines of a JSON Lines file that match a pattern."""
    wanted = re.compile(pattern)
    with open(file) as lines:
        yield from (json.loads(line) for line in lines if line.endswith("\n") and wanted.search(line))


def latencies(history: Path) -> list[Json]:
    """Returns a sample for each node and minute. A transfer lasts until the runner, which polls, has its block from that node."""
    sent, waits = {}, defaultdict(list)
    for entry in entries(history, '"client-(requested|answered)"'):
        if entry["event"] == "client-requested":
            sent[entry["id"]] = entry["node"], entry["millis"]
        elif entry["final_at"] is not None:
            node, millis = sent.pop(entry["id"])
            waits[node, millis // 60_000].append(entry["millis"] - millis)
    return [{"node": node, "minute": at, "latency": median(some), "transfers": len(some)} for (node, at), some in sorted(waits.items())]


def upgrades(samples: list[Json]) -> list[float]:
    """Returns the minute at which each later generation first appears."""
    generations = sorted({one["generation"] for one in samples if one.get("generation")})
    return [min(one["minute"] for one in samples if one.get("generation") == number) for number in generations]


def growth(samples: list[Json]) -> Iterator[tuple[bool, str]]:
    """Yields whether each measure of each survivor keeps its limit, and a line with the figures. It needs both upgrades.

    The first third of the time between the upgrades is for warming up. The last third is compared with the second, and the end of the
    run with the last third. A window counts with its lowest value, which a leak raises and a fault does not.
    """
    first, second = upgrades(samples)
    end, third = max(one["minute"] for one in samples), (second - first) / 3
    windows = [(first + third, second - third), (second - third, second - third / 20), (second + (end - second) / 3, end)]
    for (name, measure), node in itertools.product(MEASURES.items(), SURVIVORS):
        own = [one for one in samples if one["node"] == node and name in one]
        values = [[one[name] for one in own if start <= one["minute"] < stop] for start, stop in windows]
        if min(map(len, values)) < 5:
            yield False, f"{name} of {node}: too few samples"
            continue
        levels = [median(some) if name == "latency" else min(some) for some in values]
        # A node keeps its old chains until the operator drops them.
        for n, when in enumerate(["between the upgrades"] + ["over the second upgrade"] * (name != "chains")):
            limit = measure.limit + measure.per_transfer * TRANSFERS_PER_SECOND * 60 * third
            before, after = levels[n : n + 2]
            yield after - before <= limit, f"{name} of {node} {when}: {before:.1f} to {after:.1f} (may rise by {limit:.0f})"


def coverage(samples: list[Json], logs: dict[str, str]) -> Iterator[tuple[bool, str]]:
    """Yields whether the run has done each thing without which flat curves would prove nothing."""
    yield len(upgrades(samples)) == 2, "the network was upgraded twice"
    yield "genesis.snapshot-fetched" in logs["v4"], "v4 was rebuilt from a snapshot"
    for node in SURVIVORS:
        own = [one for one in samples if one["node"] == node and one.get("generation")]
        yield len({one["pid"] for one in own}) == 1, f"{node} kept one process from the first upgrade on"
        yield any(one["pruned"] for one in own), f"{node} pruned blocks"
        yield logs[node].count("storage.snapshot-written") > 1, f"{node} wrote snapshots"


def draw(samples: list[Json], file: Path) -> None:
    from matplotlib.figure import Figure

    figure = Figure(figsize=(10, 9), layout="constrained")
    panels = figure.subplots(4, 2, sharex=True).flatten()
    for panel, (name, measure) in zip(panels, MEASURES.items()):
        for node in NODES:
            own = [one for one in samples if one["node"] == node and name in one]
            style = {"label": node} if node in SURVIVORS else {"label": f"{node} (killed, restored, rebuilt)", "color": "0.75", "zorder": 1}
            panel.plot([one["minute"] for one in own], [one[name] for one in own], linewidth=1, **style)
        for n, at in enumerate(upgrades(samples)):
            panel.axvline(at, color="black", linestyle=":", linewidth=1, label=None if n else "upgrade")
        panel.set_title(measure.title, loc="left", fontsize=11)
        panel.set_ylim(0, 1.05 * panel.get_ylim()[1])
        panel.spines[["top", "right"]].set_visible(False)
    for panel in panels[-2:]:
        panel.set_xlabel("minutes")
    figure.legend(*panels[0].get_legend_handles_labels(), loc="lower center", bbox_to_anchor=(0.5, 1), ncol=6, frameon=False)
    figure.savefig(file, dpi=90, bbox_inches="tight")


def judge(folder: Path) -> int:
    """Draws the picture, prints each check, and returns the exit code."""
    samples = [*entries(folder / "samples.jsonl"), *latencies(folder / "run/history.jsonl")]
    draw(samples, folder / "soak.png")
    result = folder / "run/result.json"
    verdict = json.loads(result.read_text())["verdict"] if result.exists() else "missing"
    checks = [(verdict == "valid", f"the checker's verdict is {verdict}")]
    checks += coverage(samples, {node: (folder / f"run/logs/{node}.log").read_text() for node in NODES})
    minutes = last(r"soak of (\d+) minutes", (folder / "soak.conf").read_text())
    if minutes < JUDGED_MINUTES:
        print(f"Growth is not judged in a run of less than {JUDGED_MINUTES} minutes.")
    elif len(upgrades(samples)) == 2:
        rate = sum(one.get("transfers", 0) for one in samples) / minutes / 60
        checks += [(rate >= 0.75 * TRANSFERS_PER_SECOND, f"{rate:.1f} transfers a second became final"), *growth(samples)]
    for holds, line in checks:
        print("ok    " if holds else "FAILED", line)
    print(f"The picture is {folder / 'soak.png'}, and heap/ beside it has class histograms.")
    if verdict == "unknown":
        print("The checker could not judge this run. Its report says why. If the machine was overloaded, repeat it on an idle one.")
        return 4
    return 0 if all(holds for holds, _ in checks) else 1


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=["run", "judge"])
    parser.add_argument("folder", type=Path)
    parser.add_argument("--minutes", type=int, default=JUDGED_MINUTES, help="the least length of a run (default: %(default)s)")
    options = parser.parse_args()
    folder = options.folder.resolve()
    if options.action == "run":
        if folder.exists():
            parser.error(f"{folder} exists. Name a new folder.")
        if not Path(os.environ.get("JAVA_HOME", "unset"), "bin/jcmd").exists():
            parser.error("The soak needs jcmd. Set JAVA_HOME to a JDK.")
        run(folder, options.minutes)
    if not all((folder / f"run/logs/{node}.log").exists() for node in NODES):
        parser.error(f"No network has started in {folder}. Use 'run' with a new folder.")
    return judge(folder)


if __name__ == "__main__":
    sys.exit(main())
