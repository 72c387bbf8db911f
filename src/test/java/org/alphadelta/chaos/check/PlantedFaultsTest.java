package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants one fault in a sound history of real processes, which has messages or has none. */
class PlantedFaultsTest {
  private final HandMadeRun run = new HandMadeRun(Mode.REAL);

  /** Decides a block in which v1 sends v2 ten credits. */
  private CertifiedBlock begin(boolean relays) {
    run.withRelays(relays);
    Block block =
        run.next(ALPHA, run.transaction("v1", 0, TestChains.payOnce(key("v2"), 10, "invoice")));
    if (relays) {
      run.proposes("v2", ALPHA, 0, block);
      run.votes(ALPHA, HandMadeRun.prevote(1, 0), block.hash(), "v1", "v2", "v3");
    }
    CertifiedBlock decided = run.decide(ALPHA, block);
    run.add(new Event.BalanceServed("v1", ALPHA, 0, key("v2"), 1_000));
    run.add(new Event.BalanceServed("v1", ALPHA, 1, key("v2"), 1_010));
    assertThat(run.result().verdict()).isEqualTo(Verdict.VALID);
    assertThat(run.verdict("honest-conduct"))
        .isEqualTo(relays ? Verdict.VALID : Verdict.NOT_CHECKED);
    return decided;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsAWrongBalance(boolean relays) {
    CertifiedBlock block = begin(relays);
    run.add(new Event.BalanceServed("v1", ALPHA, block.block().height(), key("v2"), 1_011));
    assertThat(run.violated()).containsExactly("credits-conserved");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsAShortCertificate(boolean relays) {
    CertifiedBlock copy = run.certify(ALPHA, begin(relays).block(), 0, "v1", "v2");
    run.store(ALPHA, copy, "v2");
    assertThat(run.violated()).containsExactly("valid-blocks");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsADoubleSignature(boolean relays) {
    CertifiedBlock block = begin(relays);
    SignedVote second =
        run.vote("v3", ALPHA, HandMadeRun.precommit(block.block().height(), 0), null);
    if (relays) {
      run.send("v3", ALPHA, new ConsensusMessage.VoteMessage(second));
    } else {
      run.add(new Event.ChainOpened("v3", ALPHA, 0, Optional.of(new OwnMessage.OfVote(second))));
    }
    assertThat(run.violated()).containsExactly("no-double-signature");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void findsALostBlock(boolean relays) {
    CertifiedBlock block = begin(relays);
    run.add(new Event.NodeStopped("v1", Event.StopCause.PLANNED, ""));
    run.add(new Event.ChainOpened("v1", ALPHA, block.block().height() - 1, Optional.empty()));
    assertThat(run.violated()).containsExactly("final-is-kept");
  }
}
