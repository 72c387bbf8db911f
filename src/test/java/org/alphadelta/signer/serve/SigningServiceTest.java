package org.alphadelta.signer.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.Pairs;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.governance.ValidatorChange;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.SignerMessage.Sign;
import org.alphadelta.wire.Hello;
import org.alphadelta.wire.Samples;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays a hostile node against a signer that holds two keys of one validator. */
class SigningServiceTest {
  private static final List<KeyPair> KEYS = List.of(Actors.pair(1), Actors.pair(2));
  private static final PublicKey FIRST = Actors.v(1);
  private static final PublicKey SECOND = Actors.v(2);
  private static final Committee COMMITTEE =
      Committee.of(List.of(new Member(FIRST, Role.GOVERNOR)));
  private static final GenesisPair SOURCE = Pairs.testnet(COMMITTEE, 1000);
  private static final GenesisPair TARGET = successor(1000);
  private static final GenesisPair RIVAL = successor(2000);
  private static final ChainId ALPHA = SOURCE.id().chain(ChainKind.ALPHA);
  private static final Hash A = Sha256.plain(Bytes.utf8("a"));
  private static final Hash B = Sha256.plain(Bytes.utf8("b"));

  private static final String SIGNED = "signed";
  private static final String ASKS = SignerMessage.Refused.NEEDS_APPROVAL;
  private static final String MALFORMED = "signer-malformed";

  @TempDir private Path directory;
  private SignerHome home;
  private SigningService service;

  @BeforeEach
  void aSignerForTheSourceChains() throws IOException {
    home = SignerHome.of(directory);
    HeldKey.Source unread = new HeldKey.InFile(Path.of("unread"), Optional.empty());
    home.write(
        new SignerSettings(
            NetworkId.TESTNET,
            KEYS.stream().map(key -> new HeldKey(key.publicKey(), unread, false)).toList()));
    approve(Permission.genesis(SOURCE.id()));
    service = open();
  }

  @AfterEach
  void close() {
    service.close();
  }

  static Stream<List<Payload>> aPayloadAndASimilarOne() {
    return Stream.of(
        List.of(
            new Payload.TransferPublic(Actors.v(3), 1, Bytes.EMPTY),
            new Payload.TransferPublic(Actors.v(3), 2, Bytes.EMPTY)),
        List.of(new Payload.CastVote(A, Ballot.NO), new Payload.CastVote(B, Ballot.NO)),
        List.of(new Payload.VoteOnChange(A, Ballot.NO), new Payload.VoteOnChange(A, Ballot.YES)),
        List.of(
            new Payload.ProposeChange(new ValidatorChange.Remove(Actors.v(3))),
            new Payload.ProposeChange(new ValidatorChange.Leave(FIRST))));
  }

  @ParameterizedTest
  @MethodSource("aPayloadAndASimilarOne")
  void anApprovalCoversOnlyItsTransaction(List<Payload> payloads) throws IOException {
    Sign wanted = transaction(0, payloads.getFirst());
    assertThat(answer(wanted)).isEqualTo(ASKS);
    approveTheOnlyRequest();

    assertThat(answer(wanted)).isEqualTo(SIGNED);
    assertThat(answer(transaction(1, payloads.getFirst()))).isEqualTo(ASKS);
    assertThat(answer(transaction(0, payloads.getLast()))).isEqualTo(ASKS);
  }

  @Test
  void oneApprovedYesCoversItsUpgradeAndNoOther() throws IOException {
    assertThat(answer(yes(0, TARGET, TARGET))).isEqualTo(ASKS);
    approveTheOnlyRequest();

    assertThat(answer(yes(0, RIVAL, RIVAL))).isEqualTo(ASKS);
    assertThat(answer(readiness(RIVAL))).isEqualTo(ASKS);
    assertThat(answer(attestation(RIVAL, FIRST))).isEqualTo(ASKS);
    assertThat(service.guard(RIVAL.id().chain(ChainKind.DELTA))).isEmpty();

    assertThat(answer(yes(0, TARGET, TARGET))).isEqualTo(SIGNED);
    assertThat(answer(yes(1, TARGET, TARGET))).isEqualTo(SIGNED);
    assertThat(answer(readiness(TARGET))).isEqualTo(SIGNED);
    assertThat(answer(attestation(TARGET, FIRST))).isEqualTo(SIGNED);
    assertThat(service.guard(TARGET.id().chain(ChainKind.DELTA))).isPresent();
  }

  @Test
  void aNodeCannotShowOtherTermsThanItVotesFor() throws IOException {
    assertThat(answer(yes(0, RIVAL, TARGET))).isEqualTo("signer-unexplained");
    assertThat(new Approvals(home).awaiting()).isEmpty();
  }

  @Test
  void aSecondGenesisIsNotAttestedEvenIfItIsApproved() throws IOException {
    approve(Permission.genesis(TARGET.id()));
    approve(Permission.genesis(RIVAL.id()));
    assertThat(answer(attestation(TARGET, FIRST))).isEqualTo(SIGNED);
    restart();

    assertThat(answer(attestation(RIVAL, FIRST))).isEqualTo("signer-attested-another");
    assertThat(answer(attestation(RIVAL, SECOND))).isEqualTo("signer-attested-another");
    assertThat(answer(attestation(TARGET, FIRST))).isEqualTo(SIGNED);
  }

