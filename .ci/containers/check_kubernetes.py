"""Types the commands of docs/tasks/kubernetes.md. The page's last section says what this proves.

Usage: check_kubernetes.py single|clustered BUNDLE. `adn`, `etcd`, `etcdctl`, `jq` and the programs of Kubernetes must be on PATH.
"""

import itertools
import json
import os
import re
import shlex
import subprocess
import sys

from containers import HOST, REPOSITORY, alpha, background, isolate, require, shell, status, wait_for
from kubelet import NAMESPACE, Kubelet, api, start_control_plane

SINGLE = "10.0.0.10"


def commands(heading):
    sections = re.split(r"(?m)^#+ ", (REPOSITORY / "docs/tasks/kubernetes.md").read_text())
    (section,) = [text for text in sections if text.startswith(heading + "\n")]
    return [line.replace("testnet", "devnet") for line in re.findall(r"(?m)^    \$ (.*)$", section)]


def type_all(lines):
    for line in lines:
        print("$", line)
        inside = re.fullmatch(r"kubectl -n adn exec (\S+) -- (.*)", line)
        if inside:
            wait_for("exit code 0", lambda: kubelet.named(inside[1]).container.execute(shlex.split(inside[2])) == 0)
        elif "--wait 1s" in line:
            require(subprocess.run(shlex.split(line)).returncode == 4, "the command ends with a timeout")
        elif "wait --for=delete" in line:
            shell(line)
            wait_for("the end of the pods", lambda: not kubelet.pods)  # a real kubelet would have kept the command waiting
        else:
            shell(("timeout 600 " if "rollout status" in line else "") + line)


def adn(line):
    return json.loads(subprocess.run(["adn", *line.split(), "-o", "json"], check=True, stdout=subprocess.PIPE).stdout)


def found_network(governors, init):
    """Starts a devnet whose committee also has the key that the guide's command `init` creates."""
    homes = [f"governor{n}" for n in range(governors)]
    members = ""
    for n, home in enumerate(homes):
        ports = f"--p2p-host {HOST} --p2p-port {4130 + n} --rest-host {HOST} --rest-port {4180 + n}"
        members += " --governor " + adn(f"init --home {home} --network devnet --peer {HOST}:4130 {ports}")["validator"]["address"]
    # The command needs a pin file before its key exists, so it gets that of a draft.
    create = "genesis create --network devnet --generation 0 --block-interval-ms 1000 --delta-min-alpha-blocks 2 --yes" + members
    adn(create + " --out draft")
    shell("cp draft/pins.json .")
    print("$", init)
    adn(f"{create} --out genesis --public " + adn(init.removeprefix("adn "))["validator"]["address"])
    shell("cp genesis/pins.json .; cp pins.json node1/config/")
    for home in homes:
        shell(f"cp pins.json {home}/config/")
        adn(f"genesis import genesis/genesis.pair --home {home}")
        background(home, ["adn", "start", "--home", home])
    wait_for("the first governor", lambda: status(HOST)["chains"])
    if governors == 3:  # They need no vote of the new key, and its recovery needs a chain that moves.
        wait_for("the first blocks", lambda: alpha("height", HOST) > 2)


def require_signing():
    height = alpha("height", HOST) + 3
    wait_for("a new signature", lambda: any(alpha("signed_height", pod.address) > height for pod in list(kubelet.pods.values())))
    wait_for("the chain", lambda: alpha("height", HOST) > height)
    require(int(status(HOST)["evidence"]) == 0, "there is no evidence")


def single():
    init, *rest = commands("A single validator")
    found_network(3, init)
    type_all(rest)
    require_signing()
    for line in commands("The volume is lost"):
        type_all([line])
        if "delete statefulset" in line:  # a real kubelet would have kept the command waiting
            wait_for("the end of the pod", lambda: not kubelet.pods)
    require_signing()


