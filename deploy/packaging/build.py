#!/usr/bin/env python3
"""Writes adn's packages to target/packages. `mvn -Ppackages package` runs this script; see docs/tasks/install.md.

usage: build.py VERSION TIMESTAMP MAVEN_BOM

It needs Debian or Ubuntu with mkdocs-material, and JDK 25 or newer, but neither root nor Docker. The same sources, JDK,
MkDocs and C libraries give the same bytes.
"""

import io
import json
import os
import re
import shutil
import sys
import tempfile
import zipfile
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from email.utils import formatdate
from pathlib import Path
from string import Template
from typing import NamedTuple

import formats
from documents import REFERENCE, SITE, build_site
from formats import Directory, File, Link, read, read_tree, sha256, text, under
from notices import THEME, Libraries, describe_theme, hashes
from runtime import Runtime, output, system

HERE = Path(__file__).resolve().parent
SOURCES = HERE.parent.parent
IMAGE_USER = 10001
COMPLETIONS = {
    "bash": "usr/share/bash-completion/completions/adn",
    "zsh": "usr/share/zsh/vendor-completions/_adn",
    "fish": "usr/share/fish/vendor_completions.d/adn.fish",
}
# The entries of the libraries' jars that are shipped unpacked, by `uname -s` and `uname -m`.
NATIVE = {
    "Linux-x86_64": ("META-INF/native/linux64/libleveldbjni.so", "natives/unix/linux-x86_64/release/libpkcs11wrapper.so",
                     "com/amazon/corretto/crypto/provider/libamazonCorrettoCryptoProvider.so"),
    "Linux-aarch64": ("META-INF/native/linux64/aarch64/libleveldbjni.so", "natives/unix/linux-aarch64/release/libpkcs11wrapper.so"),
}
PLATFORM = "Linux-" + os.uname().machine


class Flavour(NamedTuple):
    package: str
    builds: tuple
    summary: str


FLAVOURS = (
    Flavour("adn", ("network-upgrades", "mainnet"), "This package runs every network, and follows an upgrade to mainnet."),
    Flavour("adn-mainnet", ("mainnet",), "This package runs only mainnet, and holds no upgrade code."),
)


