package org.alphadelta.node.health;

import java.util.Optional;
import org.alphadelta.core.chain.ChainId;

/**
 * A chain that cannot open yet, because this node lacks the accounts that it inherits.
 *
 * @param activationHeight the height of the source Alpha's activation block, if the node knows it
 * @param sourceHeight this node's height on the source chain of the same kind, if it runs that
 *     chain
 */
public record AwaitedAccounts(
    ChainId chain, Stage stage, Optional<Long> activationHeight, Optional<Long> sourceHeight) {
  /** What the node does to get the accounts. */
  public enum Stage {
    /** It follows the source chain up to the block after which the accounts are inherited. */
    SOURCE,
    /** It asks its peers for a snapshot of the new chains. */
    SNAPSHOT,
    /** It asks its peers for the accounts, and goes on following the source chain. */
    PEERS,
    /** It writes the accounts to the new chain's store. */
    COPY
  }

  String name() {
    return chain.kind() + " g" + chain.generation();
  }

  String sentence() {
    String height = activationHeight.map(at -> "height " + at).orElse("the activation height");
    String block =
        switch (chain.kind()) {
          case ALPHA -> "the old Alpha's activation block, at " + height;
          case DELTA -> "the old Delta's closing block, which is anchored at " + height;
        };
    String position =
        sourceHeight
            .map(at -> "has that chain up to height " + at)
            .orElse("does not run that chain");
    return name()
        + " waits for the accounts after "
        + block
        + "; this node "
        + switch (stage) {
          case SOURCE -> position;
          case SNAPSHOT -> "is looking for a later snapshot among its peers";
          case PEERS -> position + ", and is asking its peers for the accounts";
          case COPY -> "is copying them";
        };
  }
}
