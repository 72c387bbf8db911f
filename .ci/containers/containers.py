"""Runs containers from adn's image with crun, for the checks of deploy/kubernetes.

Everything happens in new network, mount and process namespaces, so nothing is left behind. It needs root.
"""

import itertools
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
import urllib.request

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]
HOST = "10.0.0.1"
PATIENCE_SECONDS = 600
CRUN = ["crun", "--cgroup-manager=disabled"]
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

numbers = itertools.count(1)


def shell(script):
    subprocess.run(["bash", "-ec", script], check=True)


def isolate(hosts):
    """Restarts this program in its own namespaces, in a new directory. `hosts` maps names to addresses."""
    if os.getpid() != 1:
        unshare = ["unshare", "--net", "--mount", "--ipc", "--cgroup", "--pid", "--fork", "--kill-child", "--mount-proc"]
        os.execvp(unshare[0], unshare + [sys.executable, "-uB"] + sys.argv)
    os.chdir(tempfile.mkdtemp(prefix="adn-containers-"))
    os.chmod(".", 0o755)
    print("The files and logs are in", os.getcwd())
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        del os.environ[name]
    lines = [f"{address} {name}\n" for name, address in {"localhost": "127.0.0.1", **hosts}.items()]
    pathlib.Path("hosts").write_text("".join(lines))
    shell(f"""
        mount -t tmpfs -o mode=755 none /run
        mount -t cgroup2 none /sys/fs/cgroup  # crun refuses a mix of both versions
        mount --bind hosts /etc/hosts
        ip link set lo up
        ip link add hub address 02:00:00:00:00:01 type bridge
        ip address add {HOST}/24 dev hub
        ip link set hub up""")


def network(address):
    """Returns the path of the network namespace with this address, and creates it if necessary."""
    path = pathlib.Path("/run/netns", address)
    if not path.exists():
        port = "port" + address.rsplit(".")[-1]
        shell(f"""
            ip netns add {address}
            ip link add {port} type veth peer name eth0 netns {address}
            ip link set {port} master hub up
            ip -n {address} address add {address}/24 dev eth0
            ip -n {address} link set eth0 up
            ip -n {address} link set lo up""")
    return str(path)


def background(name, command, **options):
    with open(f"{name}.log", "ab") as log:
        return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)


def wait_for(what, condition):
    print("waiting:", what)
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"Not within {PATIENCE_SECONDS} s: {what}")
        time.sleep(0.5)


def require(holds, what):
    if not holds:
        sys.exit("Not true: " + what)
    print("ok:", what)


def get(url, timeout=10):
    """Returns the JSON of a successful response, or None."""
    try:
        with HTTP.open(url, timeout=timeout) as response:
            return json.load(response)
    except (OSError, ValueError):
        return None


def status(address, port=4180):
    return get(f"http://{address}:{port}/v1/node/status") or {"chains": []}


def alpha(field, address, port=4180):
    """Returns a number from a node's status of Alpha, or 0."""
    return max([int(chain[field]) for chain in status(address, port)["chains"] if chain["chain"] == "alpha"], default=0)


class Container:
    """One container of the image that umoci has unpacked to `bundle`, with a read-only root and no capabilities."""

    def __init__(self, bundle, arguments, environment, address):
        self.name = f"c{os.getpid()}-{next(numbers)}"
        self.spec = json.loads(pathlib.Path(bundle, "config.json").read_text())
        self.spec["root"] = {"path": str(pathlib.Path(bundle, "rootfs")), "readonly": True}
        self.spec["mounts"] = [m for m in self.spec["mounts"] if m["destination"] in ("/proc", "/dev", "/dev/shm")]
        spaces = [{"type": kind} for kind in ("pid", "ipc", "uts", "mount")]
        self.spec["linux"] = {"namespaces": spaces + [{"type": "network", "path": network(address)}]}
        self.process = self.spec["process"]
        variables = dict(line.split("=", 1) for line in self.process["env"]) | environment
        self.process.update(terminal=False, capabilities={}, noNewPrivileges=True, rlimits=[])
        self.process.update(args=self.process["args"][:1] + arguments, env=[f"{k}={v}" for k, v in variables.items()])
        self.mount("/etc/hosts", "/etc/hosts", read_only=True)

    def mount(self, source, target, read_only):
        options = ["bind", "ro" if read_only else "rw"]
        self.spec["mounts"].append({"source": os.path.abspath(source), "destination": target, "type": "bind", "options": options})

    def command(self):
        """Returns the command that runs the container in the foreground. It passes SIGTERM on."""
        bundle = pathlib.Path("/run/bundles", self.name)
        bundle.mkdir(parents=True, exist_ok=True)
        (bundle / "config.json").write_text(json.dumps(self.spec))
        return [*CRUN, "run", "--no-new-keyring", "--bundle", str(bundle), self.name]

    def execute(self, arguments, **options):
        """Runs another process with the container's user, variables and directory, and returns its exit code."""
        with tempfile.NamedTemporaryFile("w", dir="/run") as process:
            json.dump(self.process | {"args": arguments}, process)
            process.flush()
            return subprocess.run([*CRUN, "exec", "--process", process.name, self.name], **options).returncode

    def signal(self, name):
        subprocess.run([*CRUN, "kill", self.name, name], check=True)
