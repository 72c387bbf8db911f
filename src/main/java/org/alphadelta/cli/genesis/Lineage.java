package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.operator.proposal.SourcePair;
import org.alphadelta.protocol.governance.Progression;

/**
 * The place of a new genesis.
 *
 * @param source the chains that it replaces, if they are known
 */
public record Lineage(
    NetworkId network, int generation, Optional<Hash> predecessor, Optional<SourcePair> source) {

  /**
   * Returns the place after {@code source}, by default its next generation. Fails with exit code 2
   * if no upgrade leads there.
   */
  public static Lineage after(
      SourcePair source, Optional<NetworkId> network, Optional<Integer> generation) {
    GenesisPairId id = source.pair().id();
    NetworkId target = network.orElse(id.network());
    int number = generation.orElse(target == id.network() ? id.generation() + 1 : 0);
    if (!Progression.allowsUpgrade(id.network(), id.generation(), target, number)) {
      throw OperatorError.usage(
          lenientFormat(
              "%s g%s cannot be upgraded to %s g%s. Possible targets: %s.",
              id.network(),
              id.generation(),
              target,
              number,
              Progression.describeAllowedTargets(id.network(), id.generation())));
    }
    return new Lineage(target, number, Optional.of(id.alpha()), Optional.of(source));
  }
}
