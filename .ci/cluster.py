#!/usr/bin/python3
"""Run one validator on three hosts in network namespaces, beside a second validator without which the chains stall too.

  faults      measure how much each fault adds to the longest wait for a block; needs an idle machine
  speed       compare latency and etcd's load with the checkout in --baseline, in turn; needs an idle machine and python3-cryptography
  operations  rotate the key, replace a host, recover from a lost etcd, and upgrade to mainnet while hosts are lost
  soak        strike at random, and fail after a double signature, a payment made twice, or an etcd that grows
  update      form the cluster with release 0.5.0 from --baseline, and update it host by host while hosts are lost

The chains have the default timing, except for latencies, and payments run all the time. Each process has a namespace of its own, so that it can be cut
off alone. Needs root, iproute2, strace and etcd. The exit code is 1 after a failure, and 3 if a wait is above its target.
"""

from __future__ import annotations

import argparse
import base64
import contextlib
import ctypes
import http.client
import itertools
import json
import os
import random
import secrets
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any, Callable, Iterator

ROOT = Path(__file__).resolve().parent.parent
CHAINS = ["alpha", "delta"]
HOSTS = [1, 2, 3]
CLONE_NEWNET = 0x40000000
PART_TARGET_SECONDS = 0.5
HOST_TARGET_SECONDS = 3.0
FIRST_BLOCKS = 35
RECOVERY_SECONDS = 15
SYNC_DELAYS = {"slow disk": "600ms", "hung disk": "3600s"}
# Machine N is mN, its member of etcd eN, and its remote signer sN. The other validator is v.
ADDRESSES = {"v": "10.77.0.100", **{f"{kind}{n}": f"10.77.0.{10 * i + n}" for i, kind in enumerate("mes") for n in HOSTS}}


def say(line: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}  {line}", flush=True)


def wait_until(what: str, condition: Callable[[], Any], seconds: float = 400) -> Any:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError, http.client.HTTPException):
            if result := condition():
                return result
        time.sleep(0.25)
    raise AssertionError(f"no {what} within {seconds} s")


class Network:
    """The namespaces, and the processes in them."""

    def __init__(self, folder: Path, checkout: Path = ROOT) -> None:
        self.folder = folder
        self.checkout = checkout
        self.prefix = f"adn{os.getpid()}-"
        self.commands: dict[str, list[str]] = {}
        self.processes: dict[str, subprocess.Popen] = {}

    def __enter__(self) -> Network:
        self.ip("netns", "add", self.prefix + "hub")
        self.on_hub("link", "add", "switch", "up", "type", "bridge")
        for name, address in ADDRESSES.items():
            own = self.prefix + name
            self.ip("netns", "add", own)
            self.on_hub("link", "add", "to-" + name, "type", "veth", "peer", "name", "eth0", "netns", own)
            self.on_hub("link", "set", "to-" + name, "master", "switch", "up")
            self.ip("-n", own, "address", "add", address + "/24", "dev", "eth0")
            for device in ["lo", "eth0"]:
                self.ip("-n", own, "link", "set", device, "up")
        return self

    def __exit__(self, *_: object) -> None:
        self.kill(*self.processes)
        for name in ["hub", *ADDRESSES]:
            self.ip("netns", "delete", self.prefix + name)

    def ip(self, *arguments: str) -> None:
        subprocess.run(["ip", *arguments], check=True)

    def on_hub(self, *arguments: str) -> None:
        self.ip("-n", self.prefix + "hub", *arguments)

    def inside(self, name: str, *command: object) -> list[str]:
        return ["ip", "netns", "exec", self.prefix + name, *map(str, command)]

    def run(self, name: str, *command: object) -> str:
        done = subprocess.run(self.inside(name, *command), cwd=self.folder, capture_output=True, text=True, timeout=300)
        assert done.returncode == 0, f"{' '.join(map(str, command))} exits with {done.returncode}: {done.stderr}{done.stdout}"
        return done.stdout

    def adn(self, name: str, command: str) -> Any:
        """Types a command on a host, and returns its JSON."""
        return json.loads(self.run(name, self.checkout / "adn", *command.split(), "-o", "json"))

    def start(self, *names: str) -> None:
        for name in names:
            place = self.folder / "etcd" / name if name[0] == "e" else self.folder
            with open(self.folder / f"{name}.log", "a") as log:
                self.processes[name] = subprocess.Popen(self.inside(name, *self.commands[name]), cwd=place, stdout=log, stderr=log)

    def kill(self, *names: str, how: int = signal.SIGKILL) -> None:
        self.send(how, *names)
        for name in names:
            self.processes.pop(name).wait()

    def send(self, number: int, *names: str) -> None:
        for name in names:
            self.processes[name].send_signal(number)

    def plug(self, is_plugged: bool, *names: str) -> None:
        """Packets of an unplugged process vanish, and neither side gets an error."""
        for name in names:
            self.on_hub("link", "set", "to-" + name, *(["master", "switch"] if is_plugged else ["nomaster"]))

    def delay_syncs(self, name: str, by: str) -> None:
        """Lasts until the process 'disk of NAME' is killed."""
        pid = self.processes[name].pid
        options = ["-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_enter=" + by]
        self.processes["disk of " + name] = subprocess.Popen(["strace", "-fqq", "-o", os.devnull, *options, "-p", str(pid)])
        wait_until("tracer of " + name, lambda: "TracerPid:\t0\n" not in Path(f"/proc/{pid}/status").read_text(), 30)

    def connect(self, name: str, port: int, seconds: float = 5) -> http.client.HTTPConnection:
        """Connects to a port on a namespace's loopback. The calling thread stays in that namespace."""
        with open(f"/run/netns/{self.prefix}{name}") as namespace:
            if ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET) != 0:
                raise OSError("cannot enter the namespace of " + name)
        return http.client.HTTPConnection("127.0.0.1", port, timeout=seconds)

    def get(self, name: str, path: str) -> Any:
        with contextlib.closing(self.connect(name, 4180)) as connection:
            connection.request("GET", path)
            response = connection.getresponse()
            return json.loads(response.read()) if response.status == 200 else None

    def order(self, name: str, body: dict[str, Any]) -> str:
        """Sends a payment order to an admin port, and returns the code of its refusal, if any."""
        try:
            admin = json.loads((self.folder / name / "run/admin.json").read_text())
            with contextlib.closing(self.connect(name, admin["port"])) as connection:
                headers = {"Authorization": "Bearer " + admin["token"], "Content-Type": "application/json"}
                connection.request("POST", "/v1/admin/transfers", json.dumps(body), headers)
                return json.loads(connection.getresponse().read()).get("code", "")
        except (OSError, ValueError, http.client.HTTPException):
            return "unreachable"


