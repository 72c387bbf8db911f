"""Types the commands of docs/tasks/compose.md, and stands in for Docker. The page's last section says what this proves.

Usage: check_compose.py BUNDLE. docker-compose and prometheus must be on PATH.
"""

import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

from containers import REPOSITORY, Container, alpha, background, get, isolate, network, require, shell, status, wait_for

FOLDER = REPOSITORY / "deploy/compose"
RESOLVED = subprocess.check_output(["docker-compose", "--project-directory", FOLDER, "config", "--format", "json"])
SERVICES = json.loads(RESOLVED)["services"]
ADDRESSES = {name: f"10.0.0.{10 + n}" for n, name in enumerate(SERVICES)}
VALIDATORS = [name for name, service in SERVICES.items() if service["image"].startswith("adn:")]
running = {}


def mounts(name):
    """Yields the source, the target and the read-only flag of each of a service's volumes."""
    for volume in SERVICES[name]["volumes"]:
        source = pathlib.Path(volume["source"] if volume["type"] == "bind" else f"volumes/{volume['source']}")
        if volume["type"] == "volume" and not source.exists():
            # Docker fills a new volume from the image, with the owner and the mode.
            original = pathlib.Path(bundle, "rootfs" + volume["target"])
            shell(f"mkdir -p volumes; cp -a {original} {source}" if original.exists() else f"mkdir -p {source}")
        yield source.absolute(), volume["target"], volume.get("read_only", False)


def validator(name, arguments):
    container = Container(bundle, arguments, SERVICES[name].get("environment", {}), ADDRESSES[name])
    for mount in mounts(name):
        container.mount(*mount)
    for target, options in (entry.split(":") for entry in SERVICES[name]["tmpfs"]):
        container.spec["mounts"].append({"destination": target, "type": "tmpfs", "source": "tmpfs", "options": options.split(",")})
    return container


def prometheus():
    """Returns the command that runs this machine's Prometheus. The service's paths are below a directory."""
    root = pathlib.Path("prometheus").absolute()
    for source, target, _ in mounts("prometheus"):
        link = root / target.lstrip("/")
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(source)
    arguments = [word.replace("=/", f"={root}/") for word in SERVICES["prometheus"]["command"]]
    return ["nsenter", "--net=" + network(ADDRESSES["prometheus"]), "prometheus", *arguments]


def start(names):
    for name in names:
        container = validator(name, SERVICES[name]["command"]) if name in VALIDATORS else None
        running[name] = container, background(name, container.command() if container else prometheus())


def stop(names):
    for name in names:
        running[name][1].terminate()
    for name in names:
        running.pop(name)[1].wait(90)


def require_blocks():
    height = alpha("height", ADDRESSES["v1"]) + 2
    wait_for("blocks", lambda: all(alpha("signed_height", ADDRESSES[name]) > height for name in VALIDATORS))
    require(int(status(ADDRESSES["v1"])["evidence"]) == 0, "there is no evidence")


def query(expression):
    """Asks Prometheus at the address that Grafana is given, and returns the series."""
    answer = get(SERVICES["grafana"]["environment"]["PROMETHEUS_URL"] + "/api/v1/query?query=" + expression)
    return answer["data"]["result"] if answer else []


def type_line(line):
    print("$", line)
    match line.split():
        case ["cd", folder]:
            require(REPOSITORY / folder == FOLDER, "the folder is right")
        case ["./create-network"]:
            subprocess.run([FOLDER / line], check=True)
        case ["docker", "compose", "up", "--detach"]:
            require(all(source.exists() for name in SERVICES for source, _, _ in mounts(name)), "every mounted file exists")
            start(VALIDATORS + ["prometheus"])
            require_blocks()
            wait_for("four scraped validators", lambda: len(query("up{job='adn'}==1")) == len(VALIDATORS))
        case ["docker", "compose", "exec", name, *command]:
            wait_for("exit code 0", lambda: running[name][0].execute(command) == 0)
        case ["docker", "compose", "stop", *names]:
            stop(names)
            wait_for("an alert for the stall", lambda: query("ALERTS{alertname='AdnChainStalled',alertstate='firing'}"))
        case ["docker", "compose", "start", *names]:
            start(names)
            require_blocks()
        case ["docker", "compose", "down", "--volumes"]:
            stop(list(running))
        case _:
            sys.exit("No stand-in for this command.")


bundle = os.path.abspath(sys.argv[1])
match sys.argv[2:]:
    case ["compose", "run", "--rm", "--no-TTY", service, *rest]:  # create-network calls this program as `docker`
        sys.exit(subprocess.run(validator(service, rest).command(), stdin=subprocess.DEVNULL).returncode)
    case []:
        isolate(ADDRESSES)
        docker = pathlib.Path("bin/docker")
        docker.parent.mkdir()
        docker.write_text(f'#!/bin/sh\ncd {os.getcwd()} && exec {sys.executable} -B {__file__} {bundle} "$@"\n')
        docker.chmod(0o755)
        os.environ["PATH"] = f"{docker.parent.absolute()}:{os.environ['PATH']}"
        for typed in re.findall(r"(?m)^    \$ (.*)$", (REPOSITORY / "docs/tasks/compose.md").read_text()):
            type_line(typed)
        print("passed")
    case other:
        sys.exit(f"No stand-in for: docker {shlex.join(other)}")
