#!/usr/bin/env python3
"""Compare the speed of this checkout with the previous release, and print every row.

Use an idle Linux machine, and do not edit the checkout meanwhile, because the launcher would rebuild it. All jobs take some
hours on two cores. Each job's figures are saved when it ends, and replace those of its last run.
The exit code is 1 if a job fails, and 3 if one of these jobs misses a must.
"""

from __future__ import annotations

import argparse
import json
import signal
import subprocess
import sys
from pathlib import Path

import commands
import networks
import pauses
from builds import ROOT, Build, Figure, Plan, say
from table import format_table, judge

BASELINE = "d1796bea0"  # 0.5.0
JOBS = {
    "sole": networks.compare_sole,
    "four": networks.compare_four,
    "many": networks.compare_many_accounts,
    "blocks": networks.compare_full_blocks,
    "idle": networks.compare_idle,
    "store": networks.compare_stores,
    "journal": commands.compare_journals,
    "accounts": commands.compare_accounts,
    "small": commands.compare_small,
    "swap": pauses.compare_swaps,
    "handover": pauses.compare_handovers,
}


def check_out_baseline(checkout: Path) -> Path:
    if not checkout.exists():
        subprocess.run(["git", "clone", "--quiet", "--shared", "--no-checkout", ROOT, checkout], check=True)
        subprocess.run(["git", "-C", checkout, "checkout", "--quiet", "--detach", BASELINE], check=True)
    if subprocess.check_output(["git", "-C", checkout, "describe", "--always", "--dirty", "--exclude=*", "--abbrev=9"], text=True).strip() != BASELINE:
        sys.exit(f"{checkout} is not an unchanged checkout of {BASELINE}.")
    return checkout


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", nargs="*", choices=list(JOBS), default=list(JOBS), help="run only these jobs; with none, print the saved figures")
    parser.add_argument("--rounds", type=int, default=5, help="default: 5")
    parser.add_argument("--size", type=int, default=1_000_000, help="the number of events and of accounts, for which the musts hold (default: a million)")
    parser.add_argument("--results", type=Path, default=ROOT / "target/speed", metavar="DIR", help="default: target/speed")
    parser.add_argument("--baseline-dir", type=Path, metavar="DIR", help=f"an existing checkout of {BASELINE}")
    given = parser.parse_args()
    results = given.results.resolve()
    old = check_out_baseline((given.baseline_dir or results / BASELINE).resolve())
    builds = [Build("old", old, results / "old"), Build("new", ROOT, results / "new")]
    for build in builds if given.only else []:
        build.folder.mkdir(parents=True, exist_ok=True)
        build.run("bench train")  # It also builds the checkout, so that no measured run pays for that.
    fresh: list[Figure] = []
    has_failed = False
    for job in given.only:
        say(f"measuring: {job}")
        try:
            figures = list(JOBS[job](builds, Plan(given.rounds, given.size)))
            (results / f"{job}.json").write_text(json.dumps(figures))
            fresh += figures
        except (OSError, subprocess.SubprocessError) as failure:
            say(f"{job} has failed: {failure}")
            has_failed = True
    print(format_table([Figure(*one) for file in results.glob("*.json") for one in json.loads(file.read_text())]))
    return 1 if has_failed else 3 if any(judge(one.row, fresh)[0] != "met" for one in fresh) else 0


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the running nodes are stopped too
    sys.exit(main())
