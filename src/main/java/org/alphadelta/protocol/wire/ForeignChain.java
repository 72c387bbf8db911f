package org.alphadelta.protocol.wire;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;

/**
 * The other network or genesis that a peer's refusal names.
 *
 * @param description has none of the peer's own words
 * @param mayBeLater whether an upgrade can lead there from the chains that the dialer has asked for
 */
public record ForeignChain(String description, boolean mayBeLater) {
  /** Returns empty if the refusal has another reason. */
  public static Optional<ForeignChain> of(HandshakeMessage.Refusal refusal, Wanted wanted) {
    if (refusal.code() == RefusalCode.WRONG_NETWORK) {
      return Optional.of(
          Labeled.of(NetworkId.class, refusal.expected())
              .map(other -> new ForeignChain(other.label(), other.isLaterThan(wanted.network())))
              .orElse(new ForeignChain("another network", true)));
    }
    return refusal
        .held()
        .map(
            pair ->
                new ForeignChain(
                    lenientFormat(
                        "%s g%s with genesis %s",
                        pair.network(), pair.generation(), pair.alpha().brief()),
                    pair.chain(ChainKind.ALPHA).isLaterThan(wanted.chain())));
  }
}
