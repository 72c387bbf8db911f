package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The file {@code signing/origin}, with the lines of a {@link SigningHistory}. A new key gets one,
 * and releases up to 0.5.0 kept a home's history there. The signer takes it into its first state,
 * and deletes it. Changes are durable on return, and a damaged file throws {@link StoreDamage}.
 */
public record SigningOrigin(Disk disk, HomeLayout home, ValidatorId validator) {
  private static final int MAX_BYTES = 1 << 20;

  /** Records that the validator has never signed anything, anywhere. */
  public void declareNeverSigned() {
    write(SigningHistory.neverSigned(validator));
  }

  /** Returns one line for the operator of a directory that may not sign. */
  public static String recoveryAdvice(HomeLayout home) {
    return home.root()
        + " does not know what its validator has signed. Run 'adn signer recover' first; see docs/runbooks/lost-disk.md.";
  }

  /** Returns one line for the operator of a directory that may not sign on a pair. */
  public static String recoveryAdvice(HomeLayout home, GenesisPairId pair) {
    return lenientFormat(
        "This validator may have signed on %s, and %s does not know how far. Stop the node, and run 'adn signer recover' with a node of those chains; see docs/runbooks/lost-disk.md.",
        pair, home.root());
  }

  public SigningHistory readHistory() {
    return new SigningHistory(validator, read(disk, home));
  }

  static List<String> read(Disk disk, HomeLayout home) {
    return new CheckedFile(disk, home.signingOriginFile(), MAX_BYTES)
        .readOrThrow()
        .orElse(Bytes.EMPTY)
        .utf8()
        .lines()
        .toList();
  }

  public void write(SigningHistory history) {
    new CheckedFile(disk, home.signingOriginFile(), MAX_BYTES)
        .replace(Bytes.utf8(String.join("\n", history.lines()) + "\n"));
  }
}
