"""Writes tarballs, Debian packages and OCI images whose bytes depend only on their content.

A tree is a dict from a relative path to a File, Link or Directory. Parent directories are implied.
"""

import gzip
import hashlib
import io
import json
import os
import tarfile
from pathlib import Path, PurePosixPath
from typing import NamedTuple


class File(NamedTuple):
    content: bytes
    mode: int = 0o644


class Link(NamedTuple):
    target: str


class Directory(NamedTuple):
    mode: int = 0o755
    owner: int = 0
    group: int = 0


def read(path):
    """Reads a file. Its mode does not depend on the umask of the checkout."""
    return File(Path(path).read_bytes(), 0o755 if os.stat(path).st_mode & 0o100 else 0o644)


def text(content, mode=0o644):
    return File(content.encode(), mode)


def read_tree(folder, without=""):
    """Reads the files below a folder, following links to files. Hidden files, backups, caches and `without` are left out."""
    return {
        str(path.relative_to(folder)): read(path)
        for path in Path(folder).rglob("*")
        if path.is_file() and not path.name.startswith(".") and not path.name.endswith("~")
        and {without, "node_modules", "__pycache__"}.isdisjoint(path.relative_to(folder).parts)
    }


def under(prefix, tree):
    return {f"{prefix}/{path}": entry for path, entry in tree.items()}


def sha256(content):
    return hashlib.sha256(content).hexdigest()


def tar(tree, time, prefix=""):
    parents = {str(parent): Directory() for path in tree for parent in PurePosixPath(path).parents[:-1]}
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w", format=tarfile.GNU_FORMAT) as archive:
        for path, entry in sorted((parents | tree).items()):
            info = tarfile.TarInfo(prefix + path)
            info.mtime = time
            if isinstance(entry, File):
                info.mode, info.size = entry.mode, len(entry.content)
            elif isinstance(entry, Link):
                info.type, info.mode, info.linkname = tarfile.SYMTYPE, 0o777, entry.target
            else:
                info.type, info.mode, info.uid, info.gid = tarfile.DIRTYPE, entry.mode, entry.owner, entry.group
            archive.addfile(info, io.BytesIO(entry.content) if info.isfile() else None)
    return out.getvalue()


def compress(content):
    return gzip.compress(content, compresslevel=4, mtime=0)


def gzipped(file):
    """Compresses a document as Debian's policy asks."""
    return File(gzip.compress(file.content, compresslevel=9, mtime=0))


def deb(control, data, time):
    """Returns a Debian package as deb(5) describes it. Every file below /etc is a conffile."""
    files = {path: entry for path, entry in sorted(data.items()) if isinstance(entry, File)}
    settings = [path for path in files if path.startswith("etc/")]
    sums = (f"{hashlib.md5(file.content).hexdigest()}  {path}\n" for path, file in files.items() if path not in settings)
    control = control | {"conffiles": text("".join(f"/{path}\n" for path in settings)), "md5sums": text("".join(sums))}
    members = {
        "debian-binary": b"2.0\n",
        "control.tar.gz": compress(tar(control, time, "./")),
        "data.tar.gz": compress(tar(data, time, "./")),
    }
    out = [b"!<arch>\n"]
    for name, content in members.items():
        out += [f"{name:16}{time:<12}0     0     100644  {len(content):<10}`\n".encode(), content, b"\n" * (len(content) % 2)]
    return b"".join(out)


class Layer(NamedTuple):
    blob: bytes
    diff_id: str


def layer(tree, time):
    plain = tar(tree, time)
    return Layer(compress(plain), "sha256:" + sha256(plain))


def oci(name, tag, config, layers, time):
    """Returns a tar of an OCI image layout. Its manifest.json lets every version of `docker load` read it too."""
    tree = {}

    def encoded(document):
        return json.dumps(document, sort_keys=True).encode()

    def blob(kind, content):
        digest = sha256(content)
        tree["blobs/sha256/" + digest] = File(content)
        return {"mediaType": "application/vnd.oci.image." + kind, "digest": "sha256:" + digest, "size": len(content)}

    def path(descriptor):
        return "blobs/" + descriptor["digest"].replace(":", "/")

    rootfs = {"type": "layers", "diff_ids": [each.diff_id for each in layers]}
    manifest = {
        "schemaVersion": 2,
        "mediaType": "application/vnd.oci.image.manifest.v1+json",
        "config": blob("config.v1+json", encoded(config | {"rootfs": rootfs})),
        "layers": [blob("layer.v1.tar+gzip", each.blob) for each in layers],
    }
    names = {"org.opencontainers.image.ref.name": tag, "io.containerd.image.name": f"docker.io/library/{name}:{tag}"}
    index = {"schemaVersion": 2, "manifests": [blob("manifest.v1+json", encoded(manifest)) | {"annotations": names}]}
    docker = {"Config": path(manifest["config"]), "RepoTags": [f"{name}:{tag}"], "Layers": list(map(path, manifest["layers"]))}
    tree["index.json"] = File(encoded(index))
    tree["manifest.json"] = File(encoded([docker]))
    tree["oci-layout"] = File(encoded({"imageLayoutVersion": "1.0.0"}))
    return tar(tree, time)
