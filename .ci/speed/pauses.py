"""How long Delta pauses in an upgrade.

Four validators have the default timing, apart from a short voting period. In a swap, the first proposer of the new chains
stays behind. In a handover, all go on to mainnet.
"""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from builds import Build, Figure, Plan, in_turn

NODES = range(4)
PEER_PORT, REST_PORT = 24130, 24180
PATIENCE_SECONDS = 300
CASES = {"swap": ("devnet", "testnet"), "handover": ("testnet", "mainnet")}


def get(node: int, path: str) -> Any:
    with contextlib.suppress(OSError), urllib.request.urlopen(f"http://127.0.0.1:{REST_PORT + node}{path}", timeout=1) as answer:
        return json.load(answer)
    return {}


def height(node: int, network: str, chain: str) -> int:
    return int(get(node, f"/{network}/{chain}/height/latest").get("height", 0))


def polls() -> Iterator[float]:
    end = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < end:
        yield time.monotonic()
        time.sleep(0.05)
    raise TimeoutError("the network has made no progress")


def measure(checkout: Path, case: str, folder: Path) -> float:
    """Returns the seconds from the old Delta's last block to the new one's first, as a Yes voter sees them."""
    source, target = CASES[case]

    def adn(command: str) -> Any:
        done = subprocess.run([checkout / "adn", *command.split(), "-o", "json"], cwd=folder, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"adn {command}: {done.stderr}"
        return json.loads(done.stdout)

    governors = ""
    for n in NODES:
        peers = " ".join(f"--peer 127.0.0.1:{PEER_PORT + other}" for other in NODES if other != n)
        ports = f"--set adn.p2p.port={PEER_PORT + n} --set adn.rest.port={REST_PORT + n} --set adn.admin.port=0"
        governors += " --governor " + adn(f"init --home v{n} --network {source} --p2p-host 127.0.0.1 {peers} {ports}")["validator"]["address"]
    adn(f"genesis create --network {source} --generation 0 --out g --voting-period 20blocks --notice 6blocks --freeze 2blocks --yes{governors}")
    for n in NODES:
        adn(f"genesis import g/genesis.pair --pins g/pins.json --home v{n}")
    with contextlib.ExitStack() as running:
        for n in NODES:
            log = running.enter_context(open(folder / f"v{n}.log", "w"))
            environment = os.environ | {"ADN_ARCHIVE": "no" if n else "24140 0"}
            node = running.enter_context(subprocess.Popen([checkout / "deploy/adn-run", f"v{n}"], cwd=folder, env=environment, stderr=log, stdout=log))
            running.callback(node.terminate)
        next(now for now in polls() if all(height(n, source, "alpha") > 10 for n in NODES))
        by_key = sorted(NODES, key=lambda n: get(n, "/v1/node/status")["validator"]["key"])
        voters = [n for n in NODES if case == "handover" or n != by_key[1]]
        proposal = adn(f"upgrade propose --home v0 --network {target} --inherit-accounts --activate-in 30blocks --wait --yes")["proposal_id"]
        for n in voters:
            adn(f"proposal vote {proposal} yes --force --wait --yes --home v{n}")
        last, since = 0, 0.0
        for now in polls():
            if height(voters[0], target, "delta") > 0:
                return now - since
            if (old := height(voters[0], source, "delta")) > last and not get(voters[0], f"/{source}/delta/block/{old}").get("after_split"):
                last, since = old, now
    raise AssertionError("unreachable")


def compare_case(case: str, builds: list[Build], plan: Plan) -> Iterator[Figure]:
    for build in in_turn(builds, plan):
        with tempfile.TemporaryDirectory() as folder:
            yield Figure(case, build.side, measure(build.checkout, case, Path(folder)))


def compare_swaps(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    return compare_case("swap", builds, plan)


def compare_handovers(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    """A package has an AOT cache for its mainnet build too."""
    for build in builds:
        subprocess.run([build.checkout / "adn", "bench", "train"], env=os.environ | {"ADN_BUILD": "mainnet"}, check=True)
    return compare_case("handover", builds, plan)
