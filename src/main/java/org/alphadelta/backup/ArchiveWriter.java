package org.alphadelta.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.MoreFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;

/**
 * Writes a backup as a ZIP file. The file's comment, its <em>seal</em>, is the SHA-256 of all bytes
 * before it in hexadecimal digits. ZIP's own checksums leave out its headers.
 */
final class ArchiveWriter {
  static final int SEAL_BYTES = 2 * Hash.LENGTH;

  private ArchiveWriter() {}

  /** Writes the files of {@code copy} and their manifest, durably. The file is not yet sealed. */
  static BackupManifest write(Path file, HomeLayout copy, BackupManifest.Origin origin)
      throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    BackupManifest manifest;
    try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      zip.setLevel(Deflater.BEST_SPEED);
      zip.setComment("-".repeat(SEAL_BYTES));
      List<BackupManifest.Entry> entries = new ArrayList<>();
      for (String path : Contents.of(copy.home())) {
        zip.putNextEntry(new ZipEntry(path));
        try (var in = hashing(Files.newInputStream(copy.home().resolve(path)))) {
          long size = in.transferTo(zip);
          entries.add(new BackupManifest.Entry(path, size, Hash.of(in.hash().asBytes())));
        }
      }
      manifest = new BackupManifest(BackupManifest.FORMAT, origin, chains(copy), entries);
      zip.putNextEntry(new ZipEntry(BackupManifest.NAME));
      zip.write(Json.write(manifest).toArray());
    }
    try (DiskFile written = new FileDisk().open(file)) {
      written.sync();
    }
    return manifest;
  }

  private static List<BackupManifest.Chain> chains(HomeLayout copy) {
    List<BackupManifest.Chain> chains = new ArrayList<>();
    for (GenesisSummary pair : GenesisFiles.read(new FileDisk(), copy).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        ChainId chain = pair.pair().chain(kind);
        long height = StoredBlocks.height(copy.blocks(pair.pair(), kind));
        chains.add(new BackupManifest.Chain(chain.toString(), chain.genesis(), height));
      }
    }
    return chains;
  }

  /** Makes a written file valid, durably. */
  static void seal(Disk disk, Path file) throws IOException {
    Bytes seal = expectedSeal(file);
    try (DiskFile open = disk.open(file)) {
      open.write(open.size() - SEAL_BYTES, seal);
      open.sync();
    }
  }

  /** Returns the bytes with which a sealed file of this content ends. */
  static Bytes expectedSeal(Path file) throws IOException {
    long covered = Math.max(0, Files.size(file) - SEAL_BYTES);
    return Bytes.utf8(
        MoreFiles.asByteSource(file).slice(0, covered).hash(Hashing.sha256()).toString());
  }

  static HashingInputStream hashing(InputStream in) {
    return new HashingInputStream(Hashing.sha256(), in);
  }
}
