#!/usr/bin/python3
"""Cut the power of a loaded validator's disk, and fail if it loses anything that it has reported as final.

The home is on an ext4 image. A cut shuts that file system down without a flush, which drops all that the kernel has not written yet.
It does not imitate a drive that loses its own cache. The validator has no peer from which it could fetch a lost block.
Release 0.3.0 writes the home and crashes. The first cuts interrupt its conversion, and some of the others the store's background work.
Needs root, loop devices and python3-cryptography. After a failure, the folder keeps the image and the logs.
"""

import argparse
import contextlib
import fcntl
import http.client
import itertools
import json
import os
import random
import re
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from pathlib import Path
from typing import NamedTuple

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

sys.dont_write_bytecode = True
from performance import ROOT, baseline

OLD_RELEASE = "d427a8d83"
OLD_TRANSFERS = 5000
# With few accounts and few kept states, pages are collected every few seconds.
RECIPIENTS = [Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.Raw, PublicFormat.Raw) for _ in range(2000)]
SETTINGS = {"ADN_P2P_HOST": "127.0.0.1", "ADN_STATE_KEEP_HEIGHTS": "100", "ADN_LEDGER_ACCOUNT_INDEX": "true"}
PAYER = json.loads((ROOT / "examples/wallet/vectors.json").read_text())["key"]
CHAINS = ("alpha", "delta")
DEVNET, ALPHA = 2, 1
PATIENCE_SECONDS = 120
POLL_SECONDS = 0.001
# The phases of a store's conversion, as the log names them.
PHASES = PAGES, BLOCKS, FREEING, INDEXING = ("copying account pages", "copying blocks", "freeing the space of the old records", "indexing")
FOLDERS = {PAGES: "pages", BLOCKS: "segments", FREEING: ".", INDEXING: "index"}
STEPS = list(itertools.product(CHAINS, PHASES))
# The store's threads, and the folders that they change.
WORKERS = {"page-collector": "pages", "block-index": "index/hashes"}
# What the cuts after the conversion wait for, in turn. An index is saved only after 32,000 transfers, so few cuts wait for that.
AIMS = ["page-collector", "block-index", None] + ["page-collector", None, None, None] * 2
# From Linux's include/uapi/linux/ext4.h.
EXT4_IOC_SHUTDOWN = 0x8004587D
EXT4_GOING_FLAGS_NOLOGFLUSH = 2


def require(condition, complaint):
    if not condition:
        sys.exit(f"power cuts: {complaint}")


def run(*command, environment=None):
    words = [str(word) for word in command]
    result = subprocess.run(words, capture_output=True, text=True, env=environment, timeout=5 * PATIENCE_SECONDS)
    require(result.returncode == 0, f"'{' '.join(words)}' exited with {result.returncode}:\n{result.stdout}{result.stderr}")
    return result.stdout


class Disk:
    """An ext4 image. The kernel frees its loop device when it is unmounted."""

    def __init__(self, folder):
        self.image, self.mount = folder / "disk.img", folder / "disk"
        self.mount.mkdir()
        run("mkfs.ext4", "-q", self.image, "4G")

    @contextlib.contextmanager
    def mounted(self):
        # By default, ext4 commits every five seconds and flushes a file that replaces another. Both would hide a missing sync.
        run("mount", "-o", "loop,commit=600,noauto_da_alloc", self.image, self.mount)
        try:
            yield
        finally:
            run("umount", self.mount)

    def cut_power(self):
        """The call would shut down any ext4, so the very descriptor that gets it must prove to be on the image."""
        descriptor = os.open(self.mount, os.O_RDONLY | os.O_DIRECTORY)
        try:
            device = os.fstat(descriptor).st_dev
            backing = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file")
            require(backing.exists() and self.image.samefile(backing.read_text().rstrip("\n")), f"{self.mount} is not on {self.image}.")
            fcntl.ioctl(descriptor, EXT4_IOC_SHUTDOWN, struct.pack("I", EXT4_GOING_FLAGS_NOLOGFLUSH))
        finally:
            os.close(descriptor)

    def check_that_a_cut_loses_data(self):
        probe = self.mount / "unsynced"
        with self.mounted():
            probe.write_text("lost")
            self.cut_power()
        with self.mounted():
            require(not probe.exists() or probe.read_text() != "lost", "An unsynced file has survived, so cuts prove nothing here.")


