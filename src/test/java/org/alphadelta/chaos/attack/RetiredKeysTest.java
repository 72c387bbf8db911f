package org.alphadelta.chaos.attack;

import static org.alphadelta.chaos.behavior.FakeHost.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.junit.jupiter.api.Test;

class RetiredKeysTest {
  private static final ChainId ALPHA = GENESIS.id().chain(ChainKind.ALPHA);
  private static final String JOINER = "v5";

  private final List<CommitteeChange> changes = new ArrayList<>();
  private final Map<PublicKey, Signer> keys = new HashMap<>();
  private final ChainTrust founders =
      new ChainTrust(ALPHA, GENESIS.committee(), TestChains.VERIFIER);
  private ChainTrust truth = founders;
  private final FakeHost host =
      new FakeHost(
          "v4",
          "operations = [{ does = wait }], byzantine.v4 = [{ does = retired-keys }]",
          Behaviors.NONE.and(() -> new RetiredKeys(keys))) {
        @Override
        public Optional<CommitteeHistory> committees(ChainName chain) {
          return Optional.of((chain == ChainName.ALPHA ? truth : founders).committees());
        }
      };

  /** Lets the first validators leave Alpha, one in each block. The thief can read all keys. */
  private void leave(int count) {
    IntStream.rangeClosed(1, 4).forEach(i -> keys.put(Actors.v(i), Actors.pair(i)));
    for (int i = 1; i <= count; i++) {
      Committee now = truth.committees().current();
      Committee next = now.without(Set.of(Actors.v(i)));
      Header header = Records.with(FakeHost.block(i).header(), "committee", now.hash());
      header = Records.with(Records.with(header, "nextCommittee", next.hash()), "epoch", i - 1);
      changes.add(
          new CommitteeChange(
              header,
              Forgeries.signCommitCertificate(header, now.keys().stream().map(keys::get).toList()),
              next));
      truth = truth.withUnverifiedChange(changes.getLast());
    }
  }

  private Trust withRecentPin() {
    BlockPin pin = BlockPin.of(truth.history(Optional.empty()), 4, FakeHost.block(4).hash());
    return Trust.of(Pins.of(GENESIS).withBlocks(Map.of(ChainKind.ALPHA, pin)));
  }

  private History servedHistory() {
    host.says(
        JOINER,
        new StateMessage.ChangesResponse(
            ALPHA, new ChangePage(changes, Optional.empty()).canonical(), 0));
    Bytes page = host.takeSent(StateMessage.ChangesResponse.class).getFirst().content();
    return founders
        .verifyChanges(ChangePage.CODEC.decode(page).orThrow().changes())
        .orThrow(why -> new IllegalStateException(why.sentence()))
        .history(Optional.empty());
  }

  private List<UpgradeCertificate> servedUpgrades() {
    host.says(JOINER, new GenesisMessage.Certificates(List.of()));
    return host.takeSent(GenesisMessage.Certificates.class).getFirst().certificates();
  }

  @Test
  void signsOnlyAboveTheLastHeightOnTheChainThatTheKeyHasLeft() {
    leave(1);
    host.hears("v2", new PeerMessage.ChainStatus(ChainKind.DELTA, 9, Forger.wrongHash(), 0));
    assertThat(host.wire).isEmpty();
    host.hears("v2", new PeerMessage.ChainStatus(ChainKind.ALPHA, 0, Forger.wrongHash(), 0));
    assertThat(host.sentTo("v2"))
        .hasSize(3)
        .contains(
            FakeHost.signerOf("v1").vote(VoteType.PRECOMMIT, 2, 0, Optional.of(Forger.THIEF_MARK)));
  }

  @Test
  void forgesNoHistoryWithoutAQuorum() {
    leave(2);
    assertThat(servedHistory()).isEqualTo(truth.history(Optional.empty()));
    assertThat(servedUpgrades()).isEmpty();
  }

  @Test
  void onlyARecentPinRulesOutItsFork() {
    leave(3);
    History fork = servedHistory();
    assertThat(
            Trust.of(Pins.of(GENESIS))
                .withPeerHistory(fork)
                .withPeerHistory(truth.history(Optional.empty()))
                .findDispute())
        .isPresent();
    assertThat(withRecentPin().checkAgainstPinsAndOwnHistory(fork).map(Rejection::code))
        .contains(BlockPin.CONTRADICTED);
  }

  @Test
  void onlyARecentPinRulesOutItsUpgrade() {
    leave(3);
    UpgradeCertificate forged = servedUpgrades().getFirst();
    assertThat(Trust.of(Pins.of(GENESIS)).evaluateCertificate(forged, TestChains.VERIFIER))
        .isEqualTo(new Trust.Verdict.New());
    assertThat(withRecentPin().evaluateCertificate(forged, TestChains.VERIFIER))
        .isInstanceOfSatisfying(
            Trust.Verdict.RuledOut.class,
            out -> assertThat(out.why().code()).isEqualTo(BlockPin.CONTRADICTED));
  }
}
