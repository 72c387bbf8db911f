package org.alphadelta.node.chain.pair;

import static org.alphadelta.journal.inspect.Histories.hash;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which evidence is journaled, including across restarts. */
class EvidenceKeeperTest extends RestartedActorTest {
  private static final long FOUND_MILLIS = 5_000;
  private static final ChainId ALPHA = chain("alpha", ChainKind.ALPHA);
  private static final ChainId OTHER = chain("other", ChainKind.ALPHA);

  private TestProbe<EvidenceKeeper.Notification> node;
  private ActorRef<EvidenceKeeper.Command> keeper;

  @BeforeEach
  @Override
  protected void live() {
    actors = new ActorSystemRun(home);
    node = actors.probe();
    keeper =
        actors.kit.spawn(
            EvidenceKeeper.create(
                ChainKind.ALPHA, node.getRef(), Ed25519.verifier(), ActorSystemRun.journaling()),
            "keeper");
  }

  private static ChainId chain(String genesis, ChainKind kind) {
    return new ChainId(NetworkId.TESTNET, 0, kind, hash(genesis));
  }

  private static SignedVote vote(int key, long height, VoteType type, String value) {
    Vote vote =
        new Vote(
            type,
            height,
            0,
            value.isEmpty() ? Optional.empty() : Optional.of(hash(value)),
            Actors.v(key));
    return new SignedVote(vote, Actors.pair(key).sign(vote.signingBytes(ALPHA)));
  }

  private static SignedProposal proposal(int key, long height, String value) {
    BlockProposal proposal =
        new BlockProposal(height, 0, hash(value), Optional.empty(), Actors.v(key));
    return new SignedProposal(
        proposal, Actors.pair(key).sign(proposal.signingBytes(ALPHA)), Optional.empty());
  }

  private static Evidence twice(int key, long height) {
    return new Evidence.DoubleVote(
        vote(key, height, VoteType.PREVOTE, "one"), vote(key, height, VoteType.PREVOTE, ""));
  }

  private static Evidence late(int key, long height, long lastHeight) {
    return new Evidence.DepartedSignature(
        ALPHA, vote(key, height, VoteType.PRECOMMIT, "one"), lastHeight);
  }

  private void tells(Evidence evidence) {
    keeper.tell(new EvidenceKeeper.Keep(ALPHA, evidence, false, FOUND_MILLIS));
  }

  /** Returns the evidence in the keeper's next notification. */
  private List<Evidence> kept() {
    return node.expectMessageClass(EvidenceKeeper.Notification.class).evidence();
  }

  @Test
  void datesEvidenceWhenItWasFound() {
    kept();
    tells(twice(1, 1));
    kept();
    actors.close();

    assertThat(Forgery.read(home.resolve("journal")))
        .extracting(JournalRecord::timeMillis)
        .containsExactly(FOUND_MILLIS);
  }

  @Test
  void aLaterRunMustReplayWhatAnEarlierOneHasWritten() {
    kept();
    actors.kit.stop(keeper);
    Journaling lasting = ActorSystemRun.journaling();
    keeper =
        actors.kit.spawn(
            EvidenceKeeper.create(ChainKind.ALPHA, node.getRef(), Ed25519.verifier(), lasting));
    kept();
    tells(twice(1, 1));
    kept();
    actors.close();
    actors = new ActorSystemRun(home.resolve("emptied"));
    node = actors.probe();

    node.expectTerminated(
        actors.kit.spawn(
            EvidenceKeeper.create(ChainKind.ALPHA, node.getRef(), Ed25519.verifier(), lasting)));
  }

  @Test
  void keepsEachKindOverRestarts() {
    List<Evidence> all =
        List.of(
            twice(1, 7),
            new Evidence.DoubleProposal(proposal(2, 7, "one"), proposal(2, 7, "two")),
            late(3, 9, 8));
    assertThat(kept()).isEmpty();
    for (int i = 0; i < all.size(); i++) {
      tells(all.get(i));
      assertThat(kept()).isEqualTo(all.subList(0, i + 1));
    }
    for (int i = 0; i < 2; i++) {
      restart();
      assertThat(kept()).isEqualTo(all);
      all.forEach(this::tells);
    }
    node.expectNoMessage(ActorSystemRun.SILENCE);
    assertThat(actors.journal(Streams.evidence(ChainKind.ALPHA)))
        .isEqualTo(all.stream().map(found -> new Offence(ALPHA, found)).toList());
  }

