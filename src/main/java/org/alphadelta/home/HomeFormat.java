package org.alphadelta.home;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Recognizes a home that a newer version of adn has written. Such a home is not damaged, and an
 * older version must neither repair it nor guess what it means. Both checks only read.
 *
 * <p>A journal event names its own layout. All other files share one number, which is the text of
 * the file {@code format}, or 1 if there is no such file. A version that changes one of them must
 * durably raise that number first.
 */
public final class HomeFormat {
  /** The newest format that this build reads. */
  private static final int NEWEST = 1;

  private static final int LIMIT_BYTES = 4096;

  /** The mainnet build takes over journals with these events, and only archives them. */
  private static final String UPGRADE_EVENTS = Streams.SUCCESSION + ".";

  private HomeFormat() {}

  /**
   * Checks the home's format number.
   *
   * @throws OperatorError with exit code 11 if the number is too high for this build
   * @throws StoreDamage if the file does not hold a number
   */
  public static void requireKnown(HomeLayout home) {
    Optional<Bytes> file = new AtomicFile(new ReadOnlyDisk(), home.format()).read(LIMIT_BYTES);
    String text = file.map(bytes -> bytes.utf8().strip()).orElse("1");
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new StoreDamage(home.format(), 0, "the file does not hold a format number");
    }
    if (Digits.toLong(text) > NEWEST) {
      throw newer(home, "it has format " + text + ", and this version reads format " + NEWEST);
    }
  }

  /**
   * Checks that this build can replay the event types of an intact journal.
   *
   * @throws OperatorError with exit code 11 if it cannot
   */
  static void requireKnown(HomeLayout home, Collection<String> manifests, EventCodecs codecs) {
    Set<String> known = codecs.all().stream().map(EventCodec::manifest).collect(Collectors.toSet());
    boolean upgrades = known.stream().anyMatch(name -> name.startsWith(UPGRADE_EVENTS));
    for (String manifest : manifests) {
      if (!known.contains(manifest) && (upgrades || !manifest.startsWith(UPGRADE_EVENTS))) {
        throw newer(home, "its journal has the event type " + manifest);
      }
    }
  }

  private static OperatorError newer(HomeLayout home, String how) {
    return new OperatorError(
        ExitCode.WRONG_BUILD,
        home.home()
            + " was written by a newer version of adn: "
            + how
            + ". Nothing was changed. Install that version again; see docs/runbooks/new-binary.md.");
  }
}
