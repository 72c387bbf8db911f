package org.alphadelta.chaos.scenario;

import java.util.Optional;

/**
 * The consensus positions at which a rule applies.
 *
 * @param chain the only chain whose messages the rule affects. If it is empty, the rule affects all
 *     chains, and {@code heights} are Alpha's.
 */
public record Window(Optional<ChainName> chain, Span heights, Span rounds) {
  public static final Window EVERYWHERE = new Window(Optional.empty(), Span.ALL, Span.ALL);

  /**
   * Returns the chain on which the heights of this window, and of the rule's trigger, are counted.
   */
  public ChainName heightChain() {
    return chain.orElse(ChainName.ALPHA);
  }
}
