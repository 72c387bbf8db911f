"""A real Kubernetes control plane, and a stand-in for the kubelet that runs its pods."""

import base64
import json
import os
import pathlib
import re
import shutil
import socket
import ssl
import threading
import time
import traceback
import urllib.error
import urllib.request

from containers import HOST, Container, background, get, shell, wait_for

PORT = 6443
ADMIN = "admin-token"
MANAGER = "manager-token"
NAMESPACE = "/api/v1/namespaces/adn"
CONTROLLERS = "statefulset,job,disruption,serviceaccount,garbagecollector,pvc-protection"


def api(path, body=None, method=None):
    """Returns the API server's response. A refusal is a Status object, which has a `code`."""
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    data = None if body is None else json.dumps(body).encode()
    headers = {"Authorization": "Bearer " + ADMIN, "Content-Type": kind}
    request = urllib.request.Request(f"https://{HOST}:{PORT}{path}", data, headers, method=method)
    try:
        with urllib.request.urlopen(request, context=ssl.create_default_context(cafile="ca.pem")) as response:
            return json.load(response)
    except urllib.error.HTTPError as refusal:
        return json.load(refusal)


def start_control_plane():
    """Starts etcd, the API server and the controllers."""
    pathlib.Path("tokens.csv").write_text(f"{ADMIN},admin,admin,system:masters\n{MANAGER},system:kube-controller-manager,manager\n")
    os.environ["KUBECONFIG"] = os.path.abspath("kubeconfig")
    os.environ["KUBECACHEDIR"] = os.path.abspath("kubecache")
    shell(f"""
        exec >control-plane.log 2>&1
        openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -days 1 -subj /CN=test \\
          -addext subjectAltName=IP:{HOST}
        kubectl config set-cluster test --server=https://{HOST}:{PORT} --certificate-authority=ca.pem
        kubectl config set-credentials admin --token={ADMIN}
        kubectl config set-context test --cluster=test --user=admin
        kubectl config use-context test
        sed s/{ADMIN}/{MANAGER}/ kubeconfig >manager-kubeconfig""")
    background("etcd", ["etcd", "--data-dir=/run/etcd"])
    background("kube-apiserver", [
        "kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", f"--advertise-address={HOST}", f"--secure-port={PORT}",
        "--tls-cert-file=ca.pem", "--tls-private-key-file=ca.key", "--token-auth-file=tokens.csv",
        "--authorization-mode=RBAC", "--allow-privileged", "--service-cluster-ip-range=10.96.0.0/24",
        "--service-account-issuer=https://test", "--service-account-key-file=ca.key", "--service-account-signing-key-file=ca.key"])
    wait_for("the API server", is_ready)
    background("kube-controller-manager", [
        "kube-controller-manager", "--kubeconfig=manager-kubeconfig", "--leader-elect=false", "--secure-port=0",
        "--use-service-account-credentials", "--controllers=" + CONTROLLERS])


def is_ready():
    try:
        return api("/api/v1/namespaces/default")["kind"] == "Namespace"
    except OSError:
        return False


def field(pod, path, address):
    return address if path == "status.podIP" else pod["metadata"][path.removeprefix("metadata.")]


def files(source):
    """Returns the contents of a ConfigMap, a Secret or a projection of them, by path."""
    if "projected" in source:
        return {path: content for part in source["projected"]["sources"] for path, content in files(part).items()}
    if "configMap" in source:
        return {k: v.encode() for k, v in api(f"{NAMESPACE}/configmaps/{source['configMap']['name']}")["data"].items()}
    secret = source["secret"]
    data = api(f"{NAMESPACE}/secrets/{secret.get('secretName') or secret['name']}")["data"]
    paths = {item["key"]: item["path"] for item in secret.get("items", [])} or {key: key for key in data}
    return {path: base64.b64decode(data[key]) for key, path in paths.items()}


def publish(name, address):
    """Stands in for the cluster's DNS. All containers share this file."""
    with open("/etc/hosts", "r+") as hosts:
        others = [line for line in hosts if line.split()[1] != name]
        hosts.seek(0)
        hosts.write("".join(others) + f"{address} {name}\n")
        hosts.truncate()


def sub_path(folder, name):
    """The kubelet creates a missing one as a folder with the volume's mode."""
    if not (folder / name).exists():
        (folder / name).mkdir()
        shutil.copymode(folder, folder / name)
    return (folder / name).resolve()


def volume(source, pod):
    """Prepares a volume as the kubelet does: root owns it, the pod's fsGroup has access, and files are links."""
    group = pod["spec"]["securityContext"]["fsGroup"]
    folder = pathlib.Path("volumes", pod["metadata"]["uid"], source["name"])
    if "persistentVolumeClaim" in source:
        claim = api(f"{NAMESPACE}/persistentvolumeclaims/{source['persistentVolumeClaim']['claimName']}")
        folder = pathlib.Path("volumes", claim["metadata"]["uid"])
        (folder / "lost+found").mkdir(parents=True, exist_ok=True)
    folder.mkdir(parents=True, exist_ok=True)
    os.chown(folder, 0, group)
    folder.chmod(0o2775)
    for kind in {"configMap", "secret", "projected"} & source.keys():
        (folder / "..first").mkdir(mode=0o755)
        (folder / "..data").symlink_to("..first")
        for name, content in files(source).items():
            file = folder / "..first" / name
            file.parent.mkdir(exist_ok=True)
            file.write_bytes(content)
            shutil.chown(file, 0, group)
            file.chmod(source[kind]["defaultMode"] | 0o440)
        for entry in (folder / "..first").iterdir():
            (folder / entry.name).symlink_to(f"..data/{entry.name}")
    return folder