class Cluster:
    """The validator under test, set up with an operator's commands."""

    def __init__(self, net: Network, has_remote_signers: bool) -> None:
        self.net = net
        self.has_remote_signers = has_remote_signers
        self.machines = [f"m{n}" for n in HOSTS]

    def found_network(self, *parameters: str) -> None:
        net = self.net
        lines = ["network = devnet", "governors = m1, v", "credits = 1000000000", *parameters]
        (net.folder / "founding.txt").write_text("\n".join(lines))
        for own, other in [("m1", "v"), ("v", "m1")]:
            net.adn(own, f"init --home {own} --network devnet --p2p-host {ADDRESSES[own]} --peer {ADDRESSES[other]}:4130")
            net.adn(own, f"validator apply --founding founding.txt --name {own} --home {own} --out {own}.json --yes")
        net.adn("v", "genesis found founding.txt m1.json v.json --home v --out genesis --yes")
        for own in ["m1", "v"]:
            net.adn(own, f"genesis import genesis/genesis.pair --pins genesis/pins.json --home {own}")
        for name in ["v", *self.machines]:
            net.commands[name] = [str(net.checkout / "adn"), "start", "--home", name]

    def form(self) -> None:
        net = self.net
        self.write_etcd()
        net.commands.update({f"e{n}": ["etcd", "--config-file", "etcd.yml"] for n in HOSTS})
        net.start("e1", "e2", "e3")
        signer = "--etcd etcd"
        if self.has_remote_signers:
            signer = "--signer " + net.adn("s1", "signer init --home s1 --network devnet --from m1 --yes")["link_key"]
            net.adn("s1", "signer add s2 --home s1 --out s2 --etcd etcd")
            net.adn("s1", "signer add s3 --home s1 --out s3")
        added = [net.adn("m1", f"cluster init --home m1 --machine m1 --listen {ADDRESSES['m1']}:4133 {signer}")]
        added += [self.add_machine("m2", "m1", []), self.add_machine("m3", "m1", ["m2"])]
        if self.has_remote_signers:
            nodes = ",".join(one["signer_node"] for one in added)
            net.commands.update({f"s{n}": [str(net.checkout / "adn"), "signer", "serve", "--home", f"s{n}", "--node", nodes] for n in HOSTS})
            net.start("s1", "s2", "s3")
        for machine in self.machines:
            shutil.copytree(net.folder / machine, net.folder / "copies" / machine, ignore=shutil.ignore_patterns("chains", "journal"))
        if self.has_remote_signers:
            for n in HOSTS:
                shutil.copytree(net.folder / f"s{n}", net.folder / "copies" / f"s{n}")
        net.start("v", *self.machines)
        self.await_whole()

    def write_etcd(self, option: str = "") -> None:
        self.net.adn("e1", f"cluster etcd --out etcd {option} " + " ".join(f"e{n}={ADDRESSES[f'e{n}']}" for n in HOSTS))

    def add_machine(self, name: str, at: str, others: list[str], option: str = "") -> Any:
        listen = f"--listen {ADDRESSES[name]}:4133"
        added = self.net.adn(at, f"cluster add {name} --home {at} --out {name} {listen} {option}")
        for other in others:
            self.net.adn(other, f"cluster add {name} --home {other} {listen} --peer {added['peer']}")
        return added

    def host(self, n: int) -> list[str]:
        return [f"m{n}", f"e{n}", *([f"s{n}"] if self.has_remote_signers else [])]

    def etcdctl(self, n: int, *arguments: str) -> str:
        files = ["--cacert=etcd/ca.pem", "--cert=etcd/client.pem", "--key=etcd/client.key"]
        return self.net.run(f"e{n}", "etcdctl", f"--endpoints=https://{ADDRESSES[f'e{n}']}:2379", *files, *arguments)

    def etcd_status(self, n: int) -> dict[str, Any]:
        return json.loads(self.etcdctl(n, "endpoint", "status", "-w", "json"))[0]["Status"]

    def leader(self) -> int:
        return next(n for n in HOSTS if (status := self.etcd_status(n))["leader"] == status["header"]["member_id"])

    def restart_failed_etcd(self) -> None:
        """Does what deploy/adn-etcd.service does. A member of etcd 3.4.23 has ended by itself in a soak."""
        for name in (f"e{n}" for n in HOSTS):
            if (code := self.net.processes[name].poll()) is not None:
                assert code != 0, name + " has stopped with exit code 0, which its service would not restart"
                say(f"{name} has failed with exit code {code}, and is restarted")
                self.net.start(name)

    def await_whole(self) -> None:
        def is_whole(machine: str) -> bool:
            self.restart_failed_etcd()
            health = (self.net.get(machine, "/v1/node/status") or {}).get("cluster", {})
            return health.get("redundant") == "yes" and all(one["state"] == "ready" for one in health["machines"])

        try:
            wait_until("whole cluster", lambda: all(map(is_whole, self.machines)))
        except AssertionError:
            for machine in self.machines:
                say(f"{machine} sees {json.dumps(self.net.get(machine, '/v1/node/status')['cluster'])}")
            raise

    def wipe(self, name: str) -> None:
        """Leaves a stopped process only the copies of its settings and keys from before its first start."""
        shutil.rmtree(self.net.folder / name)
        kept = ["config", "keys", "signer"] if name[0] == "m" else [""]
        for part in kept:
            if (copy := self.net.folder / "copies" / name / part).exists():
                shutil.copytree(copy, self.net.folder / name / part)

    @contextlib.contextmanager
    def fault(self, kind: str, names: list[str]) -> Iterator[None]:
        net = self.net
        if kind == "frozen":
            net.send(signal.SIGSTOP, *names)
        elif kind == "cut off":
            net.plug(False, *names)
        elif kind in SYNC_DELAYS:
            for name in names:
                net.delay_syncs(name, SYNC_DELAYS[kind])
        else:
            net.kill(*names, how=signal.SIGTERM if kind == "stopped" else signal.SIGKILL)
        yield
        if kind == "frozen":
            net.send(signal.SIGCONT, *names)
        elif kind == "cut off":
            net.plug(True, *names)
        elif kind in SYNC_DELAYS:
            net.kill(*("disk of " + name for name in names))
        else:
            for name in names if kind == "wiped" else []:
                self.wipe(name)
            net.start(*names)


