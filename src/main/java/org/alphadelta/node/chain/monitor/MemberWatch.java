package org.alphadelta.node.chain.monitor;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.node.p2p.mesh.Members;
import org.alphadelta.protocol.ledger.ChainHead;

/** Notices when the {@link Members} of a chain pair change, at a constant cost for each block. */
public final class MemberWatch {
  /** Everything from which the members follow. */
  private record Basis(
      CommitteeHistory alpha,
      Optional<CommitteeHistory> delta,
      Optional<PublicKey> incoming,
      boolean goneOn) {}

  private final Map<ChainKind, ChainHead> heads = new EnumMap<>(ChainKind.class);
  private Optional<Basis> basis = Optional.empty();

  /** Takes a chain's newest head, and returns the members if they may have changed. */
  public Optional<Members> detectMemberChange(ChainHead head) {
    heads.put(head.kind(), head);
    ChainHead alpha = heads.get(ChainKind.ALPHA);
    if (alpha == null) {
      return Optional.empty();
    }
    Optional<ChainHead> delta = Optional.ofNullable(heads.get(ChainKind.DELTA));
    Optional<Basis> before = basis;
    basis =
        Optional.of(
            new Basis(
                alpha.committees(),
                delta.map(ChainHead::committees),
                Members.findIncomingKey(alpha),
                Members.areBothPastSplit(alpha, delta)));
    return basis.equals(before) ? Optional.empty() : Optional.of(Members.of(alpha, delta));
  }
}