class Block(NamedTuple):
    hash: str
    transfers: list
    certificate: dict | None


class Client:
    """One connection to the public port."""

    def __init__(self, port):
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)

    def ask(self, path, body=None):
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            self.connection.request("POST" if body else "GET", "/network/" + path, body, {"Content-Type": "application/octet-stream"})
            response = self.connection.getresponse()
            answer = json.load(response)
            if response.status not in (429, 503) or time.monotonic() > deadline:
                require(response.status < 300, f"{path} answers {answer}")
                return answer
            time.sleep(0.1)

    def height(self, chain):
        return int(self.ask(f"{chain}/height/latest")["height"])

    def block(self, chain, height):
        block = self.ask(f"{chain}/block/{height}")
        return Block(block["hash"], [transaction["id"] for transaction in block["transactions"]], block.get("certificate"))


class Release(NamedTuple):
    launcher: Path
    environment: dict

    def run(self, *arguments):
        return run(self.launcher, *arguments, environment=self.environment)


class Validator:
    """The only validator of a new devnet."""

    def __init__(self, release, folder, home):
        self.release, self.home = release, home
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        made = release.run("init", "--home", home, "--network", "devnet", "--p2p-port", 0, "--rest-port", self.port, "-o", "json")
        genesis = folder / "genesis"
        release.run("genesis", "create", "--network", "devnet", "--generation", 0, "--out", genesis, "--yes",
                    "--governor", json.loads(made)["validator"]["address"], "--account", f"{PAYER['addresses']['devnet']}={10 ** 15}",
                    "--block-interval-ms", 100, "--delta-min-alpha-blocks", 2)
        release.run("genesis", "import", genesis / "genesis.pair", "--pins", genesis / "pins.json", "--home", home)

    def store(self, chain):
        return next(self.home.glob(f"chains/*/{chain}/blocks"))

    @contextlib.contextmanager
    def started(self, log):
        """Starts the node, and kills it afterwards."""
        command = [self.release.launcher, "start", "--home", self.home]
        with open(log, "w") as out, subprocess.Popen(command, stdout=out, stderr=out, env=self.release.environment | SETTINGS) as node:
            try:
                yield node
            finally:
                node.kill()

    @contextlib.contextmanager
    def running(self, log):
        """Like `started`, but waits until the node answers."""
        with self.started(log) as node:
            await_node(node, log, "answer", self._answers, 0.1)
            yield node

    def _answers(self):
        try:
            return Client(self.port).height("alpha") >= 0
        except ConnectionError:
            return False


def await_node(node, log, what, condition, pause=POLL_SECONDS, patience=PATIENCE_SECONDS):
    deadline = time.monotonic() + patience
    while not condition():
        require(node.poll() is None, f"The node exited with {node.returncode}. See {log}.")
        require(time.monotonic() < deadline, f"The node does not {what}. See {log}.")
        time.sleep(pause)


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def message(*fields):
    """Encodes the protobuf fields 1, 2 and so on, as docs/tasks/write-a-wallet.md describes."""
    return b"".join(
        varint(number << 3) + varint(value) if isinstance(value, int) else varint(number << 3 | 2) + varint(len(value)) + value
        for number, value in enumerate(fields, 1) if value
    )


def send_transfers(client, ended):
    """Pays random accounts on Alpha. The store treats small and large blocks differently, so the batches vary."""
    key = Ed25519PrivateKey.from_private_bytes(bytes.fromhex(PAYER["seed"]))
    chain = message(DEVNET, 0, ALPHA, bytes.fromhex(client.ask("genesis/hash?chain=alpha")["genesis_hash"]))
    while not ended.wait(0.05):
        first = int(client.ask("alpha/mempool/account/" + PAYER["addresses"]["devnet"])["next_sequence"])
        batch = b""
        for sequence in range(first, first + random.choice((1, 2, 5, 100))):
            transfer = message(random.choice(RECIPIENTS), 1, os.urandom(400), b"", 0, 0, 10 ** 6)
            transaction = message(chain, bytes.fromhex(PAYER["public_key"]), sequence, transfer)
            signed = message(transaction, key.sign(message(b"adn/sign/transaction", chain, transaction)))
            batch += struct.pack(">I", len(signed)) + signed
        client.ask("transaction/batch", batch)