def repeat(step, until):
    """Calls `step` every second in the background. An exception fails the check."""

    def run():
        try:
            while not until.wait(1):
                step()
        except Exception:
            traceback.print_exc()
            os._exit(1)

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    return thread


class Pod:
    """A running pod with one container. Unlike the kubelet, this never restarts it: an exit fails the check, unless the check has caused it."""

    def __init__(self, bundle, pod, address):
        self.name, self.address, self.reported = pod["metadata"]["name"], address, None
        self.uid, self.is_ready, self.is_killed, self.passed_at = pod["metadata"]["uid"], False, False, 0
        self.spec, security = pod["spec"], pod["spec"]["securityContext"]
        (container,) = self.spec["containers"]
        variables = {}

        def expand(text):
            return re.sub(r"\$\((\w+)\)", lambda name: variables[name[1]], text)

        for one in container.get("env", []):
            variables[one["name"]] = expand(one["value"]) if "value" in one else field(pod, one["valueFrom"]["fieldRef"]["fieldPath"], address)
        if "subdomain" in self.spec:
            publish(f"{self.name}.{self.spec['subdomain']}", address)
        self.container = Container(bundle, container["args"], variables, address)
        if container.get("command") == ["etcd"]:  # the local programs stand in for etcd's image
            # A new member exits until the others resolve its name, which they cache for 5 s. The kubelet would restart it.
            time.sleep(6)
            for program in ("etcd", "etcdctl"):
                self.container.mount(shutil.which(program), "/usr/bin/" + program, read_only=True)
            self.container.process.update(args=["etcd", *container["args"]], cwd=container["workingDir"])
        self.container.process["user"] = {"uid": security["runAsUser"], "gid": security["runAsGroup"]}
        folders = {source["name"]: volume(source, pod) for source in self.spec["volumes"]}
        for mount in container["volumeMounts"]:
            source = sub_path(folders[mount["name"]], expand(mount.get("subPathExpr", mount.get("subPath", "."))))
            self.container.mount(source, mount["mountPath"], mount.get("readOnly", False))
        self.process = background(self.name, self.container.command())
        self.stopping = threading.Event()
        self.reporter = repeat(self.report, until=self.stopping)

    def passes(self, probe):
        if "exec" in probe:
            return self.container.execute(probe["exec"]["command"], capture_output=True) == 0
        request = probe.get("httpGet") or probe["tcpSocket"]
        (port,) = [port["containerPort"] for port in self.spec["containers"][0]["ports"] if port["name"] == request["port"]]
        if "path" not in request:
            with socket.socket() as connection:
                return connection.connect_ex((self.address, port)) == 0
        return get(f"http://{self.address}:{port}{request['path']}", probe["timeoutSeconds"]) is not None

    def probe(self):
        """A ready pod is probed at the manifest's pace, and stays ready until its failures could have reached the threshold."""
        (container,) = self.spec["containers"]
        period, threshold = container["readinessProbe"]["periodSeconds"], container["readinessProbe"].get("failureThreshold", 3)
        if time.monotonic() >= self.passed_at + period:
            if all(self.passes(container[name]) for name in ("startupProbe", "livenessProbe", "readinessProbe") if name in container):
                self.passed_at = time.monotonic()
        return time.monotonic() < self.passed_at + period * threshold

    def report(self):
        """Probes the pod, and tells the API server what has changed."""
        code, is_job = self.process.poll(), self.spec["restartPolicy"] == "Never"
        has_succeeded = is_job and code == 0
        if code is not None and not has_succeeded and not self.is_killed:
            raise RuntimeError(f"{self.name} has exited with code {code}:\n" + pathlib.Path(self.name + ".log").read_text()[-2000:])
        ready = not is_job and not self.is_killed and self.probe()
        if self.reported != (code, ready):
            self.reported = (code, ready)
            state = {"terminated": {"exitCode": 0}} if has_succeeded else {"running": {}}
            now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
            api(f"{NAMESPACE}/pods/{self.name}/status", method="PATCH", body={"metadata": {"uid": self.uid}, "status": {
                "phase": "Succeeded" if has_succeeded else "Running", "podIP": self.address,
                "containerStatuses": [{"name": self.spec["containers"][0]["name"], "state": state}],
                "conditions": [{"type": "Ready", "status": str(ready), "lastTransitionTime": now}]}})
            self.is_ready = ready

    def kill(self):
        """Ends the container for good, like one that fails at every restart."""
        self.is_killed = True
        self.container.signal("KILL")

    def stop(self):
        self.stopping.set()
        self.reporter.join()
        self.process.terminate()
        self.process.wait(self.spec["terminationGracePeriodSeconds"])


class Kubelet:
    """Runs the pods of the namespace adn in the background. `addresses` yields an address for each new pod."""

    def __init__(self, bundle, addresses):
        self.bundle, self.addresses, self.pods = bundle, addresses, {}
        repeat(self.reconcile, until=threading.Event())

    def named(self, name):
        return next(pod for pod in list(self.pods.values()) if pod.name == name)

    def reconcile(self):
        wanted = {pod["metadata"]["uid"]: pod for pod in api(NAMESPACE + "/pods")["items"]}
        for uid in self.pods.keys() - wanted.keys():
            self.pods[uid].stop()
            del self.pods[uid]
        for uid in wanted.keys() - self.pods.keys():
            self.pods[uid] = Pod(self.bundle, wanted[uid], next(self.addresses))
