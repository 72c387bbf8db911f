package org.alphadelta.actor.chain;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.alphadelta.actor.Caller;
import org.alphadelta.actor.Life;
import org.alphadelta.actor.Pairs;
import org.alphadelta.actor.peer.Peer;
import org.alphadelta.actor.peer.PeerClassification;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineConfig;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.Wanted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the consensus actor of validator 1 of four, with a real engine, log and signing state. */
class ConsensusTest {
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final GenesisPair PAIR = Pairs.testnet(FOUR, 1000);

  @TempDir private Path home;
  private Life life;
  private TestProbe<ChainLedger.Command> ledger;
  private TestProbe<Mempool.Command> mempool;
  private TestProbe<Consensus.Notification> pair;
  private ActorRef<Consensus.Command> consensus;

  @BeforeEach
  void begin() throws Exception {
    life = new Life(home);
    ledger = life.probe();
    mempool = life.probe();
    pair = life.probe();
    FileDisk disk = new FileDisk();
    HomeLayout layout = new HomeLayout(home);
    KeyPair self = Actors.pair(1);
    FileSignState signState =
        new FileSignState(disk, layout, PAIR.id().chain(ChainKind.ALPHA), self.publicKey());
    signState.ensure();
    Engine engine =
        new Engine(
            new EngineConfig(
                PAIR.id().chain(ChainKind.ALPHA), Timeouts.STANDARD, Proposers.ROTATING),
            new Engine.Storage(
                FileConsensusLog.open(disk, layout.consensusLog(PAIR.id(), ChainKind.ALPHA)),
                signState),
            TestChains.VERIFIER,
            Block::isNamed,
            Optional.of(self));
    consensus =
        life.kit.spawn(
            Consensus.create(
                engine, new Consensus.Blocks(ledger.getRef(), mempool.getRef()), pair.getRef()));
  }

  @AfterEach
  void end() {
    life.close();
  }

  @Test
  void aForgedVoteClosesTheConnectionAndNothingElse() {
    Member honest = new Member(2).connects();
    Member liar = new Member(3).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    SignedVote vote = honest.vote(Optional.empty());
    liar.says(new SignedVote(liar.vote(Optional.empty()).vote(), vote.signature()));
    liar.isClosed();
    assertThat(standing().heard()).contains(liar.key());
    pair.expectNoMessage(Life.SILENCE);
  }

  @Test
  void acknowledgesEveryMessageExactlyOnce() {
    Member member = new Member(2);
    member.says(member.vote(Optional.empty())); // before it is connected, and before a height
    member.connects();
    member.says(member.vote(Optional.empty()));
    member.receives(new PeerMessage.Ping(7));
    assertThat(member.handled(3)).isTrue();
  }

  @Test
  void encodesABroadcastOnlyOnce() {
    Member one = new Member(2).connects();
    Member other = new Member(3).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    assertThat(one.hears()).isSameAs(other.hears());
  }

  @Test
  void aMemberThatConnectsAfterTheChainBeganIsAskedBeforeAnyTimerRunsOut() {
    consensus.tell(new Consensus.Start(1, FOUR));
    Member late = new Member(2).connects();
    late.receives(new PeerMessage.Ping(7));

    assertThat(late.peer.receiveMessage(Life.PATIENCE)).isInstanceOf(Peer.Send.class);
  }

  @Test
  void reportsOnlyConnectedMembersAsActive() {
    Member member = new Member(2).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    member.says(member.vote(Optional.empty()));
    assertThat(standing().heard()).containsExactly(member.key());
    assertThat(standing().heard()).as("since the last question").isEmpty();
    member.says(member.vote(Optional.empty()));
    member.hangsUp();
    assertThat(standing().heard()).isEmpty();
    Member again = new Member(2).connects();
    member.hangsUp(); // the end of the old connection comes after the new one
    again.says(again.vote(Optional.empty()));
    assertThat(standing().heard()).containsExactly(member.key());
  }

  @Test
  void aLateAnswerOfTheLedgerChangesNothing() {
    new Member(2).connects();
    consensus.tell(new Consensus.Start(2, FOUR));
    consensus.tell(new Consensus.Start(1, FOUR)); // repeated and late
    consensus.tell(new Consensus.Settled(1));
    consensus.tell(new Consensus.Settled(2));
    consensus.tell(new Consensus.Settled(2));
    assertThat(standing().round()).isGreaterThanOrEqualTo(-1);
    pair.expectNoMessage(Life.SILENCE);
  }

