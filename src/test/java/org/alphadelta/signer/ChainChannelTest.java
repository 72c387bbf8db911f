package org.alphadelta.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.consensus.signing.SignerChannel;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;

/** The test plays the signer, and answers each request by hand. */
class ChainChannelTest {
  private static final ChainOrigin ORIGIN =
      GenesisGenerator.origin(Pairs.testnet(Actors.committee(1, 0), 1000).alpha());
  private static final SignRecord FRESH =
      SignRecord.initial(ORIGIN.chain(), new ValidatorId(Actors.v(1)));
  private static final SignRequest PREVOTE =
      SignRequest.of(
          new Vote(VoteType.PREVOTE, 1, 0, Optional.empty(), Actors.v(1)),
          Optional.empty(),
          List.of());
  private static final int PAGE = SignerMessage.Recall.MAX_CHANGES;

  private final SplitProof split = new Samples(1).of(SplitProof.class);
  private final List<CommitteeChange> changes =
      Collections.nCopies(PAGE, new Samples(2).of(CommitteeChange.class));
  private final List<SignerMessage> asked = new ArrayList<>();
  private CompletableFuture<SignerMessage> answer = new CompletableFuture<>();
  private Optional<SignerChannels.Session> session = Optional.empty();
  private Duration now = Duration.ZERO;
  private final SignerChannels channels = new SignerChannels(() -> session, () -> now.toNanos());
  private final ChainChannel channel = channels.open(ORIGIN, this::read);

  private <T> Optional<T> read(ChainId chain, Function<BlockStore, Optional<T>> reading) {
    assertThat(chain).isEqualTo(ORIGIN.chain());
    return reading.apply(
        (BlockStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BlockStore.class},
                (store, method, arguments) ->
                    method.getName().equals("splitProof")
                        ? Optional.of(split)
                        : changes.stream()
                            .skip((long) arguments[0])
                            .limit((int) arguments[1])
                            .toList()));
  }

  private void connect() {
    session =
        Optional.of(
            request -> {
              asked.add(request);
              answer = new CompletableFuture<>();
              return answer;
            });
  }

  private void recall() {
    SignerChannel.Reply<SignRecord> reply = channel.requestSigningState(Optional.empty());
    answer.complete(new SignerMessage.State(FRESH, 0));
    assertThat(reply.poll()).contains(FRESH);
  }

  @Test
  void showsTheSplitToASignerThatWasAwayUntilItHasFollowedIt() {
    channel.reportChainLeft();
    connect();
    for (int epoch : List.of(PAGE, PAGE + 1, PAGE + 1)) {
      CompletableFuture<Void> shown = channels.sendCommitteeExitProofs();
      answer.complete(new SignerMessage.State(FRESH, epoch));
      assertThat(shown).isCompleted();
    }
    assertThat(asked)
        .map(request -> ((SignerMessage.Recall) request).changes())
        .containsExactly(changes, List.of(split.asChange()));
  }

  @Test
  void keepsTheWatermarkOfTheFirstRecall() {
    connect();
    for (SignRecord record : List.of(FRESH.covering(7), FRESH.covering(8))) {
      SignerChannel.Reply<SignRecord> reply = channel.requestSigningState(Optional.empty());
      answer.complete(new SignerMessage.State(record, 0));
      assertThat(reply.poll()).contains(record);
    }
    assertThat(channels.firstWatermark(ORIGIN.chain())).isEqualTo(FRESH.covering(7).watermark());
  }

  private void refusePrevote() {
    SignerChannel.Reply<Signature> refused = channel.requestSignature(PREVOTE);
    answer.complete(new SignerMessage.Refused("no", "No."));
    assertThatThrownBy(refused::poll).isInstanceOf(SignerRefused.class);
  }

  @Test
  void aLostRaceIsNoRefusalAndCostsNoPause() {
    connect();
    recall();
    for (int race = 0; race < 2; race++) {
      refusePrevote();
      assertThat(channels.refusal()).isEmpty();
      SignerChannel.Reply<SignRecord> reply = channel.requestSigningState(Optional.empty());
      answer.complete(new SignerMessage.State(FRESH.withSigned(PREVOTE.message()), 0));
      assertThat(reply.poll()).isPresent();
    }
  }

  @Test
  void aHeightThatASiblingHasShownToBeFinalIsALostRace() {
    connect();
    recall();
    refusePrevote();
    var commit = CommitCertificate.of(1, 0, Sha256.plain(Bytes.EMPTY), List.of());
    SignerChannel.Reply<SignRecord> reply = channel.requestSigningState(Optional.empty());
    answer.complete(new SignerMessage.State(FRESH.with(FRESH.memory().forHeightAfter(commit)), 0));
    assertThat(reply.poll()).isPresent();

    refusePrevote();

    assertThat(channels.refusal()).isEmpty();
  }

  @Test
  void aRefusedRecallIsNoLostRace() {
    connect();
    SignerChannel.Reply<SignRecord> reply = channel.requestSigningState(Optional.empty());
    answer.complete(new SignerMessage.Refused("no", "No."));

    assertThatThrownBy(reply::poll).isInstanceOf(SignerRefused.class);
    assertThat(channels.refusal()).isPresent();
  }

  @Test
  void aRefusalStandsUntilTheSignerSignsAgain() {
    connect();
    recall();
    refusePrevote();
    recall();
    refusePrevote();
    assertThatThrownBy(this::recall).isInstanceOf(SignerUnavailable.class);
    now = now.plusMillis(ChainChannel.RETRY_MILLIS);
    recall();
    assertThat(channels.refusal().map(Rejection::code)).contains("no");

    SignerChannel.Reply<Signature> signed = channel.requestSignature(PREVOTE);
    answer.complete(new SignerMessage.Signed(PREVOTE.message().signature()));
    assertThat(signed.poll()).isPresent();
    assertThat(channels.refusal()).isEmpty();
  }

  @Test
  void showsASignatureOnlyWithTheLastChangesHoweverFarTheSignerHasGoneBack() {
    connect();
    SignerChannel.Reply<SignRecord> current = channel.requestSigningState(Optional.empty());
    answer.complete(new SignerMessage.State(FRESH, PAGE + 1));
    assertThat(current.poll()).isPresent();
    asked.clear();

    connect();
    Optional<OwnMessage> seen = Optional.of(PREVOTE.message());
    SignerChannel.Reply<SignRecord> first = channel.requestSigningState(seen);
    answer.complete(new SignerMessage.State(FRESH, PAGE));
    assertThatThrownBy(first::poll).isInstanceOf(SignerUnavailable.class);
    assertThat(channel.requestSigningState(seen).poll()).isEmpty();
    assertThat(asked)
        .containsExactly(
            new SignerMessage.Recall(
                ORIGIN.genesis(), ORIGIN.founders(), changes, Optional.empty()),
            new SignerMessage.Recall(
                ORIGIN.genesis(), ORIGIN.founders(), List.of(split.asChange()), seen));
  }

  @Test
  void aNewConnectionNeedsARecallFirst() {
    connect();
    recall();
    connect();
    assertThatThrownBy(() -> channel.requestSignature(PREVOTE))
        .isInstanceOf(SignerUnavailable.class);
    assertThat(asked).hasSize(1);
  }
}