def clustered():
    init, *rest = commands("A clustered validator")
    found_network(1, init)  # so the chain needs the clustered validator's vote
    type_all(rest)
    require_cluster()
    for name in ("etcd-1", "etcd-2"):
        kubelet.named(name).kill()
    # The page asks for this option if the chain waits for the validator.
    type_all(line.replace("signer recover", "signer recover --accept-double-signing") for line in commands("etcd has lost its majority"))
    require_cluster()
    kubelet.named("etcd-1").kill()
    type_all(commands("A volume of the cluster is lost"))
    require_cluster()
    update_beside_failures()
    require_cluster()


def update_beside_failures():
    """Both failed pods still accept connections, and the machine still follows the chains, so only a real probe notices."""
    wait_for("the disruption budgets", lambda: count_evictable() == [1, 1])
    member, machine = kubelet.named("etcd-0"), kubelet.named("adn-0")
    member.container.signal("STOP")
    routes = [f"blackhole {kubelet.named(f'etcd-{n}').address}" for n in range(3)]
    shell("\n".join(f"ip -n {machine.address} route add {route}" for route in routes))
    wait_for("two pods that are not ready", lambda: not member.is_ready and not machine.is_ready)
    wait_for("the controller", lambda: all(count_available(name) == 2 for name in ("adn", "etcd")))
    wait_for("the disruption budgets", lambda: count_evictable() == [0, 0])
    require(evict("adn-2") == evict("etcd-2") == 429, "no second pod may be evicted")
    before = list_pods()
    lines = commands("Rolling updates")
    type_all(line for line in lines if "rollout status" not in line)
    wait_for("the updates' first steps", lambda: list_pods() != before or find_held_updates() == {"adn", "etcd"})
    require(list_pods() == before, "no pod is replaced while another is down")
    require_signing()
    member.container.signal("CONT")
    shell("\n".join(f"ip -n {machine.address} route delete {route}" for route in routes))
    type_all(line for line in lines if "rollout status" in line)
    require(list_pods().isdisjoint(before), "the updates have replaced every pod")


def list_pods():
    return {pod["metadata"]["uid"] for pod in api(NAMESPACE + "/pods")["items"]}


def count_available(name):
    return api("/apis/apps/v1/namespaces/adn/statefulsets/" + name)["status"]["availableReplicas"]


def find_held_updates():
    return {event["involvedObject"]["name"] for event in api(NAMESPACE + "/events")["items"] if "adn-update" in event["message"]}


def require_cluster():
    """A replaced pod has a new address, so this also shows that its old one is forgotten."""
    wait_for("six ready pods", lambda: sum(pod.is_ready for pod in list(kubelet.pods.values())) == 6)
    for n in range(3):
        wait_for(f"adn-{n} to find all ready", lambda: finds_all_ready(kubelet.named(f"adn-{n}")))
    require_signing()


def finds_all_ready(pod):
    cluster = status(pod.address).get("cluster")
    return cluster and cluster["redundant"] == "yes" and [machine["state"] for machine in cluster["machines"]] == ["ready"] * 3


def count_evictable():
    return [budget["status"]["disruptionsAllowed"] for budget in api("/apis/policy/v1/namespaces/adn/poddisruptionbudgets")["items"]]


def evict(name):
    return api(f"{NAMESPACE}/pods/{name}/eviction", {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}})["code"]


def require_restricted():
    wait_for("the namespace", lambda: api(NAMESPACE + "/serviceaccounts/default")["kind"] == "ServiceAccount")
    container = {"name": "c", "image": "adn", "securityContext": {"privileged": True}}
    answer = api(NAMESPACE + "/pods?dryRun=All", {"metadata": {"name": "privileged"}, "spec": {"containers": [container]}})
    require(answer.get("code") == 403, "a privileged pod is refused")


scenario, bundle = sys.argv[1], os.path.abspath(sys.argv[2])
isolate({"peer.example": HOST, "validator.example": SINGLE})
os.symlink(REPOSITORY / "deploy", "deploy")
start_control_plane()
type_all(commands("Before you begin"))
require_restricted()
# A pod of the cluster never gets the same address twice. The single pod's address stands for its load balancer.
kubelet = Kubelet(bundle, itertools.repeat(SINGLE) if scenario == "single" else (f"10.0.0.{n}" for n in itertools.count(20)))
{"single": single, "clustered": clustered}[scenario]()
print("passed")
