#!/usr/bin/python3
"""Cut the power of a loaded validator's disk, and fail if it loses anything that it has reported as final.

The home is on an ext4 image. A cut shuts that file system down without a flush, which drops all that the kernel has not written yet.
It does not imitate a drive that loses its own cache. The validator has no peer from which it could fetch a lost block.
Some cuts interrupt the store's background work.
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

ROOT = Path(__file__).resolve().parent.parent
# With few accounts and few kept states, pages are collected every few seconds.
RECIPIENTS = [Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.Raw, PublicFormat.Raw) for _ in range(2000)]
SETTINGS = {"ADN_P2P_HOST": "127.0.0.1", "ADN_STATE_KEEP_HEIGHTS": "100", "ADN_LEDGER_KEEP_CERTIFICATES": "1s", "ADN_LEDGER_ACCOUNT_INDEX": "true"}
PAYER = json.loads((ROOT / "examples/wallet/vectors.json").read_text())["key"]
CHAINS = ("alpha", "delta")
DEVNET, ALPHA = 2, 1
MIN_TRANSFERS = 100  # between two cuts
PATIENCE_SECONDS = 120
POLL_SECONDS = 0.001
# The store's threads, and the folders that they change.
WORKERS = {"page-collector": "pages", "block-index": "index/hashes"}
# What the cuts wait for, in turn. An index is saved only after 32,000 transfers, so few cuts wait for that.
AIMS = ["page-collector", "block-index", None] + ["page-collector", None, None, None] * 2
# From Linux's include/uapi/linux/ext4.h.
EXT4_IOC_SHUTDOWN = 0x8004587D
EXT4_GOING_FLAGS_NOLOGFLUSH = 2


def require(condition, complaint):
    if not condition:
        sys.exit(f"power cuts: {complaint}")


def run(*command):
    words = [str(word) for word in command]
    result = subprocess.run(words, capture_output=True, text=True, timeout=5 * PATIENCE_SECONDS)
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
        return Block(block["hash"], [transaction["id"] for transaction in block["transactions"]])


class Validator:
    """The only validator of a new devnet."""

    def __init__(self, launcher, folder, home):
        self.launcher, self.home = launcher, home
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        made = run(launcher, "init", "--home", home, "--network", "devnet", "--p2p-port", 0, "--rest-port", self.port, "-o", "json")
        genesis = folder / "genesis"
        run(launcher, "genesis", "create", "--network", "devnet", "--generation", 0, "--out", genesis, "--yes",
            "--governor", json.loads(made)["validator"]["address"], "--account", f"{PAYER['addresses']['devnet']}={10 ** 15}",
            "--block-interval-ms", 100, "--delta-min-alpha-blocks", 2)
        run(launcher, "genesis", "import", genesis / "genesis.pair", "--pins", genesis / "pins.json", "--home", home)

    def store(self, chain):
        return next(self.home.glob(f"chains/*/{chain}/blocks"))

    @contextlib.contextmanager
    def started(self, log):
        """Starts the node, and kills it afterwards."""
        command = [self.launcher, "start", "--home", self.home]
        with open(log, "w") as out, subprocess.Popen(command, stdout=out, stderr=out, env=os.environ | SETTINGS) as node:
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


def load_node(port, finish, aim=lambda: None):
    """Calls `finish` under load, once both chains have moved and `aim` has returned. Returns the blocks reported before it."""
    blocks, ended = {}, threading.Event()
    with ThreadPoolExecutor() as pool:
        known = {chain: Client(port).height(chain) for chain in CHAINS}
        jobs = [pool.submit(follow_blocks, Client(port), chain, known[chain], blocks, ended) for chain in CHAINS]
        jobs.append(pool.submit(send_transfers, Client(port), ended))
        try:
            deadline = time.monotonic() + PATIENCE_SECONDS
            while time.monotonic() < deadline:
                for failed in wait(jobs, random.uniform(0.5, 3), FIRST_EXCEPTION).done:
                    failed.result()
                reported = blocks.copy()
                if count_transfers(reported) >= MIN_TRANSFERS and {chain for chain, _ in reported} == set(CHAINS):
                    aim()
                    reported = blocks.copy()
                    finish()
                    return reported
            sys.exit("power cuts: A chain has stalled, or takes no transfers.")
        finally:
            ended.set()


def check_blocks(port, blocks):
    """Compares each block and the ids of its transfers. Lookups by id are slow, so it tries a block's first and last transfer."""
    client = Client(port)
    for (chain, height), block in blocks.items():
        stored = client.block(chain, height)
        require((stored.hash, stored.transfers) == (block.hash, block.transfers), f"Block {height} of {chain} was final, and is now another one.")
        for transfer in  {*block.transfers[:1], *block.transfers[-1:]}:
            found = client.ask(f"{chain}/transaction/{transfer}")
            require(found["status"] == "included", f"A transfer in block {height} was final, and is now {found}")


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


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="a new folder for the image and the logs")
    parser.add_argument("--cuts", type=int, default=30, help="default: 30")
    parser.add_argument("--adn", type=Path, default=ROOT / "adn", help="the launcher of the build to test")
    parser.add_argument("--seed", type=int, help="chooses the load and the pauses (default: a new seed)")
    options = parser.parse_args()
    random.seed(options.seed)
    folder = options.folder.resolve()
    require(not folder.exists(), f"{folder} exists. Delete it, or name another folder.")
    folder.mkdir(parents=True)
    sys.setswitchinterval(POLL_SECONDS / 10)  # The threads of the load must not delay an aimed cut.
    disk = Disk(folder)
    disk.check_that_a_cut_loses_data()
    with disk.mounted():
        validator = Validator(options.adn.absolute(), folder, disk.mount / "home")

    newest, final = {}, {}
    for cut, worker in zip(range(1, options.cuts + 1), itertools.cycle(AIMS)):
        log = folder / f"before-cut-{cut}.log"
        with disk.mounted(), validator.running(log) as node:
            check_blocks(validator.port, newest)
            newest = load_node(validator.port, lambda: (disk.cut_power(), node.kill()),
                               lambda: worker and await_worker(node, log, validator.store("alpha"), worker))
        final |= newest
        print(f"cut {cut}: after {len(newest)} more blocks with {count_transfers(newest)} transfers" + (f", while {worker} ran" if worker else ""), flush=True)
        with disk.mounted():
            run(validator.launcher, "journal", "verify", "--home", validator.home)
    with disk.mounted(), validator.running(folder / "last.log") as node:
        check_blocks(validator.port, final)
        load_node(validator.port, node.kill)
    disk.image.unlink()
    print(f"{options.cuts} power cuts lost none of {len(final)} blocks and {count_transfers(final)} transfers.")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))  # so that the node and the disk are cleaned up
    main()