class Traffic:
    """Pays on both chains, and notes when the other validator sees each block."""

    def __init__(self, cluster: Cluster, poll_seconds: float) -> None:
        self.cluster = cluster
        self.net = cluster.net
        self.poll_seconds = poll_seconds
        self.arrivals: dict[str, list[tuple[float, int]]] = {chain: [] for chain in CHAINS}
        self.paid = dict.fromkeys(CHAINS, 0)
        self.is_over = threading.Event()
        self.payee, self.other_payee = (self.create_address(name) for name in ["payee", "other-payee"])
        # A remote signer would want each payment approved.
        tasks = [self.watch, self.pay_through_other, *([] if cluster.has_remote_signers else [self.pay_through_cluster])]
        self.threads = [threading.Thread(target=task, args=[chain], daemon=True) for task in tasks for chain in CHAINS]
        for thread in self.threads:
            thread.start()

    def create_address(self, name: str) -> str:
        return self.net.adn("v", f"keys generate {name}.key --network devnet --passphrase-file v/keys/passphrase")["addresses"]["devnet"]

    def watch(self, chain: str) -> None:
        connection = self.net.connect("v", 4180)
        while not self.is_over.wait(self.poll_seconds):
            try:
                connection.request("GET", f"/network/{chain}/height/latest")
                height = int(json.loads(connection.getresponse().read()).get("height", 0))
            except (OSError, http.client.HTTPException):
                connection.close()  # The next request connects again, and a block that was missed counts as late.
                continue
            if height and height != (self.arrivals[chain] or [(0, 0)])[-1][1]:
                self.arrivals[chain].append((time.time(), height))

    def build_order(self, chain: str, payee: str) -> dict[str, Any]:
        return {"chain": chain, "to": payee, "amount": 1, "idempotent": True, "nonce": secrets.token_hex(16)}

    def pay_through_cluster(self, chain: str) -> None:
        """Repeats each order at every machine until one says that a block holds it."""
        while not self.is_over.is_set():
            order = self.build_order(chain, self.payee)
            for machine in itertools.cycle(self.cluster.machines):
                if self.net.order(machine, order) == "nonce-used":
                    break
                time.sleep(0.15)
            self.paid[chain] += 1

    def pay_through_other(self, chain: str) -> None:
        while not self.is_over.wait(0.5):
            self.net.order("v", self.build_order(chain, self.other_payee))

    def longest_wait(self, since: float) -> float:
        times = [[at for at, _ in self.arrivals[chain]] + [time.time()] for chain in CHAINS]
        return max(end - begin for chain in times for begin, end in itertools.pairwise(chain) if end > since)

    def count_lost_rounds(self, since: float) -> int:
        heights = [(chain, height) for chain in CHAINS for at, height in self.arrivals[chain] if at > since]
        return sum(self.net.get("v", f"/network/{chain}/block/{height}")["certificate"]["round"] for chain, height in heights)

    def await_block(self) -> None:
        known = len(self.arrivals["alpha"])
        while len(self.arrivals["alpha"]) == known:
            time.sleep(0.005)

    def finish_and_check(self) -> None:
        self.is_over.set()
        for thread in self.threads:
            thread.join(120)
            assert not thread.is_alive(), "an order was never paid"
        for chain in filter(self.paid.get, CHAINS):
            path = f"/network/program/credits.{chain}/mapping/account/{self.payee}"
            balance = wait_until("balance", lambda: (found := read_balance(self.net.get("v", path))) >= self.paid[chain] and found)
            assert balance == self.paid[chain], f"{self.paid[chain]} orders have paid {balance} credits on {chain}"
        require_no_evidence(self.cluster)
        say(f"{sum(self.paid.values())} orders were each paid once, and nobody has evidence of a double signature")


