package org.alphadelta.protocol.genesis;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The Alpha and Delta genesis blocks of one network and generation. {@link GenesisGenerator}
 * verifies that they belong together.
 */
@Encoded(maxBytes = GenesisPair.MAX_BYTES)
public record GenesisPair(@Field(1) Genesis alpha, @Field(2) Genesis delta) implements Canonical {
  public static final int MAX_BYTES = 2 * Genesis.MAX_BYTES + Codec.SMALL_BYTES;

  public static final Codec<GenesisPair> CODEC = Codec.of(GenesisPair.class);

  public GenesisPairId id() {
    return new GenesisPairId(
        alpha.header().network(), alpha.header().generation(), alpha.hash(), delta.hash());
  }

  public Genesis of(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }

  /** Returns the initial committee, which is the same for the Alpha and the Delta chain. */
  public Committee committee() {
    return alpha.parameters().committee();
  }

  /** Returns why this build cannot run these chains, if it lacks their version of the rules. */
  public Optional<Rejection> checkRulesVersionSupported() {
    return RulesVersion.checkSupported(alpha.parameters().chain().rulesVersion());
  }
}
