"""Times commands on small inputs, on a long journal and on many accounts."""

from __future__ import annotations

import random
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from builds import ROOT, Build, Figure, Plan, in_turn

BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
BECH32M_CONSTANT = 0x2BC830A3
BECH32_GENERATORS = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)
SMALL_REPEATS = 5


def found_validator(build: Build, name: str, options: str = "") -> tuple[str, str]:
    """Creates a home, and returns the commands that create and import a genesis for it alone."""
    for folder in (name, f"{name}-genesis"):
        shutil.rmtree(build.folder / folder, ignore_errors=True)
    port = 24280 + 2 * (build.side == "new")
    created = build.run(f"init --home {name} --network devnet --p2p-host 127.0.0.1 --set adn.p2p.port={port + 1} --set adn.rest.port={port} --set adn.admin.port=0")
    return (
        f"genesis create --network devnet --generation 0 --out {name}-genesis --yes --governor {created['validator']['address']} {options}",
        f"genesis import {name}-genesis/genesis.pair --pins {name}-genesis/pins.json --home {name}",
    )


def run_once(build: Build, home: str) -> None:
    with build.node(home) as node:
        node.wait_until(lambda: node.height() > 0)


def create_used_home(build: Build, name: str) -> None:
    for command in found_validator(build, name):
        build.time(command)
    run_once(build, name)


def compare_small(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    for build in builds:
        create_used_home(build, "small")
    for row, command in (("help", "tx transfer --help"), ("small show", "journal show --home small"), ("small export", "account export --home small")):
        for build in builds:  # A checkout's class archive suits the command that has written it.
            for archive in build.checkout.glob("target/network-upgrades/cds-[0-9]*.jsa"):
                archive.unlink()
            build.time(command)
        for build in in_turn(builds, plan):
            yield Figure(row, build.side, min(build.time(command).cpu_seconds for _ in range(SMALL_REPEATS)))


def compare_journals(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    jars = ROOT / "target/network-upgrades"
    for build in builds:
        create_used_home(build, "long")
        java = ["java", "--enable-native-access=ALL-UNNAMED", "-cp", f"{jars}/adn.jar:{jars}/lib/*"]
        subprocess.run([*java, Path(__file__).with_name("LongJournal.java"), build.folder / "long", str(plan.size)], check=True)
    for build in in_turn(builds, plan):
        for row in ("show", "explain"):
            used = build.time(f"journal {row} --since 12h --home long")
            yield from (Figure(row, build.side, used.cpu_seconds), Figure(f"{row} memory", build.side, used.peak_mib))
        (build.folder / "dump.zip").unlink(missing_ok=True)
        for row, command in (("verify", "journal verify"), ("export", "journal export"), ("dump", "debug dump --out dump.zip")):
            yield Figure(row, build.side, build.time(f"{command} --home long").cpu_seconds)
        yield Figure("join", build.side, time_explanation_of_join(build))


def time_explanation_of_join(build: Build) -> float:
    """A node keeps its answer, so each round needs a start."""
    with build.node("long") as node:
        # The chains may run before the journal has been replayed, which must not count.
        node.wait_until(lambda: " node.started " in (build.folder / "long.log").read_text() and node.height() > 0)
        first = node.height()
        node.wait_until(lambda: node.height() > first + 3, 1)
        before = node.cpu_seconds()
        node.wait_until(lambda: node.get("/v1/journal/explain/join").get("sentences"), 0.5)
        return node.cpu_seconds() - before


def draw_address(draw: random.Random) -> str:
    """Returns 32 random bytes in Bech32m (BIP 350). A listed account needs no valid key."""
    prefix, key = "axdev", draw.getrandbits(256) << 4
    groups = [key >> shift & 31 for shift in range(255, -1, -5)]
    checksum = 1
    for group in [*(ord(one) >> 5 for one in prefix), 0, *(ord(one) & 31 for one in prefix), *groups, *6 * [0]]:
        carried, checksum = checksum >> 25, (checksum & 0x1FFFFFF) << 5 ^ group
        for bit, generator in enumerate(BECH32_GENERATORS):
            checksum ^= generator * (carried >> bit & 1)
    groups += [(checksum ^ BECH32M_CONSTANT) >> shift & 31 for shift in range(25, -1, -5)]
    return f"{prefix}1{''.join(BECH32[group] for group in groups)}"


def compare_accounts(builds: list[Build], plan: Plan) -> Iterator[Figure]:
    listed, draw = builds[0].folder.with_name(f"accounts-{plan.size}.txt"), random.Random(1)
    if not listed.exists():
        listed.write_text("".join(f"{draw_address(draw)}={draw.randrange(1, 10**9)}\n" for _ in range(plan.size)))
    for build in in_turn(builds, plan):
        for row, command in zip(("create", "import"), found_validator(build, "many", f"--accounts ../{listed.name}")):
            yield Figure(row, build.side, build.time(command).cpu_seconds)
        run_once(build, "many")
        yield Figure("balances", build.side, build.time("account export --home many").cpu_seconds)