def read_balance(answer: Any) -> int:
    return int(((answer or {}).get("value") or {}).get("balance", 0))


def require_no_evidence(cluster: Cluster) -> None:
    for name in ["v", *cluster.machines]:
        assert wait_until("status", lambda: cluster.net.get(name, "/v1/node/status"))["evidence"] == 0, name + " has evidence of a double signature"


def measure_faults(cluster: Cluster, repeats: int) -> int:
    """Each fault begins shortly before an Alpha block is due, and is measured until the cluster is whole again."""
    traffic = Traffic(cluster, 0.02)
    time.sleep(20)
    since = time.time()
    time.sleep(20)
    usual = traffic.longest_wait(since)
    say(f"without a fault, the longest wait is {usual:.2f} s")
    turn = itertools.cycle(HOSTS)
    part = "signer" if cluster.has_remote_signers else "machine"
    # A machine keeps to one signer, so each signer must take its turn.
    rows = [(part, kind, lambda: [f"{part[0]}{next(turn)}"], PART_TARGET_SECONDS) for kind in ["killed", "frozen", "wiped", "cut off"]]
    rows += [("host of etcd's leader", kind, lambda: cluster.host(cluster.leader()), HOST_TARGET_SECONDS) for kind in ["killed", "frozen", "cut off"]]
    rows += [("each host in turn", "stopped", lambda: cluster.host(next(turn)), HOST_TARGET_SECONDS)]
    code = 0
    for what, kind, choose, target in rows:
        results = []
        for _ in range(len(HOSTS) if kind == "stopped" else repeats):
            names = choose()
            traffic.await_block()
            time.sleep(random.uniform(1.6, 1.95))
            since = time.time()
            with cluster.fault(kind, names):
                time.sleep(6)
                during = traffic.longest_wait(since) - usual
            cluster.await_whole()
            results.append((during, traffic.longest_wait(since) - usual, traffic.count_lost_rounds(since)))
        is_met = all(whole <= target or rounds > 0 for _, whole, rounds in results)
        code = code if is_met else 3
        figures = "; ".join(f"{during:+.2f} s ({whole:+.2f} s with the return, {rounds} rounds lost)" for during, whole, rounds in results)
        say(f"{what}, {kind}: {figures}. Target {target} s{'' if is_met else ': MISSED'}")
    traffic.finish_and_check()
    return code


