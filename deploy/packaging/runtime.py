"""Takes a Java runtime from the JDK, and the C libraries that it needs from the build machine."""

import os
import re
import subprocess
import sys
from pathlib import Path

from formats import Link, read, read_tree, text, under

# What `jdeps --print-module-deps` finds in use, what libraries load by name, and jcmd and JFR for diagnosis.
MODULES = """java.base java.desktop java.logging java.management java.naming java.net.http java.security.jgss
    java.security.sasl java.sql java.xml jdk.jcmd jdk.jfr jdk.management jdk.naming.dns jdk.net jdk.unsupported
    jdk.zipfs""".split()

# Libraries need java.desktop only for java.beans. These parts of it would need X11 and ALSA.
GRAPHICS = "awt,awt_*,fontmanager,freetype,javajpeg,jawt,jsound,lcms,mlib_image,splashscreen".split(",")


def output(*command, **options):
    """Runs a command and returns what it prints. A failure ends the build."""
    try:
        result = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, text=True, check=False, **options)
    except FileNotFoundError:
        sys.exit(f"packaging: {command[0]} is missing. Build the packages on Debian or Ubuntu, with a whole JDK.")
    if result.returncode != 0:
        sys.exit(f"{result.stdout}packaging: {command[0]} failed with exit code {result.returncode}.")
    return result.stdout


class Runtime:
    """A Java runtime with only the modules that adn needs."""

    def __init__(self, jdk, folder):
        self.folder = folder
        excluded = ",".join(f"/java.desktop/lib/lib{name}.so" for name in GRAPHICS)
        output(jdk / "bin/jlink", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "--add-modules", ",".join(MODULES),
               "--exclude-files", excluded, "--no-header-files", "--no-man-pages", "--output", folder)
        # The archive of the JDK's own classes, on which the image's class-data archive builds.
        output(folder / "bin/java", "-Xshare:dump", "-Xmx128m", "-XX:+UseG1GC")
        self.tree = read_tree(folder)
        release = release_of(jdk)
        self.component = {
            "type": "platform",
            "bom-ref": "runtime",
            "name": "openjdk",
            "version": release.get("JAVA_RUNTIME_VERSION", release["JAVA_VERSION"]),
            "publisher": release.get("IMPLEMENTOR", "unknown"),
            "purl": "pkg:generic/openjdk@" + release["JAVA_VERSION"],
            "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}],
        }

    def libraries(self):
        """Returns the paths of the system's libraries that the runtime and the native libraries (LevelDB, Ed25519) load."""
        binaries = [self.folder / "bin/java", *self.folder.glob("lib/**/*.so")]
        found = {Path(path) for path in re.findall(r"(/\S+) \(0x", output("ldd", *binaries))}
        found = {path for path in found if self.folder not in path.parents}
        beside_libc = next(path.parent for path in found if path.name == "libc.so.6")
        needed = ("libstdc++.so.6", "libgcc_s.so.1", "libm.so.6", "libdl.so.2", "libpthread.so.0")
        return sorted(found | {beside_libc / name for name in needed})

    def oldest_libc(self):
        """Returns the oldest version of glibc that has every symbol that the runtime needs."""
        native = (file.content for file in self.tree.values() if file.content.startswith(b"\x7fELF"))
        return "2.%d" % max(int(minor) for content in native for minor in re.findall(rb"\0GLIBC_2\.(\d+)", content))


def release_of(jdk):
    return dict(re.findall(r'(?m)^(\w+)="(.*)"$', (jdk / "release").read_text()))


def system(libraries):
    """Returns the tree of a minimal Debian system with these libraries, and its components for the bill of materials."""
    tree = {str(path)[1:]: read(path) for path in libraries}
    tree |= under("usr/lib/locale/C.utf8", read_tree("/usr/lib/locale/C.utf8"))
    tree |= under("usr/share/common-licenses", read_tree("/usr/share/common-licenses"))
    tree |= {"usr/lib/os-release": read("/etc/os-release"), "etc/os-release": Link("../usr/lib/os-release")}
    vendor = re.search(r"(?m)^ID=(\w+)", Path("/etc/os-release").read_text())[1]
    components = []
    for package in sorted({owner_of(path) for path in libraries}):
        name, version, architecture = output("dpkg-query", "-Wf", "${Package} ${Version} ${Architecture}", package).split()
        tree[f"usr/share/doc/{name}/copyright"] = read(f"/usr/share/doc/{name}/copyright")
        # Vulnerability scanners look here in an image without dpkg.
        tree[f"var/lib/dpkg/status.d/{name}"] = text(output("dpkg-query", "--status", package))
        purl = f"pkg:deb/{vendor}/{name}@{version}?arch={architecture}"
        components.append({"type": "library", "bom-ref": purl, "name": name, "version": version, "purl": purl})
    return tree, components


def owner_of(path):
    """Returns the Debian package of a file. dpkg may know the file with or without a leading /usr."""
    return output("dpkg-query", "--search", "*" + os.path.realpath(path).removeprefix("/usr")).split(": ")[0]