def follow_blocks(client, chain, known, blocks, ended):
    """Notes each block above the height `known`. The newest comes first, because it is the most likely to be lost."""
    while not ended.wait(0.01):
        latest = client.height(chain)
        for height in range(latest, known, -1):
            blocks[chain, height] = client.block(chain, height)
        known = latest


def count_transfers(blocks):
    return sum(len(block.transfers) for block in blocks.values())


def load_node(port, finish, aim=lambda: None, transfers=100, from_genesis=False):
    """Calls `finish` under load, once both chains have moved and `aim` has returned. Returns the blocks reported before it."""
    blocks, ended = {}, threading.Event()
    with ThreadPoolExecutor() as pool:
        known = {chain: 0 if from_genesis else Client(port).height(chain) for chain in CHAINS}
        jobs = [pool.submit(follow_blocks, Client(port), chain, known[chain], blocks, ended) for chain in CHAINS]
        jobs.append(pool.submit(send_transfers, Client(port), ended))
        try:
            deadline = time.monotonic() + PATIENCE_SECONDS
            while time.monotonic() < deadline:
                for failed in wait(jobs, random.uniform(0.5, 3), FIRST_EXCEPTION).done:
                    failed.result()
                reported = blocks.copy()
                if count_transfers(reported) >= transfers and {chain for chain, _ in reported} == set(CHAINS):
                    aim()
                    reported = blocks.copy()
                    finish()
                    return reported
            sys.exit("power cuts: A chain has stalled, or takes no transfers.")
        finally:
            ended.set()


def check_blocks(port, blocks, converted=()):
    """Compares each block and the ids of its transfers. Lookups by id are slow, so it tries a block's first and last transfer.

    Of the `converted` blocks, it looks up all transfers, and compares the certificates, which they keep for ever.
    """
    client = Client(port)
    for (chain, height), block in blocks.items():
        stored = client.block(chain, height)
        require((stored.hash, stored.transfers) == (block.hash, block.transfers), f"Block {height} of {chain} was final, and is now another one.")
        if (chain, height) in converted:
            require(stored.certificate and stored.certificate == block.certificate, f"Block {height} of {chain} has lost its certificate.")
        for transfer in block.transfers if (chain, height) in converted else {*block.transfers[:1], *block.transfers[-1:]}:
            found = client.ask(f"{chain}/transaction/{transfer}")
            require(found["status"] == "included", f"A transfer in block {height} was final, and is now {found}")


def read_sizes(folder):
    sizes = {}
    for parent, _, names in os.walk(folder):
        for name in names:
            with contextlib.suppress(FileNotFoundError):
                sizes[parent, name] = os.path.getsize(os.path.join(parent, name))
    return sizes


def read_step(log):
    """Returns the index in STEPS that the conversion has reached, or -1 before the first."""
    text = log.read_text()
    require("is converted to format" not in text, f"The conversion has ended before the cut. See {log}.")
    return max(map(STEPS.index, re.findall(f"({'|'.join(CHAINS)})/blocks: ({'|'.join(PHASES)})", text)), default=-1)


def plan_conversion_cuts(cuts):
    """Returns each cut's step, and how often the files change in it first. The earlier cut of a phase leaves it to be repeated."""
    early = [(STEPS.index(("alpha", phase)), 1) for phase in PHASES]
    late = [(STEPS.index(("alpha", phase)), random.randint(3, 12)) for phase in (PAGES, BLOCKS, FREEING)]
    late.append((STEPS.index(("delta", BLOCKS)), 1))
    return sorted(early + late if cuts >= len(early + late) + len(WORKERS) else early)


def cut_conversion(disk, validator, log, step, changes):
    """Cuts in a step, or as soon as a later one begins. Returns the step that the conversion had begun last."""
    chain, phase = STEPS[step]
    folder = validator.store(chain) / FOLDERS[phase]
    with validator.started(log) as node:
        await_node(node, log, "convert its home", lambda: read_step(log) >= step, 5 * POLL_SECONDS)
        for _ in range(changes):
            sizes = read_sizes(folder)
            await_node(node, log, "write", lambda: read_step(log) > step or read_sizes(folder) != sizes)
        disk.cut_power()
        # Let the node complete its log. It stops without its disk, unless LevelDB keeps retrying a compaction.
        with contextlib.suppress(subprocess.TimeoutExpired):
            node.wait(3)
    return STEPS[read_step(log)]


