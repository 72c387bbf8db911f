package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.journal.ChainSwapEvent.Blocked;

/**
 * The reason why an upgrade is blocked until the operator acts.
 *
 * @param subject the affected field, file or operation, such as {@code alpha state_root}
 */
@Encoded(maxBytes = Blocked.MAX_BYTES)
public record Obstacle(
    @Field(1) Kind kind,
    @Field(2) String subject,
    @Field(3) String found,
    @Field(4) String expected)
    implements Canonical, Rejection {
  /**
   * The maximum length in characters of {@code subject}, {@code found} and {@code expected}. {@link
   * #of} truncates longer texts.
   */
  private static final int MAX_CHARACTERS = 500;

  /**
   * The reasons for which an upgrade can be blocked. Their numbers are stored in the journal and
   * must not change.
   */
  public enum Kind implements Numbered {
    PARAMETERS_MISSING(1, "parameters-missing"),
    PARAMETERS_DAMAGED(2, "parameters-damaged"),
    PARAMETERS_MALFORMED(3, "parameters-malformed"),
    GENESIS_DIFFERS(4, "genesis-differs"),
    GENESIS_IMPOSSIBLE(5, "genesis-impossible"),
    OTHER_ATTESTED(6, "other-genesis-attested"),
    DISK_FAILED(7, "disk-failed"),
    OTHER_BUILD(8, "other-build"),
    CLOCK_WRONG(9, "clock-wrong"),
    SIGNER_AWAITED(10, "signer-awaited"),
    RECOVERY_NEEDED(11, "recovery-needed");

    public static final FieldType<Kind> TYPE = Numbered.type("obstacle", Kind.class);

    private final int number;
    private final String label;

    Kind(int number, String label) {
      this.number = number;
      this.label = label;
    }

    @Override
    public int number() {
      return number;
    }

    public String label() {
      return label;
    }
  }

  public Obstacle {
    for (String text : List.of(subject, found, expected)) {
      checkArgument(
          text.length() <= MAX_CHARACTERS,
          "an obstacle's text can have at most %s characters, found %s",
          MAX_CHARACTERS,
          text.length());
    }
  }

  public static Obstacle of(Kind kind, String subject, String found, String expected) {
    return new Obstacle(kind, truncate(subject), truncate(found), truncate(expected));
  }

  @Override
  public String code() {
    return kind.label();
  }

  @Override
  public String sentence() {
    return kind.label() + " at " + subject + ": " + Rejection.describe(found, expected);
  }

  private static String truncate(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS);
  }
}
