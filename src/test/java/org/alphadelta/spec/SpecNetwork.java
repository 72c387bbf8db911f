package org.alphadelta.spec;

import static org.alphadelta.protocol.governance.Actors.v;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;

/** The real keys, genesis and proposals behind the constants of the specification. */
final class SpecNetwork {
  static final int BYZANTINE = 4;
  static final int ROTATED = 5;
  static final int PAYER = 8;
  static final int PAYEE = 9;
  static final int ACTIVATION_AGE = 7;

  /** Voting 1, notice 6, freeze 2, and neither a pause nor fees. */
  private static final ChainParameters PARAMETERS =
      new ChainParameters(400, 1, 6, 2, 100, 0, 0, 0, 0, 0);

  private static final long DELTA_MIN_ALPHA_BLOCKS = 1;
  private static final Committee FOUNDERS = Actors.committee(4, 0);
  private static final Map<Committee, GenesisPair> TARGETS = new ConcurrentHashMap<>();

  static final GenesisPair SOURCE =
      GenesisGenerator.generatePair(
          parameters(0, ChainKind.ALPHA, FOUNDERS),
          parameters(0, ChainKind.DELTA, FOUNDERS),
          Optional.empty());

  static final ValidatorChange ROTATION =
      new ValidatorChange.Rotate(
          v(1),
          Application.sign(
              SOURCE.id().chain(ChainKind.ALPHA), Actors.pair(ROTATED), Optional.of(v(1))));

  private SpecNetwork() {}

  /** Returns the source chains, on which the next Alpha block may hold proposals. */
  static TestChains chains() {
    TestChains chains =
        new TestChains(
            List.of(
                GenesisGenerator.origin(SOURCE.alpha()), GenesisGenerator.origin(SOURCE.delta())));
    chains.alphaTo(DELTA_MIN_ALPHA_BLOCKS);
    return chains;
  }

  /** Returns target chains that inherit their accounts. */
  static GenesisPair target(Committee committee) {
    return TARGETS.computeIfAbsent(
        committee,
        members ->
            GenesisGenerator.generatePair(
                parameters(1, ChainKind.ALPHA, members).withInheritedAccounts(),
                parameters(1, ChainKind.DELTA, members).withInheritedAccounts(),
                Optional.of(SOURCE.alpha().hash())));
  }

  static ProposalTerms terms(Committee successor, long activation, boolean needsReadiness) {
    Genesis alpha = target(successor).alpha();
    Genesis delta = target(successor).delta();
    return new ProposalTerms(
        NetworkId.TESTNET,
        NetworkId.TESTNET,
        1,
        activation,
        alpha.hash(),
        alpha.parameters().cid(),
        delta.hash(),
        delta.parameters().cid(),
        DELTA_MIN_ALPHA_BLOCKS,
        1,
        0,
        needsReadiness,
        alpha.header(),
        delta.header(),
        successor,
        Optional.empty());
  }

  /** Returns the numbers of the validator keys that pass a test. */
  static Set<Integer> keys(Predicate<PublicKey> test) {
    return numbers(ROTATED, key -> test.test(v(key)));
  }

  /** Returns the numbers from 1 to {@code last} that pass a test. */
  static Set<Integer> numbers(int last, IntPredicate test) {
    return IntStream.rangeClosed(1, last).filter(test).boxed().collect(Collectors.toSet());
  }

  private static GenesisParameters parameters(int generation, ChainKind kind, Committee members) {
    return GenesisParameters.of(
        NetworkId.TESTNET,
        generation,
        kind,
        PARAMETERS,
        DELTA_MIN_ALPHA_BLOCKS,
        members,
        List.of(new GenesisAccount(v(PAYER), 2)));
  }
}
