package org.alphadelta.node.chain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerRoles;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.Share;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;
import org.junit.jupiter.api.Test;

class GossipRoutesTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final ChainId ALPHA = PAIR.id().chain(ChainKind.ALPHA);
  private static final List<SignedTransaction> TRANSFERS =
      IntStream.rangeClosed(1, 24)
          .mapToObj(i -> TestChains.sign(ALPHA, Actors.pair(i), 0, TestChains.pay(Actors.v(1), 1)))
          .toList();

  private final List<PeerConnection> members =
      IntStream.rangeClosed(1, 3)
          .mapToObj(i -> FakePeer.ofMember(TestInbox.<Peer.Command>create().getRef(), i, PAIR))
          .toList();
  private final List<PeerConnection> peers = new ArrayList<>(members);
  private final GossipRoutes observer = new GossipRoutes(peers, Optional.empty());
  private final SignedTransaction transfer = TRANSFERS.getFirst();

  private PeerConnection connect(String name, PeerClass peerClass) {
    peers.add(FakePeer.connection(TestInbox.<Peer.Command>create().getRef(), name, peerClass));
    return peers.getLast();
  }

  private List<PeerConnection> entries() {
    return TRANSFERS.stream()
        .map(observer.recipientsOfNewTransactions(Source.LOCAL))
        .flatMap(List::stream)
        .toList();
  }

  @Test
  void anObserverSpreadsSendersOverTheProposersWhateverTheOrderOfItsPeers() {
    connect("configured", PeerClass.PINNED);
    List<PeerConnection> entries = entries();
    assertThat(entries).hasSameSizeAs(TRANSFERS).hasSameElementsAs(members);
    Collections.reverse(peers);
    assertThat(entries()).isEqualTo(entries);
    observer.setProposers(Actors.committee(2, 0));
    assertThat(entries()).hasSameElementsAs(members.subList(0, 2));
  }

  @Test
  void anOverdueSenderTriesEveryMemberAndItsNewTransfersFollow() {
    List<PeerConnection> tried =
        new ArrayList<>(observer.recipientsOfNewTransactions(Source.LOCAL).apply(transfer));
    for (int i = 1; i < members.size(); i++) {
      tried.addAll(observer.recipientsOfOverdue(Source.LOCAL).rotate(List.of(transfer), 0));
      assertThat(entries().getFirst()).isEqualTo(tried.getLast());
    }
    assertThat(tried).containsExactlyInAnyOrderElementsOf(members);
  }

  @Test
  void aSenderWhoseRecordWasDisplacedStillTriesEveryMember() {
    assertThat(
            IntStream.range(0, members.size())
                .mapToObj(
                    earlier ->
                        new GossipRoutes(peers, Optional.empty())
                            .recipientsOfOverdue(Source.LOCAL)
                            .rotate(List.of(transfer), earlier))
                .flatMap(List::stream))
        .containsExactlyInAnyOrderElementsOf(members);
  }

  @Test
  void configuredObserversAreTheWayWhenMembersFailOrAreMissing() {
    PeerConnection configured = connect("configured", PeerClass.PINNED);
    assertThat(observer.recipientsOfOverdue(Source.LOCAL).rotate(List.of(transfer), 0))
        .hasSize(2)
        .contains(configured);
    peers.removeAll(members);
    assertThat(entries()).containsOnly(configured);
  }

  @Test
  void anObserverPassesOnAMembersTransferOnlyWhenItIsOverdue() {
    connect("standby", PeerClass.PINNED);
    Source member =
        new Source(
            members.getFirst().name(),
            true,
            new Share(Share.Kind.VALIDATOR, members.getFirst().name()));
    assertThat(observer.recipientsOfNewTransactions(member).apply(transfer)).isEmpty();
    assertThat(observer.recipientsOfOverdue(member).rotate(List.of(transfer), 0))
        .hasSize(2)
        .containsAnyElementsOf(members)
        .doesNotContain(members.getFirst());
  }

  @Test
  void anObserverTakesOverWhatAMemberDeliveredBeforeItLeftTheCommittee() {
    Source departing = TransactionBatch.sourceOf(members.getLast());

    observer.setProposers(Actors.committee(2, 0));
    assertThat(observer.recipientsOfOverdue(departing).rotate(List.of(transfer), 0))
        .hasSize(1)
        .isSubsetOf(members.subList(0, 2));

    GossipRoutes validator = new GossipRoutes(peers, keysOf(9));
    validator.setProposers(Actors.committee(2, 0));
    assertThat(validator.recipientsOfOverdue(departing).rotate(List.of(transfer), 0))
        .as("it can propose them")
        .isEmpty();
  }

  @Test
  void aSiblingGetsEveryTransferThatOnlyThisMachineMayHave() {
    GossipRoutes machine = new GossipRoutes(peers, keysOf(1));
    Source member = TransactionBatch.sourceOf(members.getLast());

    assertThat(machine.recipientsOfNewTransactions(Source.LOCAL).apply(transfer))
        .isEqualTo(members);
    assertThat(machine.recipientsOfNewTransactions(member).apply(transfer)).isEmpty();
    assertThat(machine.recipientsOfOverdue(member).rotate(List.of(transfer), 0))
        .containsExactly(members.getFirst());
  }

  @Test
  void anOverdueSenderTriesEveryMachineOfTheOnlyValidator() {
    peers.retainAll(members.subList(0, 1));
    peers.add(Records.with(members.getFirst(), "nodeKey", Actors.v(9)));
    List<PeerConnection> tried = new ArrayList<>(entries().subList(0, 1));
    tried.addAll(observer.recipientsOfOverdue(Source.LOCAL).rotate(List.of(transfer), 0));
    assertThat(tried).containsExactlyInAnyOrderElementsOf(peers);
  }

  @Test
  void governanceGoesToEveryMember() {
    Payload proposal =
        new Payload.SubmitProposal(
            TermsBuilder.from(ALPHA, Actors.committee(4, 0)).activation(40).build());
    assertThat(
            observer
                .recipientsOfNewTransactions(Source.LOCAL)
                .apply(TestChains.sign(ALPHA, Actors.pair(1), 0, proposal)))
        .isEqualTo(members);
  }

  @Test
  void aSentryStandsForItsMemberButPassesTransfersOnlyToMembers() {
    List<PeerConnection> before = entries();
    PeerConnection sentry = PeerRoles.sentryOf(Actors.v(3), connect("sentry", PeerClass.UNTRUSTED));
    assertThat(entries()).as("a direct link is better").isEqualTo(before);
    peers.remove(members.getLast());
    assertThat(entries())
        .isEqualTo(
            before.stream().map(peer -> peer.equals(members.getLast()) ? sentry : peer).toList());
    PeerRoles.makePrivate(members.getFirst());
    assertThat(entries()).hasSameElementsAs(members.subList(0, 2));
  }

  @Test
  void aValidatorSendsToAllUnlessNobodyCountsItAsAMember() {
    GossipRoutes validator = new GossipRoutes(peers, keysOf(9));
    PeerRoles.says(Verdict.NO_MEMBER, members.getFirst());
    assertThat(validator.recipientsOfNewTransactions(Source.LOCAL).apply(transfer))
        .isEqualTo(members);
    members.forEach(peer -> PeerRoles.says(Verdict.NO_MEMBER, peer));
    assertThat(validator.recipientsOfNewTransactions(Source.LOCAL).apply(transfer)).hasSize(1);
  }

  private static Optional<ValidatorKeys> keysOf(int validator) {
    return Optional.of(ValidatorKeys.of(Actors.pair(validator)));
  }
}
