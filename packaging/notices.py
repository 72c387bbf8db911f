"""Describes what a package contains: a CycloneDX bill of materials, and the licences of the libraries."""

import base64
import copy
import io
import json
import re
import sys
import uuid
import zipfile

from formats import File, sha256, text

NOTICE = re.compile(r"(?i)(^|/)(licen[cs]e|notice|copying)[^/]*$|-(licen[cs]e|notice)$")
WEBJAR_README = re.compile(r"META-INF/resources/webjars/[^/]+/[^/]+/README\.md")
HEADING = """The libraries in lib/, and the licences that they declare. A directory here holds the notices of one library.
Akka's releases declare BUSL-1.1, which turns into Apache-2.0 three years after a release. adn uses only releases that old.
This product includes software developed by Stiftung SIC (the IAIK PKCS#11 Wrapper, in ipkcs11wrapper).
"""

# The jar of the Amazon Corretto Crypto Provider carries no notice for the C library that is linked into it.
AWS_LC = """The native library of the Amazon Corretto Crypto Provider (Copyright Amazon.com Inc. or its affiliates) contains AWS-LC.
AWS-LC is derived from BoringSSL and OpenSSL. Its parts are under the Apache-2.0, ISC, MIT, OpenSSL and SSLeay licences.
Their texts are at https://github.com/aws/aws-lc/blob/v1.47.0/LICENSE.

This product includes software developed by the OpenSSL Project for use in the OpenSSL Toolkit (http://www.openssl.org/).
This product includes cryptographic software written by Eric Young (eay@cryptsoft.com).
"""


def jar_name(component):
    classifier = re.search(r"[?&]classifier=([^&]+)", component["purl"])
    return "-".join([component["name"], component["version"], *(classifier.groups() if classifier else ())]) + ".jar"


def notices(paths):
    """Returns the entries of a jar that hold its notices. Some libraries from npm have theirs only in the README."""
    found = [path for path in paths if NOTICE.search(path) and not path.endswith(".class")]
    return found or [path for path in paths if WEBJAR_README.fullmatch(path)]


def hashes(content):
    return [{"alg": "SHA-256", "content": sha256(content)}]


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
        tree, index = {}, [HEADING]
        for name, jar in sorted(self.jars.items()):
            index.append(name)
            for entry in self.components[name]["licenses"]:
                licence = entry.get("license", {"name": entry.get("expression")})
                index.append(f"    {licence.get('id') or licence['name']}  {licence.get('url', '')}".rstrip())
                if "id" in licence and "text" in licence:
                    tree[licence["id"] + ".txt"] = File(base64.b64decode(licence["text"]["content"]))
            with zipfile.ZipFile(io.BytesIO(jar.content)) as content:
                for path in notices(content.namelist()):
                    tree[f"{name.removesuffix('.jar')}/{path.rsplit('/', 1)[-1]}"] = File(content.read(path))
        return tree | {"README.txt": text("\n".join(index) + "\n"), "AWS-LC.txt": text(AWS_LC)}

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
