package org.alphadelta.store.genesis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Reads a chain pair's genesis file one chunk at a time, for serving it to peers. Each chunk is
 * checked against its hash before it is sent, because a peer stops downloading from a node that
 * sends it a damaged chunk.
 */
public final class StoredGenesis {
  private record Content(long position, Manifest manifest) {}

  private final Disk disk;
  private final Path path;
  private final Map<ChainKind, Content> contents;

  private StoredGenesis(Disk disk, Path path, Map<ChainKind, Content> contents) {
    this.disk = disk;
    this.path = path;
    this.contents = contents;
  }

  /**
   * Opens the stored genesis file of a chain pair and computes the hashes of its chunks. {@code
   * ChainDirectory.ensure} must have written the file.
   *
   * @throws StoreDamage if the file is damaged
   */
  public static StoredGenesis open(Disk disk, HomeLayout home, GenesisPairId pair) {
    Path path = home.genesis(pair);
    Map<ChainKind, Content> contents = new EnumMap<>(ChainKind.class);
    try (DiskFile file = disk.open(path)) {
      long position = CheckedFile.HEADER;
      for (ChainKind kind : ChainKind.values()) {
        NestedField genesis = NestedField.at(file, position, kind == ChainKind.ALPHA ? 1 : 2);
        contents.put(kind, new Content(genesis.position(), manifest(file, genesis)));
        position = genesis.end();
      }
      // Checked last, so that the hashes above are known to be those of undamaged chunks.
      Optional<String> damage = new CheckedFile(disk, path, Integer.MAX_VALUE).damage(file);
      if (damage.isPresent()) {
        throw new StoreDamage(path, 0, damage.get());
      }
    }
    return new StoredGenesis(disk, path, contents);
  }

  private static Manifest manifest(DiskFile file, NestedField genesis) {
    List<Hash> chunks = new ArrayList<>();
    for (long at = 0; at < genesis.length(); at += Manifest.CHUNK_BYTES) {
      int length = (int) Math.min(Manifest.CHUNK_BYTES, genesis.length() - at);
      chunks.add(Manifest.chunkHash(file.read(genesis.position() + at, length)));
    }
    return new Manifest(genesis.length(), chunks);
  }

  public Manifest manifest(ChainKind kind) {
    return Objects.requireNonNull(contents.get(kind)).manifest();
  }

  /** Returns a verified chunk, or empty if the index is past the end or the chunk is damaged. */
  public Optional<Bytes> chunk(ChainKind kind, int index) {
    Manifest manifest = manifest(kind);
    if (index >= manifest.chunks().size()) {
      return Optional.empty();
    }
    long position =
        Objects.requireNonNull(contents.get(kind)).position() + (long) index * Manifest.CHUNK_BYTES;
    try (DiskFile file = disk.open(path)) {
      return Optional.of(file.read(position, manifest.length(index)))
          .filter(content -> Manifest.chunkHash(content).equals(manifest.chunks().get(index)));
    }
  }
}