@contextlib.contextmanager
def timing_transfers(net: Network) -> Iterator[Callable[[], float]]:
    """Yields a function that posts a transfer to the other validator, and returns the milliseconds until it is final there."""
    from power_cuts import ALPHA, DEVNET, PAYER, Ed25519PrivateKey, message  # only this job needs python3-cryptography

    key = Ed25519PrivateKey.from_private_bytes(bytes.fromhex(PAYER["seed"]))
    chain = message(DEVNET, 0, ALPHA, bytes.fromhex(json.loads((net.folder / "genesis/pins.json").read_text())["genesis"]["alpha"]))
    transfer = message(bytes.fromhex(net.get("v", "/v1/node/status")["validator"]["key"]), 1, b"", b"", 0, 0, 10**6)
    sequences = itertools.count()
    with contextlib.closing(net.connect("v", 4180, 40)) as connection:

        def time_transfer() -> float:
            transaction = message(chain, bytes.fromhex(PAYER["public_key"]), next(sequences), transfer)
            signed = message(transaction, key.sign(message(b"adn/sign/transaction", chain, transaction)))
            began = time.monotonic()
            connection.request("POST", "/network/transaction/broadcast", signed, {"Content-Type": "application/octet-stream", "Prefer": "wait=30"})
            answer = json.loads(connection.getresponse().read())
            assert "height" in answer, f"a transfer is not final: {answer}"
            return 1000 * (time.monotonic() - began)

        yield time_transfer


def repeat_for(seconds: float, step: Callable[[], float]) -> list[float]:
    end, results = time.monotonic() + seconds, [step()]
    while time.monotonic() < end:
        results.append(step())
    return results


def measure_latencies(cluster: Cluster, warm_up_seconds: float) -> dict[str, float]:
    """One transfer is outstanding, and each gets a block at once."""
    from power_cuts import PAYER

    cluster.found_network("min-block-interval = 0ms", f"credits.{PAYER['addresses']['devnet']} = 1000000000")
    cluster.form()
    with timing_transfers(cluster.net) as transfer:
        first = sum(transfer() for _ in range(FIRST_BLOCKS))
        repeat_for(warm_up_seconds, transfer)
        warm = statistics.median(repeat_for(6, transfer))
        # Each machine is frozen in turn. So the one that goes first is among them, and is then among the two that are killed.
        frozen, killed = [], []
        for machine in cluster.machines:
            with cluster.fault("frozen", [machine]):
                frozen += repeat_for(0.5, transfer)
            repeat_for(2, transfer)
        for machine in cluster.machines[:-1]:
            cluster.net.kill(machine)
            killed += repeat_for(0.5, transfer)
    return {
        f"the first {FIRST_BLOCKS} blocks, ms": first,
        "latency after the warm-up, ms": warm,
        "a frozen machine adds, ms": max(frozen) - warm,
        "a killed machine adds, ms": max(killed) - warm,
    }