def has_thread(node, name):
    for task in reversed(os.listdir(f"/proc/{node.pid}/task")):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if Path(f"/proc/{node.pid}/task/{task}/comm").read_text().strip() == name:
                return True
    return False


def await_worker(node, log, store, worker):
    """Returns when a file has just come or gone in a worker's folder, and its thread still runs. It is not always the first such file."""
    folder = store / WORKERS[worker]
    names = os.listdir(folder)

    def is_at_work():
        nonlocal names
        before, names = names, os.listdir(folder)
        return names != before and random.random() < 0.7 and has_thread(node, worker)

    await_node(node, log, f"run its {worker}", is_at_work, patience=5 * PATIENCE_SECONDS)


def find_old_release(launcher):
    """The -Xshare option keeps the launcher from writing class data into its checkout."""
    settings = {"ADN_BUILD": "network-upgrades", "ADN_JAVA_OPTS": os.environ.get("ADN_JAVA_OPTS", "") + " -Xshare:auto"}
    return Release(launcher.absolute() if launcher else baseline(OLD_RELEASE, None) / "adn", os.environ | settings)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="a new folder for the image and the logs")
    parser.add_argument("--cuts", type=int, default=30, help="8 of them fall into the conversion, or 4 of fewer than 10")
    parser.add_argument("--adn", type=Path, default=ROOT / "adn", help="the launcher of the build to test")
    parser.add_argument("--old-adn", type=Path, help=f"a launcher of 0.3.0; by default, {OLD_RELEASE} is built")
    options = parser.parse_args()
    require(options.cuts >= len(PHASES), f"--cuts must be at least {len(PHASES)}, one for each phase of the conversion.")
    folder = options.folder.resolve()
    require(not folder.exists(), f"{folder} exists. Delete it, or name another folder.")
    folder.mkdir(parents=True)
    sys.setswitchinterval(POLL_SECONDS / 10)  # The threads of the load must not delay an aimed cut.
    disk = Disk(folder)
    disk.check_that_a_cut_loses_data()
    with disk.mounted():
        validator = Validator(find_old_release(options.old_adn), folder, disk.mount / "home")
    with disk.mounted(), validator.running(folder / "old-release.log") as node:
        old = load_node(validator.port, lambda: (disk.cut_power(), node.kill()), transfers=OLD_TRANSFERS, from_genesis=True)
    print(f"0.3.0 has lost its power after {len(old)} blocks with {count_transfers(old)} transfers", flush=True)
    validator.release = Release(options.adn.absolute(), dict(os.environ))

    def verify_after(cut, moment):
        print(f"cut {cut}: {moment}", flush=True)
        with disk.mounted():
            validator.release.run("journal", "verify", "--home", validator.home)

    plan, missed = plan_conversion_cuts(options.cuts), set(PHASES)
    for cut, (step, changes) in enumerate(plan, 1):
        with disk.mounted():
            chain, phase = cut_conversion(disk, validator, folder / f"before-cut-{cut}.log", step, changes)
        missed.discard(phase)
        verify_after(cut, f"in the conversion of {chain}, while {phase}")
    require(not missed, f"No cut fell into these phases: {', '.join(missed)}. Use an idle machine.")

    newest, final = old, dict(old)
    for cut, worker in zip(range(len(plan) + 1, options.cuts + 1), itertools.cycle(AIMS)):
        log = folder / f"before-cut-{cut}.log"
        with disk.mounted(), validator.running(log) as node:
            check_blocks(validator.port, newest)
            newest = load_node(validator.port, lambda: (disk.cut_power(), node.kill()),
                               lambda: worker and await_worker(node, log, validator.store("alpha"), worker))
        final |= newest
        verify_after(cut, f"after {len(newest)} more blocks with {count_transfers(newest)} transfers" + (f", while {worker} ran" if worker else ""))
    with disk.mounted(), validator.running(folder / "last.log") as node:
        check_blocks(validator.port, final, old)
        load_node(validator.port, node.kill)
    disk.image.unlink()
    print(f"{options.cuts} power cuts, {len(plan)} of them inside the conversion, lost none of {len(final)} blocks, "
          f"{count_transfers(final)} transfers and {len(old)} certificates of 0.3.0.")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the node and the disk are cleaned up
    main()