def launch(jdk, build, *arguments):
    """Runs the checkout's launcher, which first compiles the build if it is out of date."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ADN_")}
    # With an option for class data, the launcher does not spend time on writing an archive.
    environment |= {"JAVA_HOME": str(jdk), "ADN_BUILD": build, "ADN_JAVA_OPTS": "-Xshare:auto"}
    return output(SOURCES / "adn", *arguments, env=environment)


def filled(template, **values):
    return text(Template(template.content.decode()).substitute(values))


def class_path(jar):
    """Returns the libraries that a jar names. The directory lib/ may also hold those of earlier builds."""
    manifest = zipfile.ZipFile(io.BytesIO(jar.content)).read("META-INF/MANIFEST.MF").decode().replace("\r\n ", "")
    return [name.removeprefix("lib/") for name in re.search(r"Class-Path: (.*)", manifest)[1].split()]


def native_libraries(jars):
    """Returns a tree for each platform. With these files, a node needs no folder that it may both write and execute."""
    archives = [zipfile.ZipFile(io.BytesIO(jar.content)) for jar in jars]
    holders = {name: archive for archive in archives for name in archive.namelist() if name.endswith(".so")}
    return {platform: {Path(name).name: File(holders[name].read(name)) for name in names} for platform, names in NATIVE.items()}


def training_jar(tools):
    """Returns a jar with those classes of the tools jar that `adn bench train` refers to, directly or not."""
    source = zipfile.ZipFile(io.BytesIO(tools.content))
    names, needed = set(source.namelist()), ["org/alphadelta/bench/TrainCommand.class"]
    for name in needed:  # the list grows
        mentioned = {each.decode() + ".class" for each in re.findall(rb"org/alphadelta/[\w/$]+", source.read(name))}
        needed += sorted(mentioned & names - set(needed))
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as jar:
        for name in sorted(needed):
            jar.writestr(zipfile.ZipInfo(name), source.read(name))
    return File(content.getvalue())


def javadoc(jdk, folder):
    """Returns the Javadoc of the packages with which users write chaos behaviours, properties and tests."""
    sources = SOURCES / "src/tools/java/org/alphadelta/chaos"
    files = sorted(file for name in ("behavior", "check", "history", "run", "scenario", "workload") for file in (sources / name).glob("*.java"))
    files += [sources / "operations" / f"{name}.java" for name in ("Operation", "Operator")]
    files += [file for name in ("Block", "BlockProposal", "Payload", "Transaction", "Vote") for file in (SOURCES / "src/main/java").rglob(f"{name}.java")]
    output(jdk / "bin/javadoc", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-locale", "en", "-quiet", "-notimestamp",
           "-Xdoclint:none", "-noindex", "--no-fonts", "-encoding", "UTF-8", "-doctitle", "adn chaos", "-d", folder,
           "-cp", SOURCES / "target/network-upgrades/adn-tools.jar", *files)
    return read_tree(folder)


class Packages:
    """Lays out the packages. The public methods return a file name, its content and its SBOM."""

    def __init__(self, version, timestamp, maven_bom, jdk, scratch, pool):
        self.version, self.timestamp = version, timestamp
        self.time = int(datetime.fromisoformat(timestamp.replace("Z", "+00:00")).timestamp())
        self.architecture = output("dpkg", "--print-architecture").strip()
        runtime = pool.submit(Runtime, jdk, scratch / "runtime")
        builds = FLAVOURS[0].builds
        self.completions = {
            build: {shell: text(launch(jdk, build, "completion", shell)) for shell in COMPLETIONS} for build in builds
        }
        api = pool.submit(javadoc, jdk, scratch / "javadoc")
        site = pool.submit(build_site, jdk)
        self.jars = {build: read(SOURCES / "target" / build / "adn.jar") for build in builds}
        self.lib = {name: read(SOURCES / "target/mainnet/lib" / name) for name in class_path(self.jars["mainnet"])}
        self.native = native_libraries(self.lib.values())
        self.libraries = Libraries(maven_bom, self.lib)
        self.licences = self.libraries.licences()
        output(jdk / "bin/javac", "-Xlint:all,-restricted", "-Werror", "-XDstringConcat=inline", "-d", scratch / "entry",
               HERE / "image/Entry.java")
        self.entry = read_tree(scratch / "entry")
        self.runtime, self.javadoc = runtime.result(), api.result()
        site.result()
        self.theme = describe_theme(output("dpkg-query", "-Wf", "${source:Upstream-Version}", THEME))
        self.generated = under("docs/reference", read_tree(REFERENCE)) | under("site", read_tree(SITE))
        base, self.system_components = system(self.runtime.libraries())
        # Both images share these layers, and so do releases with the same JDK and libraries.
        libraries = under("lib", self.lib) | under("native", self.native.get(PLATFORM, {}))
        shared = (base, under("usr/lib/adn/runtime", self.runtime.tree), under("usr/lib/adn", libraries))
        self.layers = list(pool.map(lambda tree: formats.layer(tree, self.time), shared))

    def _code(self, flavour):
        """Returns the builds, without their libraries. The file `id` gives class-data archives their name."""
        tree = under("conf", read_tree(SOURCES / "conf"))
        for build in flavour.builds:
            jars = [self.jars[build], *self.lib.values()]
            code = sha256("".join(sha256(jar.content) for jar in jars).encode())[:16]
            tree |= under(build, {"adn.jar": self.jars[build], "lib": Link("../lib"), "id": text(code + "\n")})
        return tree

    def _installation(self, flavour, platforms):
        """Returns what the launcher script needs, and the files of deploy/."""
        tree = self._code(flavour) | under("lib", self.lib) | {"adn": read(HERE / "adn")}
        for platform in platforms:
            tree |= under("native/" + platform, self.native.get(platform, {}))
        tree |= under("deploy", read_tree(SOURCES / "deploy", without=HERE.name))
        tree["mainnet/adn-training.jar"] = training_jar(read(SOURCES / "target/mainnet/adn-tools.jar"))
        if "network-upgrades" not in flavour.builds:
            return {path: entry for path, entry in tree.items() if not path.startswith("deploy/adn-archive.")}
        return tree | {"network-upgrades/adn-tools.jar": read(SOURCES / "target/network-upgrades/adn-tools.jar")}

    def _sbom(self, flavour, tree, others=()):
        own = [
            {"type": "file", "bom-ref": path, "name": path, "version": self.version, "hashes": hashes(entry.content)}
            for path, entry in tree.items()
            if path.endswith(("/adn.jar", "/adn-tools.jar", "/adn-training.jar"))
        ]
        return self.libraries.sbom(flavour.package, [*own, *others])

    def _legal(self, sbom):
        return under("licenses", self.licences) | {"LICENSE": read(SOURCES / "LICENSE"), "sbom.cdx.json": sbom}

    def _documents(self, flavour):
        """Returns the pages, their site and the examples. The wallet finds its verifier at the same path as in a checkout."""
        tree = {path.name: read(path) for path in SOURCES.glob("*.md")}
        for folder in ("docs", "spec", "examples", "src/main/proto", "src/main/resources/org/alphadelta/console/verifier"):
            tree |= under(folder, read_tree(SOURCES / folder))
        tree |= self.generated  # replaces the placeholders in docs/reference
        if "network-upgrades" in flavour.builds:
            tree |= under("javadoc", self.javadoc)
        return tree | {"examples/wallet/.npmrc": read(SOURCES / "examples/wallet/.npmrc")}

    def tarball(self, flavour):
        name = f"{flavour.package}-{self.version}"
        tree = self._installation(flavour, NATIVE)
        sbom = self._sbom(flavour, tree, [self.theme])
        tree |= self._legal(sbom) | self._documents(flavour)
        tree |= {f"completions/adn.{shell}": script for shell, script in self.completions[flavour.builds[0]].items()}
        return name + ".tar.gz", formats.compress(formats.tar(under(name, tree), self.time)), sbom

    def debian(self, flavour):
        own = read_tree(HERE / "debian")
        installation = self._installation(flavour, [PLATFORM]) | under("runtime", self.runtime.tree)
        sbom = self._sbom(flavour, installation, [self.runtime.component, self.theme])
        documents = self._legal(sbom) | self._documents(flavour)
        documents |= {"copyright": own.pop("copyright"), "deploy": Link("../../../lib/adn/deploy")}
        version = self.version.replace("-", "~")  # a pre-release sorts before its release
        changes = filled(own.pop("changelog"), package=flavour.package, version=version, date=formatdate(self.time))
        documents["changelog.gz"] = formats.gzipped(changes)
        data = {"usr/bin/adn": own.pop("adn"), "etc/adn/config": Link("/var/lib/adn/config")}
        data["usr/share/man/man1/adn.1.gz"] = formats.gzipped(filled(own.pop("adn.1"), package=flavour.package))
        data["usr/share/lintian/overrides/" + flavour.package] = own.pop("lintian-overrides")
        data["etc/adn/adn.env"] = installation.pop("deploy/adn.env")
        for path in [path for path in installation if re.fullmatch(r"deploy/[^/]+\.(service|path)", path)]:
            unit = installation.pop(path).content.replace(b"/opt/adn", b"/usr/lib/adn")
            data["usr/lib/systemd/system/" + Path(path).name] = File(unit)
        data |= {COMPLETIONS[shell]: script for shell, script in self.completions[flavour.builds[0]].items()}
        data |= under("usr/lib/adn", installation) | under("usr/share/doc/" + flavour.package, documents)

        own["control"] = filled(
            own["control"],
            package=flavour.package,
            other=next(other.package for other in FLAVOURS if other != flavour),
            summary=flavour.summary,
            version=version,
            architecture=self.architecture,
            libc=self.runtime.oldest_libc(),
            kibibytes=sum(len(entry.content) // 1024 + 1 for entry in data.values() if isinstance(entry, File)),
        )
        return f"{flavour.package}_{version}_{self.architecture}.deb", formats.deb(own, data, self.time), sbom

    def image(self, flavour):
        code = self._code(flavour)
        sbom = self._sbom(flavour, code, [self.runtime.component, *self.system_components])
        tree = under("usr/lib/adn", code | under("entry", self.entry)) | under("usr/share/doc/adn", self._legal(sbom))
        tree |= {
            # The kernel passes an interpreter only one argument, so the options are in a file.
            "usr/bin/adn": text("#!/usr/lib/adn/runtime/bin/java @/usr/lib/adn/entry/options\n", 0o755),
            "usr/lib/adn/adn": Link("../../bin/adn"),  # A node looks for the builds beside its launcher.
            "usr/lib/adn/entry/options": text("-Xint -Xmx32m -XX:+UseSerialGC -XX:-UsePerfData"
                                              " --enable-native-access=ALL-UNNAMED -cp /usr/lib/adn/entry Entry\n"),
            "etc/passwd": text(f"root:x:0:0::/:/nonexistent\nadn:x:{IMAGE_USER}:{IMAGE_USER}::/var/lib/adn:/nonexistent\n"),
            "etc/group": text(f"root:x:0:\nadn:x:{IMAGE_USER}:\n"),
            "etc/nsswitch.conf": text("passwd: files\ngroup: files\nhosts: files dns\n"),
            "var/lib/adn": Directory(0o700, IMAGE_USER, IMAGE_USER),
            "tmp": Directory(0o1777),
        }
        labels = {"title": flavour.package, "version": self.version, "description": flavour.summary, "licenses": "Apache-2.0"}
        config = {
            "created": self.timestamp,
            "os": "linux",
            "architecture": self.architecture,
            "config": {
                "User": f"{IMAGE_USER}:{IMAGE_USER}",
                "Entrypoint": ["/usr/bin/adn"],
                "Cmd": ["start", "--home", "/var/lib/adn"],
                "Env": ["PATH=/usr/bin:/usr/lib/adn/runtime/bin", "LC_ALL=C.UTF-8", "ADN_HOME=/var/lib/adn", "ADN_ARCHIVE=no"],
                "WorkingDir": "/tmp",
                "Volumes": {"/var/lib/adn": {}},
                "ExposedPorts": {"4130/tcp": {}, "4180/tcp": {}},
                "Labels": {"org.opencontainers.image." + name: value for name, value in labels.items()},
            },
        }
        layers = [*self.layers, formats.layer(tree, self.time)]
        name = f"{flavour.package}-{self.version}-{self.architecture}.oci.tar"
        return name, formats.oci(flavour.package, self.version, config, layers, self.time), sbom


def main(version, timestamp, maven_bom):
    folder = SOURCES / "target/packages"
    shutil.rmtree(folder, ignore_errors=True)
    jdk = Path(os.environ["MAVEN_JAVA_HOME"])
    files = {}
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        bom = json.loads(Path(maven_bom).read_bytes())
        packages = Packages(version, timestamp, bom, jdk, Path(scratch).resolve(), pool)
        kinds = (packages.debian, packages.tarball, packages.image)
        for job in [pool.submit(kind, flavour) for kind in kinds for flavour in FLAVOURS]:
            name, content, sbom = job.result()
            files |= {name: content, name + ".cdx.json": sbom.content}
    files["SHA256SUMS"] = "".join(f"{sha256(content)}  {name}\n" for name, content in sorted(files.items())).encode()
    folder.mkdir(parents=True)
    for name, content in files.items():
        (folder / name).write_bytes(content)
    print(f"The packages are in {folder}.")


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
