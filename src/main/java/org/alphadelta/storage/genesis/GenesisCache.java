package org.alphadelta.storage.genesis;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Quarantine;

/**
 * The file {@code genesis.cache}, which holds the last accepted genesis pair. It is verified on
 * every read. A damaged file is moved to quarantine, so that the genesis is fetched again.
 */
public final class GenesisCache {

  private final Disk disk;
  private final HomeLayout home;
  private final Quarantine quarantine;
  private final Function<CachedGenesis, Optional<Rejection>> check;

  /** The result of {@link #readOrQuarantine}. */
  public sealed interface Reading {}

  public record Absent() implements Reading {}

  public record Valid(CachedGenesis genesis) implements Reading {}

  /** The damaged file was moved to {@code quarantined}. */
  public record Damaged(String reason, Path quarantined) implements Reading {}

  /**
   * Opens the cache of a home.
   *
   * @param check verifies the hashes, cross-references and attestations of a cached genesis
   */
  public GenesisCache(
      Disk disk, HomeLayout home, Function<CachedGenesis, Optional<Rejection>> check) {
    this.disk = disk;
    this.home = home;
    this.quarantine = new Quarantine(disk, home);
    this.check = check;
  }

  public Reading readOrQuarantine() {
    return switch (file().read()) {
      case CheckedFile.Absent absent -> new Absent();
      case CheckedFile.Damaged damaged -> moveToQuarantine(damaged.reason());
      case CheckedFile.Content content -> verifyOrQuarantine(content.bytes());
    };
  }

  public void write(CachedGenesis genesis) {
    file().replace(genesis.canonical());
  }

  /** Returns the cached genesis if the file is intact. It neither verifies nor changes anything. */
  public Optional<CachedGenesis> readUnverified() {
    return file().readIfIntact(CachedGenesis.CODEC);
  }

  private CheckedFile file() {
    return new CheckedFile(disk, home.genesisCache(), CachedGenesis.MAX_BYTES);
  }

  private Reading verifyOrQuarantine(Bytes content) {
    return switch (CachedGenesis.CODEC.decode(content)) {
      case Decoded.Malformed<CachedGenesis>(var why) -> moveToQuarantine(why.sentence());
      case Decoded.Ok<CachedGenesis>(CachedGenesis genesis) ->
          check
              .apply(genesis)
              .map(why -> moveToQuarantine(why.sentence()))
              .orElseGet(() -> new Valid(genesis));
    };
  }

  private Reading moveToQuarantine(String reason) {
    return new Damaged(reason, quarantine.moveIn(file().path()));
  }
}
