package org.alphadelta.node.p2p.mesh;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * The validator keys that count as committee members on the connections of one chain pair.
 *
 * @param committee Alpha's committee. After an upgrade it is the committee that approved it.
 * @param keys that committee (only those who stayed, once both chains {@link #areBothPastSplit}),
 *     then Delta's, then the incoming key of a scheduled change, then the keys that have left Alpha
 *     and that Delta has yet to reach
 * @param retired the keys that validator changes have taken off both chains
 * @param aliases for each earlier or scheduled key of a validator, its key in {@code committee}
 */
public record Members(
    Committee committee,
    List<PublicKey> keys,
    Set<PublicKey> retired,
    Map<PublicKey, PublicKey> aliases) {
  public Members {
    keys = List.copyOf(keys);
    retired = Set.copyOf(retired);
    aliases = Map.copyOf(aliases);
  }

  /** Returns the members of chains that both have this committee and no known change. */
  public static Members of(Committee committee) {
    return new Members(committee, committee.keys(), Set.of(), Map.of());
  }

  /** Returns the members after these blocks. {@code delta} is empty until that chain is open. */
  public static Members of(ChainHead alpha, Optional<ChainHead> delta) {
    Function<ChainHead, Committee> committee =
        areBothPastSplit(alpha, delta) ? ChainHead::committee : ChainHead::committeeBeforeSplit;
    Set<PublicKey> keys = new LinkedHashSet<>(committee.apply(alpha).keys());
    delta.ifPresent(head -> keys.addAll(committee.apply(head).keys()));
    findIncomingKey(alpha).ifPresent(keys::add);
    Set<PublicKey> retired = new HashSet<>();
    for (PublicKey key : alpha.departedKeys()) {
      if (!keys.contains(key) && delta.isPresent()) {
        (delta.get().hasDeparted(key) ? retired : keys).add(key);
      }
    }
    return new Members(
        alpha.committeeBeforeSplit(), List.copyOf(keys), retired, aliases(alpha, keys));
  }

  /**
   * Returns whether the validators that stayed in an upgrade have continued both chains. The keys
   * that left are then no members any more.
   */
  public static boolean areBothPastSplit(ChainHead alpha, Optional<ChainHead> delta) {
    return isPastSplit(alpha) && delta.filter(Members::isPastSplit).isPresent();
  }

  private static boolean isPastSplit(ChainHead head) {
    return head.height() > head.split().orElse(Long.MAX_VALUE);
  }

  private static Map<PublicKey, PublicKey> aliases(ChainHead alpha, Set<PublicKey> keys) {
    Map<PublicKey, PublicKey> aliases = new HashMap<>();
    for (PublicKey key : keys) {
      alpha.committees().lastHeightOf(key).stream()
          .mapToObj(height -> alpha.committees().at(height).id(key))
          .flatMap(id -> alpha.committeeBeforeSplit().key(id).stream())
          .filter(current -> !current.equals(key))
          .forEach(current -> aliases.put(key, current));
    }
    findScheduledApplication(alpha)
        .ifPresent(next -> next.rotates().ifPresent(current -> aliases.put(next.key(), current)));
    return aliases;
  }

  /** Returns the key with which Alpha's scheduled change extends the committee, if any. */
  public static Optional<PublicKey> findIncomingKey(ChainHead alpha) {
    return findScheduledApplication(alpha).map(Application::key);
  }

  private static Optional<Application> findScheduledApplication(ChainHead alpha) {
    return alpha
        .state()
        .governance()
        .changes()
        .scheduled()
        .flatMap(scheduled -> scheduled.change().incomingApplication());
  }
}