  @Test
  void swappedSignaturesAreTheSameOffence() {
    Evidence.DoubleVote votes = (Evidence.DoubleVote) twice(1, 7);
    SignedProposal one = proposal(2, 7, "one");
    SignedProposal two = proposal(2, 7, "two");
    kept();
    tells(votes);
    tells(new Evidence.DoubleVote(votes.second(), votes.first()));
    tells(new Evidence.DoubleProposal(one, two));
    tells(new Evidence.DoubleProposal(two, one));
    tells(late(3, 9, 8));
    tells(late(3, 9, 8));
    tells(twice(4, 7));
    assertThat(kept()).hasSize(1);
    assertThat(kept()).hasSize(2);
    assertThat(kept()).hasSize(3);
    assertThat(kept()).hasSize(4);
    node.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void evidenceOfARetiredChainLeavesRoomForTheCurrentOne() {
    int half = Evidence.MAX_PER_OFFENDER / 2;
    for (int height = 1; height <= half + 1; height++) {
      keeper.tell(new EvidenceKeeper.Keep(ALPHA, twice(1, height), true, FOUND_MILLIS));
    }
    tells(twice(1, 99));
    assertThat(node.receiveSeveralMessages(half + 2).getLast().evidence().getLast())
        .isEqualTo(twice(1, 99));
  }

  static Stream<Evidence> forgeries() {
    SignedVote one = vote(1, 7, VoteType.PREVOTE, "one");
    SignedVote forged = new SignedVote(vote(1, 7, VoteType.PREVOTE, "two").vote(), one.signature());
    Signature none = Signature.of(new byte[Signature.LENGTH]);
    return Stream.of(
        new Evidence.DoubleVote(one, forged),
        new Evidence.DoubleVote(forged, one),
        new Evidence.DoubleVote(one, one),
        new Evidence.DoubleVote(one, vote(1, 8, VoteType.PREVOTE, "two")),
        new Evidence.DoubleVote(one, vote(1, 7, VoteType.PRECOMMIT, "two")),
        new Evidence.DoubleVote(one, vote(2, 7, VoteType.PREVOTE, "two")),
        new Evidence.DoubleProposal(proposal(2, 7, "one"), proposal(2, 8, "two")),
        new Evidence.DoubleProposal(
            proposal(2, 7, "one"),
            new SignedProposal(proposal(2, 7, "two").proposal(), none, Optional.empty())),
        late(3, 8, 8),
        new Evidence.DepartedSignature(ALPHA, new SignedVote(one.vote(), none), 6),
        new Evidence.DepartedSignature(OTHER, one, 6));
  }

  @ParameterizedTest
  @MethodSource("forgeries")
  void rejectsInvalidEvidence(Evidence forged) {
    kept();
    tells(forged);
    tells(twice(4, 7));
    assertThat(kept()).containsExactly(twice(4, 7));
  }

  @Test
  void signaturesOfAnotherChainProveNothingHere() {
    kept();
    keeper.tell(new EvidenceKeeper.Keep(OTHER, twice(1, 7), false, FOUND_MILLIS));
    keeper.tell(
        new EvidenceKeeper.Keep(chain("alpha", ChainKind.DELTA), twice(1, 7), false, FOUND_MILLIS));
    tells(twice(4, 7));
    assertThat(kept()).containsExactly(twice(4, 7));
  }

  @Test
  void oneOffenderCannotFillTheJournal() {
    kept();
    for (int i = 0; i < 3 * Evidence.MAX_PER_OFFENDER; i++) {
      tells(twice(1, 1 + i));
    }
    tells(twice(2, 1));
    for (int i = 0; i < Evidence.MAX_PER_OFFENDER; i++) {
      kept();
    }
    List<Evidence> all = kept();
    assertThat(all).hasSize(Evidence.MAX_PER_OFFENDER + 1);
    assertThat(all.get(all.size() - 1).offender()).isEqualTo(Actors.v(2));
    node.expectNoMessage(ActorSystemRun.SILENCE);
    restart();
    assertThat(kept()).isEqualTo(all);
  }

  @Test
  void limitsTheTotalAmountOfEvidence() {
    List<Evidence> held = Collections.nCopies(EvidenceKeeper.State.MAX_TOTAL - 1, unsigned(0));
    var almostFull = new EvidenceKeeper.State(held, new TreeSet<>(), Map.of());

    assertThat(almostFull.shouldStore(unsigned(1), false)).isTrue();
    assertThat(
            almostFull.withEvent(new Offence(ALPHA, unsigned(1))).shouldStore(unsigned(2), false))
        .isFalse();
  }

  /** Returns unsigned evidence against a different key for each number. */
  private static Evidence unsigned(int number) {
    Signature none = Signature.of(new byte[Signature.LENGTH]);
    PublicKey key = new PublicKey(hash("key " + number).bytes());
    Vote nil = new Vote(VoteType.PREVOTE, 1, 0, Optional.empty(), key);
    Vote one = new Vote(VoteType.PREVOTE, 1, 0, Optional.of(hash("one")), key);
    return new Evidence.DoubleVote(new SignedVote(nil, none), new SignedVote(one, none));
  }

  @Test
  void keepsNoAttachedPolka() {
    SignedProposal one = proposal(2, 7, "one");
    SignedProposal two = proposal(2, 7, "two");
    var polka = Optional.of(new PolkaCertificate(7, 0, hash("two"), List.of()));
    kept();
    tells(
        new Evidence.DoubleProposal(
            one, new SignedProposal(two.proposal(), two.signature(), polka)));
    assertThat(kept()).containsExactly(new Evidence.DoubleProposal(one, two));
  }
}
