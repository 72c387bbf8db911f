package org.alphadelta.storage.signing;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * What a recovery has found out about the signatures that a validator has forgotten
 * (docs/design.md#recovery).
 *
 * @param watermarks the chains that the recovery covers; at least one. {@link
 *     Position#SIGNING_DISABLED} disables signing on a chain.
 * @param sinceMillis the validator cannot have signed on the chains of an upgrade whose activation
 *     block has this time or a later one, in milliseconds since the Unix epoch
 */
public record Recovery(Map<ChainId, Position> watermarks, long sinceMillis) {
  /**
   * The {@link #sinceMillis} of a recovery that could trust no timestamp. It disables signing on
   * all later chains.
   */
  public static final long UNDATED = Long.MAX_VALUE;

  public Recovery {
    watermarks = Collections.unmodifiableMap(new LinkedHashMap<>(watermarks));
  }

  /** For a recovery during which the newest Alpha has made a block, and had not split yet. */
  public static Recovery beforeAnyUpgrade(Map<ChainId, Position> watermarks) {
    return new Recovery(watermarks, 0);
  }

  /** Returns whether all later generations are known to be unsigned. */
  public boolean precedesAnyUpgrade() {
    return sinceMillis == 0;
  }

  /** Returns whether the validator will never sign on a chain again. */
  public boolean disablesSigningOn(ChainId chain) {
    return !chain.isLaterThan(newestChain())
        && watermarks
            .getOrDefault(chain, Position.SIGNING_DISABLED)
            .equals(Position.SIGNING_DISABLED);
  }

  /** Returns a chain of the newest generation that the recovery covers. */
  public ChainId newestChain() {
    return Collections.max(watermarks.keySet(), ChainId.BY_SUCCESSION);
  }
}
