package org.alphadelta.signer.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/**
 * A folder of the signer's directory with one checksummed value per file, named by a hash. The
 * signer and its operator's commands use it at the same time. A damaged file counts as absent,
 * because absence never allows a signature.
 */
public record HashedFiles<T extends Canonical>(SignerHome home, String folder, Codec<T> codec) {
  List<Hash> ids() {
    return home.disk().list(home.root().resolve(folder)).stream()
        .filter(name -> name.matches("[0-9a-f]{64}"))
        .map(Hash::ofHex)
        .toList();
  }

  boolean has(Hash id) {
    return home.disk().exists(path(id));
  }

  public Optional<T> read(Hash id) {
    try {
      return file(new ReadOnlyDisk(), id).readIfIntact(codec);
    } catch (DiskFailure failure) {
      if (has(id)) {
        throw failure;
      }
      return Optional.empty(); // another process has just removed it
    }
  }

  public void write(Hash id, T value) {
    file(home.disk(), id).replace(value.canonical());
  }

  /** Deletes a file durably, if it exists. */
  public void delete(Hash id) {
    if (has(id)) {
      home.disk().delete(path(id));
      sync();
    }
  }

  private void sync() {
    home.disk().syncDirectory(home.root().resolve(folder));
  }

  private CheckedFile file(Disk disk, Hash id) {
    return new CheckedFile(disk, path(id), FileMessage.MAX_FILE_BYTES);
  }

  private Path path(Hash id) {
    return home.root().resolve(folder).resolve(id.hex());
  }
}
