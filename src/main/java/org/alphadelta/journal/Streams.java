package org.alphadelta.journal;

import java.util.List;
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

  private Streams() {}

  /** Returns whether any build of this version writes a stream of this name. */
  public static boolean isKnown(String name) {
    return List.of(GOVERNOR, RATIFIER, VALIDATORS, GENESIS, NODE, SUCCESSION).contains(name)
        || Stream.of(ChainKind.values()).map(Streams::evidence).anyMatch(name::equals);
  }

  /** Returns the stream for evidence of double signing on one chain. */
  public static String evidence(ChainKind kind) {
    return "evidence-" + kind.label();
  }
}
