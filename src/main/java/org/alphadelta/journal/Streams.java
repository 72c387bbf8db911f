package org.alphadelta.journal;

import org.alphadelta.core.chain.ChainKind;

/**
 * Names of the journal's streams, which are also the persistence ids of the actors that write them.
 */
public final class Streams {
  public static final String GOVERNOR = "governor";
  public static final String RATIFIER = "ratifier";
  public static final String GENESIS = "genesis";

  /**
   * The journal stream that records the journal's creation, each start and stop of the node, and
   * changes to where the validator key may sign.
   */
  public static final String NODE = "node";

  private Streams() {}

  /** Returns the stream for evidence of double signing on one chain. */
  public static String evidence(ChainKind kind) {
    return "evidence-" + kind.label();
  }
}