def measure_log_entries(cluster: Cluster) -> dict[str, float]:
    """Each stored signature raises etcd's revision by one. A request that loses a race still takes an entry of its log."""
    cluster.found_network()
    cluster.form()
    await_blocks(cluster.net)
    before = cluster.etcd_status(1)
    time.sleep(24)
    after = cluster.etcd_status(1)
    signatures = after["header"]["revision"] - before["header"]["revision"]
    return {"etcd's log entries for each signature": (after["raftIndex"] - before["raftIndex"]) / signatures}


def compare_speed(folder: Path, baseline: Path, repeats: int, warm_up_seconds: float) -> int:
    """Each run has a new cluster. Both checkouts need a current AOT cache, which `adn bench train` writes."""
    figures: dict[str, dict[Path, list[float]]] = {}
    measures = [measure_log_entries, *repeats * [lambda cluster: measure_latencies(cluster, warm_up_seconds)]]
    for measure, checkout in itertools.product(measures, [baseline, ROOT]):
        with Network(Path(tempfile.mkdtemp(dir=folder)), checkout) as net:
            for name, value in measure(Cluster(net, False)).items():
                say(f"{checkout}: {name}: {value:.2f}")
                figures.setdefault(name, {}).setdefault(checkout, []).append(value)
    for name, runs in figures.items():
        old, new = statistics.median(runs[baseline]), statistics.median(runs[ROOT])
        say(f"{name}: {old:.2f} before, and {new:.2f} now, a ratio of {new / old:.2f}")
    return 0


def await_blocks(net: Network, count: int = 3) -> None:
    def heights() -> list[int]:
        return [int((net.get("v", f"/network/{chain}/height/latest") or {}).get("height", 0)) for chain in CHAINS]

    first = wait_until("answer", heights)
    wait_until("new blocks", lambda: all(now >= then + count for now, then in zip(heights(), first)))


def rotate_key(cluster: Cluster) -> None:
    net = cluster.net
    signers = [f"{'s' if cluster.has_remote_signers else 'm'}{n}" for n in HOSTS]
    folders = [net.folder / name / ("keys" if cluster.has_remote_signers else "signer/keys") for name in signers]
    key = net.adn(signers[0], f"signer add-key --home {signers[0]}")["key"]
    for name, folder in zip(signers[1:], folders[1:]):
        copy = shutil.copy(folders[0] / f"validator-{key[:8]}.key", folder)
        net.adn(name, f"signer add-key --home {name} --key {copy}")
    wait_until("listed key", lambda: all(key in one["keys"] for one in net.adn(signers[0], f"signer status --home {signers[0]}")["etcd"]["signers"]))
    net.adn("m2", "validator rotate-key --home m2 --yes")
    wait_until("rotation", lambda: all(net.get(one, "/v1/node/status")["validator"]["key"] == key for one in cluster.machines))


def replace_host(cluster: Cluster) -> None:
    net = cluster.net
    member = cluster.etcd_status(3)["header"]["member_id"]
    net.kill(*cluster.host(3))
    for lost in ["m3", "etcd/e3"]:
        shutil.rmtree(net.folder / lost)
    await_blocks(net)
    cluster.etcdctl(1, "member", "remove", f"{member:x}")
    cluster.etcdctl(1, "member", "add", "e3", f"--peer-urls=https://{ADDRESSES['e3']}:2380")
    cluster.write_etcd("--join")
    cluster.add_machine("m3", "m1", ["m2"], "--replace")
    net.start(*cluster.host(3))
    for machine in ["m1", "m2"]:
        wait_until("ready machine", lambda: net.get("m3", "/readyz"))
        with cluster.fault("stopped", [machine]):
            await_blocks(net)
        wait_until("ready machine", lambda: net.get(machine, "/readyz"))


def recover_from_lost_etcd(cluster: Cluster) -> None:
    net = cluster.net
    net.kill("e1", "e2", "e3")
    for n in HOSTS:
        shutil.rmtree(net.folder / f"etcd/e{n}/data")
    cluster.write_etcd("--yes")
    net.start("e1", "e2", "e3")
    wait_until("etcd-rolled-back", lambda: "etcd-rolled-back" in json.dumps(net.get("m1", "/v1/node/conditions")))
    net.kill(*cluster.machines, how=signal.SIGTERM)
    # The chains need this validator, so no height is provably safe.
    for machine in cluster.machines:
        net.adn("v", f"signer recover --home {machine} --node http://127.0.0.1:4180 --wait 12s --accept-double-signing --yes")
    net.start(*cluster.machines)


