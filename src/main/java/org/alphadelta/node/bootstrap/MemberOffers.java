package org.alphadelta.node.bootstrap;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * The hash that each member of a committee has last offered on a connection on which it has proven
 * its key. An offer outlasts its connection, because a joining node keeps only a few open.
 */
final class MemberOffers {
  private static final int MAX_NAMED = 5;

  private final Committee committee;
  private final NetworkId network;
  private final NodeEnvironment environment;
  private final Map<PublicKey, Hash> offers = new HashMap<>();

  MemberOffers(NodeEnvironment environment, GenesisPair pair) {
    this.environment = environment;
    this.committee = pair.committee();
    this.network = pair.id().network();
  }

  void add(PeerConnection from, Hash offered) {
    from.keyIn(committee).ifPresent(member -> offers.put(member, offered));
  }

  /** Returns whether more than a third of the committee, and so an honest member, offers a hash. */
  boolean isOfferedByHonestMember(Hash offered) {
    return Quorum.exceedsOneThird(countOffers(offered), committee.size());
  }

  private int countOffers(Hash offered) {
    return Collections.frequency(offers.values(), offered);
  }

  /** Says how many equal offers are needed, and which other members have made none. */
  String describeMissing() {
    Optional<PublicKey> self = environment.validatorIn(committee).map(Signer::publicKey);
    List<String> silent =
        committee.keys().stream()
            .filter(key -> !offers.containsKey(key) && !self.equals(Optional.of(key)))
            .map(key -> new Address(network, key).toString())
            .toList();
    int named = Math.min(MAX_NAMED, silent.size());
    return lenientFormat(
        "%s of the %s new validators (%s so far%s%s%s)",
        committee.size() / 3 + 1,
        committee.size(),
        offers.values().stream().mapToInt(this::countOffers).max().orElse(0),
        silent.isEmpty() ? "" : "; no offer from ",
        String.join(", ", silent.subList(0, named)),
        silent.size() > named ? " and " + (silent.size() - named) + " more" : "");
  }
}
