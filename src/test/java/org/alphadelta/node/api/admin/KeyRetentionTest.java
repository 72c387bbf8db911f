package org.alphadelta.node.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.json.ValidatorApi.KeyNeedJson;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A founder has rotated its key on Alpha. These are the reasons to keep the old key. */
class KeyRetentionTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final int OLD = 4;
  private static final int NEW = 5;

  /** A key that the validator created before {@link #NEW}, and never used. */
  private static final int SPARE = 6;

  private final TestChains chains = Pairs.chains(PAIR);
  private Optional<ServedGenesis> genesis = attestedUpTo(OLD);

  @BeforeEach
  void rotate() {
    Application next =
        Application.sign(chains.alpha.chain(), Actors.pair(NEW), Optional.of(Actors.v(OLD)));
    Pairs.include(
        chains, OLD, new Payload.ProposeChange(new ValidatorChange.Rotate(Actors.v(OLD), next)));
    while (chains.alpha.nextEpoch() == 0) {
      chains.alphaBlock();
    }
  }

  @Test
  void keepsTheKeyUntilDeltaHasMadeTheChange() {
    assertThat(reasons(OLD)).containsExactly("delta");
    deltaFollows();
    assertThat(reasons(OLD)).isEmpty();
  }

  /** The chain refuses a proposal that names a key which has left it. */
  @Test
  void keepsAKeyThatAnOpenProposalNames() {
    deltaFollows();
    propose(1, NEW);
    assertThat(reasons(SPARE)).isEmpty();
    propose(2, SPARE);
    assertThat(reasons(SPARE)).containsExactly("proposal");
  }

  @Test
  void keepsTheKeyUnlessItsOwnAttestationIsStored() {
    deltaFollows();
    genesis = attestedUpTo(OLD - 1);
    assertThat(reasons(OLD)).containsExactly("attestation");
    genesis = Optional.empty();
    assertThat(reasons(OLD)).containsExactly("attestation");
  }

  private static Optional<ServedGenesis> attestedUpTo(int founder) {
    return Optional.of(new ServedGenesis(PAIR, Pairs.attestations(PAIR, 1, founder), List.of()));
  }

  private void deltaFollows() {
    while (chains.delta.nextEpoch() == 0) {
      chains.deltaBlock();
    }
  }

  private void propose(int proposer, int fourth) {
    Committee next = Actors.committee(List.of(1, 2, 3, fourth), List.of());
    GenesisPair target = Pairs.pair(1, next, 1, Optional.of(PAIR.alpha().hash()));
    Pairs.propose(chains, proposer, Pairs.terms(PAIR, target, chains.alpha.height() + 40));
  }

  /** Leaves out the key's credits, which no test here moves. */
  private List<String> reasons(int key) {
    LedgerView alpha = new ChainLedger.View(PAIR.alpha(), chains.alpha, new SimStore(), List.of());
    LedgerView delta = new ChainLedger.View(PAIR.delta(), chains.delta, new SimStore(), List.of());
    List<PublicKey> own = List.of(Actors.v(key), Actors.v(NEW));
    KeyRetention retention =
        new KeyRetention(own, alpha, Optional.of(delta), List.of(alpha), genesis, false);
    return retention.toJson().keys().getFirst().neededFor().stream()
        .map(KeyNeedJson::code)
        .filter(code -> !code.equals("credits"))
        .toList();
  }
}
