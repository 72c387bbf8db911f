package org.alphadelta.backup;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.NetworkId;

/**
 * The entry {@code manifest.json} of a backup, which describes it and lists its other entries.
 *
 * @param format the format of the home, which also covers the archive's layout
 */
public record BackupManifest(int format, Origin origin, List<Chain> chains, List<Entry> files) {
  static final String NAME = "manifest.json";
  private static final long MAX_FILE_BYTES = 1L << 40;

  public BackupManifest {
    checkArgument(format > 0, "impossible format: %s", format);
    chains = List.copyOf(chains);
    files = List.copyOf(files);
  }

  /**
   * Where and when a backup was made.
   *
   * @param created the time in ISO 8601, such as {@code 2026-12-26T18:40:00Z}
   * @param network the network in the home's configuration
   * @param validator the validator's public key; empty for an observer
   * @param clustered whether the home is one machine of a clustered validator
   * @param remoteSigner whether a remote signer owns the signing state
   * @param moveTo the ticket of the home to which the validator moves; empty in an ordinary backup
   */
  public record Origin(
      String created,
      NetworkId network,
      Optional<ValidatorId> validator,
      boolean clustered,
      boolean remoteSigner,
      Optional<String> moveTo) {
    public Origin {
      created = Instant.parse(created).toString();
    }

    /** Returns whether the home's own files decide what a validator key may sign. */
    boolean signsAlone() {
      return validator.isPresent() && !clustered && !remoteSigner;
    }
  }

  /** One chain in the backup, with the height of its newest block. */
  public record Chain(String name, Hash genesis, long height) {}

  /**
   * One file in the backup.
   *
   * @param path the path relative to the home, with slashes
   * @param size the length in bytes
   */
  public record Entry(String path, long size, Hash sha256) {
    public Entry {
      checkArgument(size >= 0 && size <= MAX_FILE_BYTES, "impossible size of a file: %s", size);
    }
  }

  /** Returns the total length of the files in bytes, uncompressed. */
  public long bytes() {
    return files.stream().mapToLong(Entry::size).sum();
  }
}
