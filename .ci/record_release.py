#!/usr/bin/env python3
"""Records what a release leaves on disk, for ReleaseFixturesIT. It runs real processes on loopback.

    .ci/record_release.py ADN OUT                  ADN is the launcher of the release
    .ci/record_release.py ADN OUT --interrupt OLD  kills ADN while it converts the home of the fixture OLD

The only validator of a devnet pays on both chains, before and after an upgrade, and is then killed.
Its keys protect nothing. OUT has the form that PackedHome reads, with these paths:

    home/, backup/, signer/   the killed node's home, its last backup, and a signer that took over a copy of its keys
    export.jsonl, checkpoint  of its journal
    facts.json                its answers on the public port, its admin tokens, and the heights that the signer has signed
"""

import argparse
import base64
import contextlib
import gzip
import json
import re
import shutil
import socket
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

CHAINS = ("alpha", "delta")
PATIENCE_SECONDS = 60

# A chain with this interval moves only for transactions, so no vote can be late.
TIMING = (
    "--block-interval-ms 86400000 --min-block-interval-ms 0 --delta-min-alpha-blocks 3 --voting-period 6blocks"
    " --notice 4blocks --freeze 2blocks --horizon 1000000blocks --resubmission-pause 0"
)


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def wait_for(what: str, condition: Callable[[], object], pause_seconds: float = 0.1) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(pause_seconds)


class Release:
    def __init__(self, launcher: Path, directory: Path) -> None:
        self.launcher = launcher
        self.directory = directory
        self.rest = ""

    def attempt(self, line: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [self.launcher, *line.split()], cwd=self.directory, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
        )

    def run(self, line: str) -> str:
        done = self.attempt(line)
        if done.returncode != 0:
            raise RuntimeError(f"{line}: {done.stderr}")
        return done.stdout

    def json(self, line: str) -> Any:
        return json.loads(self.run(line + " -o json"))

    def offers(self, command: str, option: str) -> bool:
        return option in self.attempt(command + " --help").stdout

    @contextlib.contextmanager
    def process(self, line: str, log: str) -> Iterator[subprocess.Popen[bytes]]:
        with open(self.directory / log, "w") as out:
            process = subprocess.Popen([self.launcher, *line.split()], cwd=self.directory, stdout=out, stderr=out)
        try:
            yield process
        finally:
            process.terminate()
            process.wait()

    @contextlib.contextmanager
    def node(self, home: str) -> Iterator[subprocess.Popen[bytes]]:
        with self.process(f"start --home {home}", "node.log") as process:
            find_port: Callable[[], list[str]] = lambda: re.findall(r"rest (http://127\.0\.0\.1:\d+)", (self.directory / "node.log").read_text())
            wait_for("the node's port", find_port)
            self.rest = find_port()[0]
            wait_for("the node's chains", lambda: self.get("/devnet/delta/height/latest"))
            yield process

    def get(self, path: str) -> Any:
        try:
            with urllib.request.urlopen(self.rest + path) as answer:
                return json.load(answer)
        except urllib.error.HTTPError:
            return None

    def height(self, chain: str, generation: int) -> int:
        return int((self.get(f"/devnet/{chain}/height/latest?generation={generation}") or {"height": 0})["height"])


def found(adn: Release) -> tuple[str, str]:
    """Returns the addresses of the validator and of a payee."""
    create_home: Callable[[str], str] = lambda home: adn.json(
        f"init --home {home} --network devnet --p2p-host 127.0.0.1 --p2p-port 0 --rest-port 0 --admin-port 0"
    )["validator"]["address"]
    validator, payee = create_home("home"), create_home("payee")
    create = f"genesis create --network devnet --yes --governor v1={validator} {TIMING}"
    first = adn.json(f"{create} --generation 0 --out g0 --account {validator}=1000000")
    adn.run(f"{create} --generation 1 --out g1 --inherit-accounts --predecessor {first['alpha_hash']}")
    adn.run("genesis import g0/genesis.pair --pins g0/pins.json --home home")
    return validator, payee


def pay(adn: Release, payee: str, amount: int) -> None:
    for chain in CHAINS:
        adn.run(
            f"tx transfer --home home --chain {chain} --to {payee} --amount {amount} --memo rent"
            f" --idempotency-key {chain}{amount} --wait"
        )


def drive(adn: Release, validator: str, generation: int, height: int) -> None:
    """Sends transfers until Alpha has this height."""

    def has_arrived() -> bool:
        if adn.height("alpha", generation) >= height:
            return True
        adn.attempt(f"tx transfer --home home --chain alpha --to {validator} --amount 1 --wait --timeout 5s")
        return False

    wait_for(f"Alpha block {height}", has_arrived)


def upgrade(adn: Release, validator: str) -> None:
    activation = adn.height("alpha", 0) + 13
    terms = f"--params g1 --home home --activation-height {activation}"
    if adn.offers("upgrade propose", "--activation-height"):
        adn.run(f"upgrade propose {terms} --yes --wait")
    else:
        adn.run(f"proposal draft terms {terms} --readiness-required")
        confirm = "--yes" if adn.offers("proposal submit", "--yes") else ""
        adn.run(f"proposal submit terms --params g1 --home home --wait {confirm}")
    proposal = adn.get("/v1/proposals")["proposals"][0]["proposal_id"]
    adn.run(f"proposal vote {proposal} yes --home home --yes")
    drive(adn, validator, 0, activation)
    wait_for("the new chains", lambda: adn.height("alpha", 1))
    drive(adn, validator, 1, 4)
    wait_for("the new Delta", lambda: adn.height("delta", 1))