  @Test
  void refusesWhatItCannotParse() throws IOException {
    Vote vote = new Vote(VoteType.PREVOTE, 5, 0, Optional.of(A), FIRST);

    assertThat(answer(request(FIRST, Bytes.utf8("anything")))).isEqualTo(MALFORMED);
    assertThat(answer(request(SECOND, vote.signingBytes(ALPHA)))).isEqualTo(MALFORMED);
    for (Purpose purpose : Purpose.values()) {
      assertThat(answer(request(FIRST, purpose.signingBytes(ALPHA, vote.canonical()))))
          .as("a prevote as %s", purpose)
          .isEqualTo(MALFORMED);
    }
  }

  @Test
  void refusesAnotherNetworkWithoutAskingTheOperator() throws IOException {
    ChainId mainnet = new ChainId(NetworkId.MAINNET, 0, ChainKind.ALPHA, A);

    assertThat(answer(vote(mainnet, FIRST, 1, A))).isEqualTo("signer-other-network");
    assertThat(new Approvals(home).awaiting()).isEmpty();
  }

  @Test
  void signsAHandshakeUnattended() throws IOException {
    Hello hello =
        Stream.iterate(0, seed -> seed + 1)
            .map(seed -> new Samples(seed).of(Hello.class))
            .filter(any -> any.wanted().chain().network() == NetworkId.TESTNET)
            .findFirst()
            .orElseThrow();
    Bytes transcript =
        new CanonicalWriter()
            .uint(1, 1) // the dialer
            .uint(2, 2) // proves its validator key
            .bytes(3, hello.nodeKey().bytes())
            .bytes(4, hello.nodeKey().bytes())
            .bytes(5, hello.nonce())
            .bytes(6, hello.nonce())
            .message(7, hello)
            .message(8, hello)
            .toBytes();
    Bytes proof = Purpose.HANDSHAKE.signingBytes(hello.wanted().chain(), transcript);

    assertThat(answer(request(FIRST, proof))).isEqualTo(SIGNED);
  }

  private SigningService open() {
    SigningService opened = new SigningService(home);
    KEYS.forEach(opened::hold);
    return opened;
  }

  private void restart() {
    service.close();
    service = open();
  }

  private void approve(Permission permission) throws IOException {
    new Approvals(home).approve(permission, Optional.empty());
  }

  private void approveTheOnlyRequest() throws IOException {
    List<Permission> awaiting = new Approvals(home).awaiting();
    assertThat(awaiting).hasSize(1);
    approve(awaiting.getFirst());
  }

  /** Returns the code of the refusal, or {@link #SIGNED} after checking the signature. */
  private String answer(Sign request) throws IOException {
    SignerMessage answer = service.sign(request, service.judge(request));
    if (answer instanceof SignerMessage.Refused refused) {
      return refused.code();
    }
    KeyPair key = request.key().equals(FIRST) ? KEYS.getFirst() : KEYS.getLast();
    assertThat(answer).isEqualTo(new SignerMessage.Signed(key.sign(request.message())));
    return SIGNED;
  }

  private static GenesisPair successor(long balance) {
    return Pairs.pair(1, COMMITTEE, balance, Optional.of(SOURCE.id().alpha()));
  }

  private static Sign request(PublicKey key, Bytes message) {
    return new Sign(key, message, Optional.empty());
  }

  private static Sign vote(ChainId chain, PublicKey key, long height, Hash block) {
    return request(
        key, new Vote(VoteType.PREVOTE, height, 0, Optional.of(block), key).signingBytes(chain));
  }

  private static Sign transaction(long sequence, Payload payload) {
    return request(FIRST, new Transaction(ALPHA, FIRST, sequence, payload).signingBytes());
  }

  private static ProposalTerms terms(GenesisPair target) {
    return Pairs.terms(SOURCE, target, 100);
  }

  private static Hash proposal(GenesisPair target) {
    return terms(target).id(ALPHA, Actors.v(3), 0);
  }

  /** Votes for the upgrade to {@code target}, and presents the proposal of {@code shown}. */
  private static Sign yes(long sequence, GenesisPair target, GenesisPair shown) {
    Payload submit = new Payload.SubmitProposal(terms(shown));
    return new Sign(
        FIRST,
        transaction(sequence, new Payload.CastVote(proposal(target), Ballot.YES)).message(),
        Optional.of(new Transaction(ALPHA, Actors.v(3), 0, submit).canonical()));
  }

  /** Reports, for the proposal of {@link #TARGET}, that the node has built this genesis. */
  private static Sign readiness(GenesisPair built) {
    return transaction(
        2, new Payload.AttestReadiness(proposal(TARGET), built.id().alpha(), built.id().delta()));
  }

  private static Sign attestation(GenesisPair pair, PublicKey key) {
    return request(key, Attestation.of(pair, key).signingBytes());
  }
}