def upgrade(cluster: Cluster, network: str, lost: int) -> None:
    """One host is down from before the proposal until the new chains run."""
    net = cluster.net
    first, second = (name for name in cluster.machines if name != f"m{lost}")

    def has_arrived(name: str) -> bool:
        return ((net.get(name, "/v1/node/status") or {}).get("pair") or {}).get("network") == network

    with cluster.fault("killed", cluster.host(lost)):
        proposal = net.adn(first, f"upgrade propose --home {first} --network {network} --inherit-accounts --wait --yes")["proposal_id"]
        for voter in [second, "v"]:
            net.adn(voter, f"proposal vote {proposal} yes --home {voter} --force --yes")
        wait_until(network, lambda: all([has_arrived(name) for name in [first, second, "v"]]))
        await_blocks(net)
    wait_until(f"{network} on the lost host", lambda: has_arrived(f"m{lost}"))


def run_operations(cluster: Cluster) -> int:
    steps: dict[str, Callable[[], None]] = {
        "rotates its key": lambda: rotate_key(cluster),
        "replaces a host": lambda: replace_host(cluster),
        "recovers from a lost etcd": lambda: recover_from_lost_etcd(cluster),
        "upgrades to testnet while it loses a host": lambda: upgrade(cluster, "testnet", 1),
        "hands over to mainnet while it loses a host": lambda: upgrade(cluster, "mainnet", 2),
    }
    for name, step in steps.items():
        step()
        cluster.await_whole()
        await_blocks(cluster.net)
        require_no_evidence(cluster)
        say("the cluster " + name)
    return 0