def create_tokens(adn: Release) -> dict[str, str]:
    """Returns a token that may only read and one that may pay, if the release has named tokens."""
    if adn.offers("token create", "--scope"):
        options = {"reader": "--scope read", "payer": "--scope pay"}
    else:
        options = {"reader": "--read-only", "payer": ""} if adn.offers("token create", "--read-only") else {}
    return {name: adn.json(f"token create {name} {option} --home home")["token"] for name, option in options.items()}


def read_answers(adn: Release, payee: str) -> dict[str, Any]:
    """Returns the answers that later blocks do not change."""
    answers = {}
    for generation in (0, 1):
        for chain in CHAINS:
            for height in range(1, adn.height(chain, generation) + 1):
                path = f"/devnet/{chain}/block/{height}?generation={generation}"
                block = adn.get(path)
                answers[path] = {"hash": block["hash"], "transactions": block["transactions"]}
            path = f"/devnet/program/credits.{chain}/mapping/account/{payee}?generation={generation}"
            answers[path] = {"value": adn.get(path)["value"]}
    return answers


def record_signer(adn: Release, payee: str) -> dict[str, int]:
    """Leaves a signer that has signed blocks, and has one request. Returns the heights of those blocks."""
    shutil.copytree(adn.directory / "home", adn.directory / "keyless", ignore=shutil.ignore_patterns("claim*"))
    created = adn.json("signer init --home signer --network devnet --from keyless --yes")
    port = free_port()
    with open(adn.directory / "keyless/config/adn.conf", "a") as config:
        config.write(f'\nadn.signer {{ link-key = "{created["link_key"]}", host = "127.0.0.1", port = {port} }}\n')
    node_key = re.findall(r"[0-9a-f]{64}", (adn.directory / "keyless/keys/node.key").read_text())[0]
    transfer = f"tx transfer --home keyless --chain alpha --to {payee} --wait --timeout 3s --amount"
    with adn.process(f"signer serve --home signer --node {node_key}@127.0.0.1:{port}", "signer.log"), adn.node("keyless"):
        list_requests: Callable[[], list[str]] = lambda: [path.name for path in adn.directory.glob("signer/requests/*")] or re.findall(
            r"[0-9a-f]{64}", adn.run("signer approvals --home signer -o json")
        )
        wait_for("a request", lambda: adn.attempt(f"{transfer} 1") and list_requests())
        adn.run(f"signer approve {list_requests()[0]} --home signer --yes")
        adn.run(f"{transfer} 1")
        adn.attempt(f"{transfer} 2")
        return {chain: adn.height(chain, 1) for chain in CHAINS}


def record(adn: Release) -> None:
    validator, payee = found(adn)
    with adn.node("home"):
        drive(adn, validator, 0, 4)
        wait_for("Delta", lambda: adn.height("delta", 0))
        pay(adn, payee, 100)
        upgrade(adn, validator)
    with adn.node("home") as node:  # LevelDB moves its logs into tables, so the home has both.
        pay(adn, payee, 20)
        facts = {"payee": payee, "tokens": create_tokens(adn), "answers": read_answers(adn, payee)}
        (adn.directory / "checkpoint").write_text(adn.run("journal checkpoint --home home"))
        (adn.directory / "export.jsonl").write_text(adn.run("journal export --home home"))
        adn.run("backup create backup --home home")
        node.kill()
    facts["signed"] = record_signer(adn, payee)
    (adn.directory / "facts.json").write_text(json.dumps(facts))


def interrupt(adn: Release, fixture: Path) -> None:
    """Kills a start once it has written blocks of its second store."""
    unpack(fixture.read_text(), adn.directory)
    with adn.process("start --home home", "node.log") as node:
        segments: Callable[[], set[Path]] = lambda: {path.parent for path in adn.directory.glob("home/chains/*/*/blocks/segments/*.blocks")}
        wait_for("the conversion", lambda: len(segments()) >= 2, pause_seconds=0)
        node.kill()
    shutil.rmtree(adn.directory / "backup")
    shutil.rmtree(adn.directory / "signer")


def pack(directory: Path) -> str:
    paragraphs = []
    first_with: dict[bytes, str] = {}
    for top in ("home", "backup", "signer", "export.jsonl", "checkpoint", "facts.json"):
        for path in [directory / top, *sorted((directory / top).glob("**/*"))]:
            name = str(path.relative_to(directory))
            is_scratch = re.fullmatch(r"(home|signer)/(.*/(LOCK|LOG|LOG\.old)|lock|(signing/)?claim.*|(tmp|run|log|logs)/.*)", name)
            if path.is_file() and not is_scratch:
                content = path.read_bytes()
                packed = base64.b64encode(gzip.compress(content, mtime=0)).decode()
                first = first_with.setdefault(content, name)
                paragraphs.append("\n".join([name, *(re.findall(".{1,140}", packed) if first == name else ["=" + first])]))
    return "\n\n".join(paragraphs) + "\n"


def unpack(text: str, directory: Path) -> None:
    for paragraph in text.strip().split("\n\n"):
        name, body = paragraph.split("\n", 1)
        path = directory / name
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        path.touch(mode=0o600)
        is_copy = body.startswith("=")
        path.write_bytes((directory / body[1:]).read_bytes() if is_copy else gzip.decompress(base64.b64decode(body)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("adn", type=Path)
    parser.add_argument("out", type=Path)
    parser.add_argument("--interrupt", type=Path)
    arguments = parser.parse_args()
    directory = Path(tempfile.mkdtemp(prefix="adn-release"))
    print(f"working in {directory}, which stays after a failure")
    adn = Release(arguments.adn.absolute(), directory)
    if arguments.interrupt:
        interrupt(adn, arguments.interrupt)
    else:
        record(adn)
    arguments.out.write_text(pack(directory))
    shutil.rmtree(directory)


if __name__ == "__main__":
    main()
