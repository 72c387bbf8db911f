package org.alphadelta.store.genesis;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Stores the chunks of a partly downloaded genesis, so that the download resumes after a restart.
 * Each chunk is a file named by its hash and is verified when read. Files are not synced, because a
 * lost chunk is simply fetched again.
 */
public final class ChunkFiles {
  private final Disk disk;
  private final Path directory;

  public ChunkFiles(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.directory = home.genesisChunks();
  }

  /**
   * Deletes every stored chunk whose hash is not in {@code chunks}. The caller passes the chunk
   * hashes of the genesis that it is downloading.
   */
  public void keepOnly(Collection<Hash> chunks) {
    Set<String> names = chunks.stream().map(Hash::hex).collect(Collectors.toSet());
    for (String name : disk.list(directory)) {
      if (!names.contains(name)) {
        disk.delete(directory.resolve(name));
      }
    }
  }

  /** Returns the chunk with this hash, or empty if it is missing or damaged. */
  public Optional<Bytes> read(Hash chunk) {
    Path file = path(chunk);
    if (!disk.exists(file)) {
      return Optional.empty();
    }
    try (DiskFile open = disk.open(file)) {
      return Optional.of(open.read(0, Manifest.CHUNK_BYTES))
          .filter(content -> Manifest.chunkHash(content).equals(chunk));
    }
  }

  public void write(Hash chunk, Bytes content) {
    disk.mkdirs(directory);
    disk.delete(path(chunk));
    try (DiskFile file = disk.create(path(chunk))) {
      file.write(0, content);
    }
  }

  private Path path(Hash chunk) {
    return directory.resolve(chunk.hex());
  }
}
