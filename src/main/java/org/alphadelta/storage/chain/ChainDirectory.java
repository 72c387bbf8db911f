package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/** The directory of a chain pair, including its genesis file. Creating it is idempotent. */
public final class ChainDirectory {
  private static final int LIMIT = Integer.MAX_VALUE - 64;

  private final Disk disk;
  private final HomeLayout home;
  private final GenesisPairId pair;

  public ChainDirectory(Disk disk, HomeLayout home, GenesisPairId pair) {
    this.disk = disk;
    this.home = home;
    this.pair = pair;
  }

  public boolean exists() {
    return disk.exists(home.genesis(pair));
  }

  /**
   * Returns whether the operator has dropped the pair's blocks and state. Nothing may open its
   * block stores then, because a crash may have left them partly deleted. The genesis is kept.
   */
  public boolean isDropped() {
    return disk.exists(home.droppedMarker(pair));
  }

  /** Makes {@link #isDropped} true, durably and for good. It deletes nothing. */
  public void markDropped() {
    new CheckedFile(disk, home.droppedMarker(pair), LIMIT).replace(pair.canonical());
  }

  /** Creates both chain directories and writes the genesis, durably. Existing files are kept. */
  public void createIfAbsent(GenesisPair genesis) {
    if (!genesis.id().equals(pair)) {
      throw new IllegalArgumentException(
          "found the genesis of " + genesis.id() + ", expected " + pair);
    }
    for (ChainKind kind : ChainKind.values()) {
      disk.mkdirs(home.chain(pair, kind));
    }
    Optional<GenesisPair> present = readGenesis();
    if (present.isEmpty()) {
      genesisFile().replace(genesis.canonical());
    } else if (!present.get().equals(genesis)) {
      throw new StoreDamage(
          genesisPath(), 0, "the file holds a different genesis with the same id " + pair);
    }
  }

  /**
   * Returns the stored genesis, verified against the chain pair's hashes.
   *
   * @throws StoreDamage if the file is damaged
   */
  public Optional<GenesisPair> readGenesis() {
    Optional<GenesisPair> stored = genesisFile().readOrThrow(GenesisPair.CODEC);
    if (stored.isPresent() && !stored.get().id().equals(pair)) {
      throw new StoreDamage(
          genesisPath(), 0, "found the genesis of " + stored.get().id() + ", expected " + pair);
    }
    return stored;
  }

  /**
   * Returns the genesis of every chain pair in this home, sorted by directory name.
   *
   * @throws StoreDamage if a genesis file is damaged
   */
  public static List<GenesisPair> readAllPairs(Disk disk, HomeLayout home) {
    List<GenesisPair> pairs = new ArrayList<>();
    if (!disk.exists(home.chains())) {
      return pairs;
    }
    for (String name : home.pairNames(disk)) {
      Path path = home.chains().resolve(name).resolve(home.genesisFileName());
      if (disk.exists(path)) {
        pairs.add(read(disk, path));
      }
    }
    return pairs;
  }

  /** Returns the pairs in this home whose blocks were dropped, except those with a damaged mark. */
  public static List<GenesisPairId> readDroppedPairs(Disk disk, HomeLayout home) {
    return home.pairNames(disk).stream()
        .map(name -> new CheckedFile(disk, home.droppedMarker(name), LIMIT))
        .flatMap(marker -> marker.readIfIntact(GenesisPairId.CODEC).stream())
        .toList();
  }

  private static GenesisPair read(Disk disk, Path path) {
    if (new CheckedFile(disk, path, LIMIT).read() instanceof CheckedFile.Content content
        && GenesisPair.CODEC.decode(content.bytes()) instanceof Decoded.Ok<GenesisPair> ok
        && path.getParent() != null
        && ok.value().id().directory().equals(String.valueOf(path.getParent().getFileName()))) {
      return ok.value();
    }
    throw new StoreDamage(path, 0, "the file is damaged or holds the genesis of another pair");
  }

  private Path genesisPath() {
    return home.genesis(pair);
  }

  private CheckedFile genesisFile() {
    return new CheckedFile(disk, genesisPath(), LIMIT);
  }
}
