"""Describes what a package contains: a CycloneDX bill of materials, and the licences of the libraries."""

import base64
import copy
import io
import json
import re
import sys
import uuid
import zipfile
from fnmatch import fnmatchcase
from pathlib import Path

from formats import File, read_tree, sha256, text

NOTICE = re.compile(r"(?i)(^|/)(licen[cs]e|notice|copying)[^/]*$|-(licen[cs]e|notice)$")
WEBJAR_README = re.compile(r"META-INF/resources/webjars/[^/]+/[^/]+/README\.md")
HEADING = """The jars, the licences that they declare, and the files here that hold the texts. They include the JavaScript of the web console.
A bundled Java runtime has its licences in runtime/legal, and the Javadoc has those of its scripts in javadoc/legal.
The documentation site has those of its theme in site/notices.txt.
Akka's releases declare BUSL-1.1, which turns into Apache-2.0 three years after a release. adn uses only releases that old.
The class files of picocli are modified: the build adds stack maps to them, and raises their version.
This product includes software developed by Stiftung SIC (the IAIK PKCS#11 Wrapper, in ipkcs11wrapper).
This product includes software developed by the OpenSSL Project for use in the OpenSSL Toolkit (http://www.openssl.org/).
This product includes cryptographic software written by Eric Young (eay@cryptsoft.com).
"""

# Texts that the jars lack. The first line of each names its jars, as in "For: asm-*".
SUPPLEMENTS = read_tree(Path(__file__).parent / "licenses")
# The standard texts of these licences are complete. Any other needs the library's own, with its copyright line.
STANDARD = {"Apache-2.0", "BUSL-1.1", "EPL-2.0", "LGPL-2.1-only", "MIT-0"}

THEME = "mkdocs-material"
THEME_NOTICES = Path(__file__).parent / "site/theme/notices.txt"


def jar_name(component):
    classifier = re.search(r"[?&]classifier=([^&]+)", component["purl"])
    return "-".join([component["name"], component["version"], *(classifier.groups() if classifier else ())]) + ".jar"


def notices(paths):
    """Returns the entries of a jar that hold its notices. Some libraries from npm have theirs only in the README."""
    found = [path for path in paths if NOTICE.search(path) and not path.endswith(".class")]
    return found or [path for path in paths if WEBJAR_README.fullmatch(path)]


def supplements(jar):
    patterns = {name: file.content.decode().partition("\n")[0].split()[1:] for name, file in SUPPLEMENTS.items()}
    return {name: file for name, file in SUPPLEMENTS.items() if any(fnmatchcase(jar, each) for each in patterns[name])}


def hashes(content):
    return [{"alg": "SHA-256", "content": sha256(content)}]


def describe_theme(version):
    """Returns the site's theme as a component, with the works that its notices list. It does not record their versions."""
    works = {
        name: {"type": "library", "bom-ref": "site/" + name, "name": name, "licenses": [{"license": {"id": licence}}]}
        for licence, lines in re.findall(r"(?m)^(\S+):\n((?: +.*\n)+)", THEME_NOTICES.read_text(encoding="utf-8"))
        for name in re.findall(r"(?m)^ +([\w-]+)", lines)
    }
    theme = works.pop(THEME)
    return theme | {"version": version, "purl": f"pkg:pypi/{THEME}@{version}", "components": list(works.values())}


class Libraries:
    """The packaged jars, with what Maven's bill of materials says about them."""

    def __init__(self, maven_bom, jars):
        self.bom = maven_bom
        self.jars = jars
        self.components = {jar_name(component): component for component in maven_bom["components"]}
        for name in jars:
            if not self.components.get(name, {}).get("licenses"):
                sys.exit(f"packaging: {name} declares no licence, so it cannot be distributed.")

    def licences(self):
        """Returns a tree with an index, the text of each licence, and the notices that each jar carries."""
        tree = supplements("adn.jar")
        index = [HEADING, "adn.jar: Apache-2.0", *("    " + path for path in ["Apache-2.0.txt", *sorted(tree)])]
        for name in sorted(self.jars):
            declared = [each.get("license", {"name": each.get("expression")}) for each in self.components[name]["licenses"]]
            texts = self._texts(name, declared)
            index.append(name + ": " + ", ".join(each.get("id") or each["name"] for each in declared))
            index += ["    " + path for path in sorted(texts)]
            tree |= texts
        return tree | {"README.txt": text("\n".join(index) + "\n")}

    def _texts(self, name, declared):
        """Returns the licence texts of one jar. A missing text ends the build."""
        with zipfile.ZipFile(io.BytesIO(self.jars[name].content)) as jar:
            own = {f"{name.removesuffix('.jar')}/{path}": File(jar.read(path)) for path in notices(jar.namelist())}
        own |= supplements(name)
        standard = [each for each in declared if each.get("id") in STANDARD and "text" in each]
        if standard != declared and not own:
            sys.exit(f"packaging: {name} lacks the text of its licence. Add it to deploy/packaging/licenses.")
        return own | {each["id"] + ".txt": File(base64.b64decode(each["text"]["content"])) for each in standard}

    def sbom(self, package, others):
        """Returns the bill of materials of a package. It has the hashes of the packaged jars, some of which we repack."""
        bom = copy.deepcopy(self.bom)
        bom["components"] = [each for each in bom["components"] if jar_name(each) in self.jars]
        for component in bom["components"]:
            component["hashes"] = hashes(self.jars[jar_name(component)].content)
        bom["components"] += copy.deepcopy(others)
        root = bom["metadata"]["component"]
        root["name"] = package
        for component in [root, *bom["components"]]:
            for entry in component.get("licenses", []):
                entry.get("license", {}).pop("text", None)

        known = {each["bom-ref"] for each in [root, *bom["components"]]}
        bom["dependencies"] = [each for each in bom["dependencies"] if each["ref"] in known]
        for each in bom["dependencies"]:
            own = {other["bom-ref"] for other in others} if each["ref"] == root["bom-ref"] else set()
            each["dependsOn"] = sorted(known.intersection(each.get("dependsOn", [])) | own)
        bom["components"].sort(key=lambda each: each["bom-ref"])
        bom["dependencies"].sort(key=lambda each: each["ref"])

        bom["metadata"].pop("timestamp", None)
        bom["metadata"].pop("properties", None)  # they describe the Maven run
        bom["serialNumber"] = ""
        bom["serialNumber"] = uuid.uuid5(uuid.NAMESPACE_URL, json.dumps(bom, sort_keys=True)).urn
        return text(json.dumps(bom, indent=2, sort_keys=True) + "\n")
