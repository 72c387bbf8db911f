package org.alphadelta.core;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;

/**
 * Text that anybody may read, on the public port or in the journal. It is made of constants in the
 * source code and of harmless values, so the compiler refuses an exception's message, which may
 * name an address or a path of this machine.
 *
 * <p>The text says which kind of failure has happened. It can carry a second wording with the
 * details, for the log and the admin port. {@link #toString} never gives that wording.
 */
public final class PublicText {
  private final String text;
  private final String detailed;

  private PublicText(String text, String detailed) {
    this.text = text;
    this.detailed = detailed;
  }

  /** Returns the template with a part in place of each {@code %s}. The parts keep their details. */
  public static PublicText of(@CompileTimeConstant String template, PublicText... parts) {
    return new PublicText(
        String.format(Locale.ROOT, template, (Object[]) parts),
        String.format(
            Locale.ROOT, template, Arrays.stream(parts).map(PublicText::detailed).toArray()));
  }

  public static PublicText number(long value) {
    return vouchFor(Long.toString(value));
  }

  public static PublicText hash(Hash value) {
    return vouchFor(value.toString());
  }

  /**
   * Declares that a string is public, such as the name of a machine or an actor. {@code
   * ArchitectureTest} lists the classes that may call this, and none of them reads an exception's
   * message.
   */
  public static PublicText vouchFor(String text) {
    return new PublicText(text, text);
  }

  /**
   * Returns the same public text, with a complete wording for the operator that may say anything.
   */
  public PublicText withDetails(String wording) {
    return new PublicText(text, wording);
  }

  /** Returns the same public text, with an exception's message as the operator's wording. */
  public PublicText withDetails(Throwable failure) {
    return withDetails(String.valueOf(failure.getMessage()));
  }

  /** Returns the operator's wording. Only the log, the admin port and commands may show it. */
  public String detailed() {
    return detailed;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PublicText that
        && text.equals(that.text)
        && detailed.equals(that.detailed);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, detailed);
  }

  /** Returns the public wording. */
  @Override
  public String toString() {
    return text;
  }
}
