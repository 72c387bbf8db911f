package org.alphadelta.backup;

import com.google.common.io.ByteStreams;
import java.io.BufferedOutputStream;
import java.io.EOFException;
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
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FormatFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;

/**
 * Writes a backup as a ZIP file. The file's comment, its <em>seal</em>, is the SHA-256 of all bytes
 * before it in hexadecimal digits. ZIP's own checksums leave out its headers.
 */
final class ArchiveWriter {
  static final int SEAL_BYTES = 2 * Hash.LENGTH;

  private static final int PIECE = 1 << 20;

  /** Takes a stream's content piece by piece. */
  interface Sink {
    void accept(Bytes piece) throws IOException;
  }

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
        long size = Files.size(copy.home().resolve(path));
        try (InputStream in = Files.newInputStream(copy.home().resolve(path))) {
          Hash hash = transfer(in, size, piece -> zip.write(piece.toArray()));
          entries.add(new BackupManifest.Entry(path, size, hash));
        }
      }
      manifest = new BackupManifest(FormatFile.CURRENT, origin, chains(copy), entries);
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
    try (InputStream in = Files.newInputStream(file)) {
      return Bytes.utf8(transfer(in, covered, piece -> {}).hex());
    }
  }

  /**
   * Passes on the next {@code size} bytes of a stream, and returns their SHA-256.
   *
   * @throws EOFException if the stream ends before that
   */
  static Hash transfer(InputStream in, long size, Sink sink) throws IOException {
    Sha256.Running hash = new Sha256.Running();
    for (long left = size; left > 0; left -= PIECE) {
      byte[] read = new byte[(int) Math.min(PIECE, left)];
      ByteStreams.readFully(in, read);
      Bytes piece = Bytes.of(read);
      hash.add(piece);
      sink.accept(piece);
    }
    return hash.finish();
  }
}
