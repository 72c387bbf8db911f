package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a chain pair repeats its state for receivers that missed it. */
class PairReportsTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final TestChains chains = Pairs.chains(PAIR);
  private final List<GovernanceSnapshot> governance = new ArrayList<>();
  private TestProbe<UpgradeProtocol.Command> upgrade;
  private PairReports reports;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    upgrade = actors.probe();
    reports =
        new PairReports(
            PAIR.id(),
            new ValidatorWiring(
                Map.of(),
                (snapshot, submissions) -> governance.add(snapshot),
                Optional.of(upgrade.getRef())),
            actors.<Submission>probe().getRef());
  }

  private ChainLedger.View view(ChainKind kind) {
    ChainHead head = kind == ChainKind.ALPHA ? chains.alpha : chains.delta;
    return new ChainLedger.View(PAIR.of(kind), head, new SimStore(), List.of());
  }

  @Test
  void repeatsTheStateOfAnIdleChainToGovernance() {
    reports.reportGovernanceState(view(ChainKind.ALPHA));
    for (int look = 1; look < PairReports.REPEAT_POLLS; look++) {
      reports.repeatGovernanceIfDue(view(ChainKind.ALPHA));
    }
    assertThat(governance).hasSize(1);
    reports.repeatGovernanceIfDue(view(ChainKind.ALPHA));
    assertThat(governance).hasSize(2);
    assertThat(governance.get(1)).isEqualTo(governance.get(0));
  }

  @Test
  void reportsAClosedDeltaAsLongAsThePairIsOpen() {
    ChainLedger.View delta = view(ChainKind.DELTA);
    UpgradeProtocol.Command advanced =
        new UpgradeProtocol.ChainAdvanced(
            PAIR.id(), ChainKind.DELTA, delta.height(), delta.headHash());
    reports.reportHeadToUpgradeActor(ChainKind.DELTA, delta, false);
    upgrade.expectMessage(advanced);
    for (int again = 0; again < 2; again++) {
      reports.reportHeadToUpgradeActor(ChainKind.ALPHA, view(ChainKind.ALPHA), true);
      upgrade.expectMessageClass(UpgradeProtocol.ChainAdvanced.class);
      reports.reportHeadToUpgradeActor(ChainKind.DELTA, delta, true);
      upgrade.expectMessage(advanced);
      upgrade.expectMessage(
          new UpgradeProtocol.DeltaClosed(PAIR.id(), delta.height(), delta.headHash()));
    }
  }
}
