package org.alphadelta.journal;

import org.alphadelta.core.chain.GenesisPairId;

/**
 * A journal event that records that an upgrade has started new Alpha and Delta chains. From then on
 * the node runs those chains, {@link #target}, instead of the ones that it originally joined.
 */
public interface PairStarted {
  GenesisPairId target();
}