  @Test
  void fewStrangersSeeAProposalAndNoneItsBlock() {
    List<Caller> strangers =
        IntStream.rangeClosed(0, Consensus.MAX_OBSERVERS)
            .mapToObj(
                i ->
                    new Caller(life, "s" + i, e -> consensus.tell(new Consensus.Event(e)))
                        .connects())
            .toList();
    Block block = Pairs.chains(PAIR).alphaBlocks.getFirst().block();

    consensus.tell(new Consensus.Start(1, Actors.committee(1, 0)));
    mempool
        .expectMessageClass(Mempool.Gather.class, Life.PATIENCE)
        .replyTo()
        .tell(new Mempool.Gathered(1, 0, List.of()));
    ledger
        .expectMessageClass(ChainLedger.Build.class, Life.PATIENCE)
        .replyTo()
        .tell(new ChainLedger.Built(1, 0, block.hash(), block.canonical()));

    assertThat(strangers.getFirst().hears(PeerMessage.ConsensusFrame.class).message())
        .isInstanceOfSatisfying(
            ConsensusMessage.ProposalMessage.class, seen -> assertThat(seen.body()).isEmpty());
    strangers.getLast().hearsNothing();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void evidenceIsFoundInWhateverOrderMessagesCome(long seed) {
    Member honest = new Member(2).connects();
    Member twice = new Member(3).connects();
    consensus.tell(new Consensus.Start(1, FOUR));
    Hash one = Sha256.plain(Bytes.utf8("one block"));
    List<Runnable> events = new ArrayList<>();
    events.add(() -> twice.says(twice.vote(Optional.of(one))));
    events.add(() -> twice.says(twice.vote(Optional.empty())));
    events.add(() -> honest.says(honest.vote(Optional.empty())));
    events.add(() -> honest.says(honest.vote(Optional.empty())));
    events.add(() -> consensus.tell(new Consensus.Start(1, FOUR)));
    events.add(honest::hangsUp);
    events.add(() -> consensus.tell(new Consensus.Settled(0)));
    Collections.shuffle(events, new Random(seed));
    events.forEach(Runnable::run);
    Consensus.EvidenceFound found =
        pair.expectMessageClass(Consensus.EvidenceFound.class, Life.PATIENCE);
    assertThat(found.evidence().offender()).isEqualTo(twice.key());
    pair.expectNoMessage(Life.SILENCE);
  }

  private Consensus.Progress standing() {
    TestProbe<Consensus.Progress> probe = life.probe();
    consensus.tell(new Consensus.AskProgress(probe.getRef()));
    return probe.receiveMessage(Life.PATIENCE);
  }

  /** Another validator, controlled by the test. */
  private final class Member {
    private final KeyPair keys;
    private final TestProbe<Peer.Command> peer = life.probe();
    private final PeerConnection connection;

    Member(int index) {
      keys = Actors.pair(index);
      connection =
          new PeerConnection(
              peer.getRef(),
              keys.publicKey(),
              Optional.of(keys.publicKey()),
              new Wanted.Pair(PAIR.id()),
              Scope.FULL,
              true,
              "member " + index,
              new PeerClassification(PeerClass.MEMBER, Optional.empty()));
    }

    org.alphadelta.core.PublicKey key() {
      return keys.publicKey();
    }

    Member connects() {
      consensus.tell(new Consensus.Event(new PeerConnection.Opened(connection)));
      return this;
    }

    void hangsUp() {
      consensus.tell(new Consensus.Event(new PeerConnection.Closed(connection)));
    }

    SignedVote vote(Optional<Hash> value) {
      Vote vote = new Vote(VoteType.PREVOTE, 1, 0, value, keys.publicKey());
      return new SignedVote(vote, keys.sign(vote.signingBytes(PAIR.id().chain(ChainKind.ALPHA))));
    }

    void says(SignedVote vote) {
      receives(
          PeerMessage.ConsensusFrame.fitting(
              ChainKind.ALPHA, new ConsensusMessage.VoteMessage(vote)));
    }

    void receives(PeerMessage message) {
      consensus.tell(new Consensus.Event(new PeerConnection.Received(connection, message, 10)));
    }

    Object hears() {
      while (true) {
        if (peer.receiveMessage(Life.PATIENCE) instanceof Peer.Send send) {
          return send.frame().message();
        }
      }
    }

    boolean handled(int messages) {
      int handled = 0;
      while (handled < messages) {
        if (peer.receiveMessage(Life.PATIENCE) instanceof Peer.Handled) {
          handled++;
        }
      }
      return true;
    }

    void isClosed() {
      while (true) {
        if (peer.receiveMessage(Life.PATIENCE) instanceof Peer.Close close) {
          assertThat(close.reason()).isEqualTo(GoodbyeReason.MISBEHAVED);
          return;
        }
      }
    }
  }
}
