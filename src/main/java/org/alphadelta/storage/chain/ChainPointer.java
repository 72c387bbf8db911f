package org.alphadelta.storage.chain;

import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The file {@code chains/current}, which names the chain pair that this home runs. It is one line
 * of text and is replaced atomically. This class does not check that the pair's directory exists.
 */
public final class ChainPointer {
  private static final int LIMIT = 512;

  /**
   * The lock for writes, because the node's startup and an upgrade may change the file from
   * different threads.
   */
  private static final Object ONE_WRITER = new Object();

  private final AtomicFile file;

  public ChainPointer(Disk disk, HomeLayout home) {
    this.file = new AtomicFile(disk, home.currentPairFile());
  }

  /**
   * Returns the current chain pair, or empty before the first genesis is accepted.
   *
   * @throws StoreDamage if the file is malformed
   */
  public Optional<GenesisPairId> read() {
    return file.read(LIMIT).map(this::parse);
  }

  /** Like {@link #read}, but empty for a damaged file too. The next start repairs that. */
  public Optional<GenesisPairId> readIfIntact() {
    return StoreDamage.readOr(this::read, damage -> Optional.empty());
  }

  /**
   * Makes {@code pair} the current chain pair, durably. After a crash the file has either the old
   * or the new value.
   */
  public void pointAt(GenesisPairId pair) {
    synchronized (ONE_WRITER) {
      file.replace(Bytes.utf8(formatLine(pair)));
    }
  }

  /**
   * Writes {@code pair} to {@code chains/current}, unless the file already names a chain pair for
   * which {@code stays} returns true. The check and the write are atomic, so a caller can avoid
   * overwriting a newer pair that another thread has just set.
   */
  public void pointAtUnless(Predicate<GenesisPairId> stays, GenesisPairId pair) {
    synchronized (ONE_WRITER) {
      if (read().filter(stays).isEmpty()) {
        pointAt(pair);
      }
    }
  }

  private static String formatLine(GenesisPairId pair) {
    return pair.network().label()
        + " "
        + pair.generation()
        + " "
        + pair.alpha().hex()
        + " "
        + pair.delta().hex()
        + "\n";
  }

  private GenesisPairId parse(Bytes content) {
    String[] words = content.utf8().strip().split(" ", -1);
    if (words.length == 4 && words[1].matches("[0-9]{1,9}")) {
      Optional<NetworkId> network = NetworkId.ofLabel(words[0]);
      if (network.isPresent() && isHash(words[2]) && isHash(words[3])) {
        GenesisPairId pair =
            new GenesisPairId(
                network.get(), Digits.toInt(words[1]), Hash.ofHex(words[2]), Hash.ofHex(words[3]));
        if (Bytes.utf8(formatLine(pair)).equals(content)) {
          return pair;
        }
      }
    }
    throw new StoreDamage(
        file.path(),
        0,
        "found '" + content.utf8() + "', expected network, generation and two hashes");
  }

  private static boolean isHash(String text) {
    return text.matches("[0-9a-f]{64}");
  }
}
