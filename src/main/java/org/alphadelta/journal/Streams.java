package org.alphadelta.journal;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;

/**
 * Names of the journal's streams, which are also the persistence ids of the actors that write them.
 */
public final class Streams {
  public static final String GOVERNOR = "governor";
  public static final String RATIFIER = "ratifier";
  public static final String VALIDATORS = "validators";
  public static final String GENESIS = "genesis";

  /**
   * The journal stream that records the journal's creation, each start and stop of the node, and
   * changes to where the validator key may sign.
   */
  public static final String NODE = "node";

  /** The steps of an upgrade. The mainnet build does not write this stream. */
  public static final String SUCCESSION = "succession";

  /** Who has asked the node to do what, and the outcomes. See {@link #isAudit}. */
  public static final String AUDIT = "audit";

  /**
   * Readers put this before the streams of the journal that a handover to mainnet has archived, so
   * that {@code earlier.governor 7} and {@code governor 7} are different events. It is not stored.
   */
  private static final String EARLIER = "earlier.";

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,63}");

  private Streams() {}

  /** Returns the name under which readers show a stream from before the handover. */
  public static String earlier(String name) {
    return EARLIER + name;
  }

  public static boolean isEarlier(String name) {
    return name.startsWith(EARLIER);
  }

  /** Returns the name under which a stream was written. */
  public static String storedName(String name) {
    return isEarlier(name) ? name.substring(EARLIER.length()) : name;
  }

  /** Returns whether a stream is {@code wanted}, or its part from before the handover. */
  public static boolean is(String name, String wanted) {
    return name.equals(wanted) || storedName(name).equals(wanted);
  }

  /**
   * Returns whether a name from a node or an export may be shown, and may name a file in a dump.
   */
  public static boolean isWellFormed(String name) {
    return NAME.matcher(name).matches();
  }

  /**
   * Returns whether a stream is the audit. The audit grows with the number of admin requests, and
   * no state is built from it. A start therefore reads only its end, and a view of limited size
   * leaves it out unless the reader asks for it.
   */
  public static boolean isAudit(String name) {
    return is(name, AUDIT);
  }

  public static List<String> withoutAudit(List<String> names) {
    return names.stream().filter(name -> !isAudit(name)).toList();
  }

  public static List<String> withoutEarlier(List<String> names) {
    return names.stream().filter(name -> !isEarlier(name)).toList();
  }

  /** Returns whether any build of this version writes a stream of this name. */
  public static boolean isKnown(String name) {
    return List.of(GOVERNOR, RATIFIER, VALIDATORS, GENESIS, NODE, SUCCESSION, AUDIT).contains(name)
        || Stream.of(ChainKind.values()).map(Streams::evidence).anyMatch(name::equals);
  }

  /** Returns the stream for evidence of double signing on one chain. */
  public static String evidence(ChainKind kind) {
    return "evidence-" + kind.label();
  }

  public static boolean isEvidence(String name) {
    return storedName(name).startsWith("evidence-");
  }
}