def soak(cluster: Cluster, minutes: float) -> int:
    """Up to two faults overlap, so etcd also loses its majority, and the chains stall."""
    net = cluster.net
    traffic = Traffic(cluster, 0.5)
    parts = [name for n in HOSTS for name in cluster.host(n)]
    sizes, faults = [], 0
    end = time.monotonic() + 60 * minutes
    while time.monotonic() < end:
        with contextlib.ExitStack() as struck:
            free = set(parts)
            for _ in range(random.choice([1, 2])):
                names = [one for one in random.choice([cluster.host(random.choice(HOSTS)), [random.choice(parts)]]) if one in free]
                free -= set(names)
                if not names:
                    continue
                members = [one for one in names if one[0] == "e"]
                kind = random.choice(["killed", "frozen", "frozen", "cut off", "cut off", *(SYNC_DELAYS if members else ["wiped"])])
                names = members if kind in SYNC_DELAYS else names
                time.sleep(random.uniform(0, 2))
                struck.enter_context(cluster.fault(kind, names))
                say(f"{kind}: {' '.join(names)}")
                faults += 1
            time.sleep(random.uniform(1, 12))
        cluster.await_whole()
        require_no_evidence(cluster)
        sizes.append(max((net.folder / f"etcd/e{n}/data/member/snap/db").stat().st_size for n in HOSTS) / 1024)
    traffic.finish_and_check()
    quarters = [max(sizes[len(sizes) * i // 4 : len(sizes) * (i + 1) // 4]) for i in range(4)]
    say(f"{faults} faults and {len(traffic.arrivals['alpha'])} Alpha blocks; etcd's size in each quarter, in KiB: {[round(one) for one in quarters]}")
    assert quarters[3] <= 1.5 * quarters[1], "etcd grows"
    return 0


def read_state(cluster: Cluster) -> dict[str, bytes]:
    """Returns the values of the signing state, by the end of their names."""
    pairs = json.loads(cluster.etcdctl(1, "get", "--prefix", "adn/", "-w", "json"))["kvs"]
    values = {base64.b64decode(one["key"]).decode(): base64.b64decode(one.get("value", "")) for one in pairs}
    return {name.partition("/state/")[2]: value for name, value in values.items() if "/state/" in name}


def update_hosts(cluster: Cluster) -> int:
    """The other validator stays at 0.5.0. A value of the new form has parts, such as validator/0."""
    net = cluster.net
    traffic = Traffic(cluster, 0.1)
    await_blocks(net)
    since = time.time()
    etcd_id = str(cluster.etcd_status(1)["header"]["cluster_id"]).encode()
    # Each release has to sign without the other, and the first updated machine meets a slow leader.
    faults: dict[int, list[tuple[str, Callable[[], list[str]]]]] = {
        1: [("frozen", lambda: cluster.host(1)), ("slow disk", lambda: [f"e{cluster.leader()}"])],
        2: [("cut off", lambda: cluster.host(3)), ("frozen", lambda: ["m1", "m2"])],
    }
    for n in HOSTS:
        assert all("/" not in name for name in read_state(cluster) if not name.startswith("roster")), "values have changed their form too early"
        with cluster.fault("stopped", cluster.host(n)):
            shutil.copytree(net.folder / f"m{n}", net.folder / f"m{n}-before")
            net.commands[f"m{n}"][0] = str(ROOT / "adn")
        cluster.await_whole()
        wait_until("record of etcd", lambda: etcd_id in read_state(cluster).get("roster/0", b""), 60)
        say(f"host {n} is updated, and etcd is on record")
        for kind, choose in faults.get(n, []):
            names = choose()
            with cluster.fault(kind, names):
                await_blocks(net)
            cluster.await_whole()
            say(f"{kind}: {' '.join(names)}. The longest wait so far is {traffic.longest_wait(since):.1f} s")
    wait_until("new form of the values", lambda: "validator/0" in read_state(cluster), 60)
    await_blocks(net)
    longest = traffic.longest_wait(since)
    assert longest <= RECOVERY_SECONDS, f"a block took {longest:.1f} s"
    traffic.finish_and_check()
    say(f"the values have changed their form, and the longest wait for a block was {longest:.1f} s")
    require_old_release_silent(cluster)
    return 0


def require_old_release_silent(cluster: Cluster) -> None:
    """A copy of m3 from before its update returns with 0.5.0, as the validator's only machine."""
    net = cluster.net
    net.kill("m3")
    net.commands["m3"] = [str(net.checkout / "adn"), "start", "--home", "m3-before"]
    with cluster.fault("frozen", ["m1", "m2"]):
        time.sleep(1)  # Their last writes may still be on the way.
        state = read_state(cluster)
        net.start("m3")
        wait_until("refusal by 0.5.0", lambda: "etcd-forged" in json.dumps(net.get("m3", "/v1/node/conditions")), 120)
        heights = [net.get("v", f"/network/{chain}/height/latest")["height"] for chain in CHAINS]
        time.sleep(6)
        assert heights == [net.get("v", f"/network/{chain}/height/latest")["height"] for chain in CHAINS], "0.5.0 has signed"
        assert state == read_state(cluster), "0.5.0 has changed the signing state"
    await_blocks(net)
    require_no_evidence(cluster)
    say("0.5.0 signs nothing any more, and the updated machines go on")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("job", choices=["faults", "speed", "operations", "soak", "update"])
    parser.add_argument("--remote", action="store_true", help="use three remote signers in place of built-in ones (not for operations)")
    parser.add_argument("--repeats", type=int, default=3, help="how often to measure each fault or latency")
    parser.add_argument("--baseline", type=Path, help="for speed and update: a checkout of the earlier release")
    parser.add_argument("--warm-up", type=float, default=120, help="for speed: the seconds of load before the latency is measured")
    parser.add_argument("--minutes", type=float, default=60, help="the length of a soak")
    parser.add_argument("--seed", type=int, help="chooses the faults of a soak (default: a new seed)")
    given = parser.parse_args()
    random.seed(given.seed)
    if given.remote and given.job == "operations":
        parser.error("operations uses built-in signers")
    if given.job == "speed" and (given.remote or not given.baseline or given.baseline.resolve() == ROOT):
        parser.error("speed uses built-in signers, and needs another checkout as --baseline")
    if given.job == "update" and (given.remote or not given.baseline):
        parser.error("update uses built-in signers, and needs --baseline")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    (ROOT / "target").mkdir(exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="cluster-", dir=ROOT / "target"))
    say(f"homes and logs are in {folder}")
    if given.job == "speed":
        return compare_speed(folder, given.baseline.resolve(), given.repeats, given.warm_up)
    with Network(folder, given.baseline.resolve() if given.job == "update" else ROOT) as net:
        cluster = Cluster(net, given.remote)
        if given.job == "operations":
            cluster.found_network("voting-period = 20blocks", "notice = 5blocks", "freeze = 3blocks", "delta-min-alpha-blocks = 2blocks")
        else:
            cluster.found_network()
        cluster.form()
        say("the cluster is whole")
        if given.job == "operations":
            return run_operations(cluster)
        if given.job == "update":
            return update_hosts(cluster)
        return measure_faults(cluster, given.repeats) if given.job == "faults" else soak(cluster, given.minutes)


if __name__ == "__main__":
    sys.exit(main())
