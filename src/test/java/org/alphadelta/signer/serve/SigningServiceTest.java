package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SECOND;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.attestation;
import static org.alphadelta.signer.serve.SignerStage.readiness;
import static org.alphadelta.signer.serve.SignerStage.request;
import static org.alphadelta.signer.serve.SignerStage.transaction;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.SignerMessage.Sign;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.store.SignerLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays a hostile node against a signer that holds two keys of one validator. */
class SigningServiceTest {
  private static final Hash A = Sha256.plain(Bytes.utf8("a"));
  private static final Hash B = Sha256.plain(Bytes.utf8("b"));
  private static final String MALFORMED = "signer-malformed";
  @TempDir private Path directory;
  private SignerStage signer;

  @BeforeEach
  void start() throws IOException {
    signer = SignerStage.onSource(directory.resolve("signer"));
  }

  @AfterEach
  void close() {
    signer.close();
  }

  private static Sign rotation(PublicKey to) {
    Application next = Application.sign(SignerStage.ALPHA, Actors.pair(to), Optional.of(FIRST));
    return transaction(3, new Payload.ProposeChange(new ValidatorChange.Rotate(FIRST, next)));
  }

  @Test
  void oneApprovalCoversOneRotationToAKeyOfTheSigner() throws IOException {
    Sign application =
        request(
            SECOND,
            Application.signingBytes(
                SignerStage.ALPHA, SECOND, Optional.of(FIRST), Optional.empty()));
    Hash id = signer.approve(application);

    assertThat(signer.answer(application)).isEqualTo(DONE);
    assertThat(signer.approvals.findApproved(id).orElseThrow().isUsed()).isFalse();
    assertThat(signer.answer(rotation(SECOND))).isEqualTo(DONE);
    assertThat(signer.approvals.findApproved(id).orElseThrow().isUsed()).isTrue();
    assertThat(signer.answer(rotation(Actors.v(7)))).isEqualTo(SignerRefused.UNKNOWN_KEY);
    signer.service.addKey(Actors.pair(7));
    assertThat(signer.answer(rotation(Actors.v(7)))).isEqualTo(ASKS);
  }

  static Stream<List<Payload>> aPayloadAndASimilarOne() {
    return Stream.of(
        List.of(
            new Payload.TransferPublic(Actors.v(3), 1, Bytes.EMPTY),
            new Payload.TransferPublic(Actors.v(3), 2, Bytes.EMPTY)),
        List.of(new Payload.CastVote(A, Ballot.NO), new Payload.CastVote(B, Ballot.NO)),
        List.of(new Payload.VoteOnChange(A, Ballot.NO), new Payload.VoteOnChange(A, Ballot.YES)),
        List.of(
            new Payload.ProposeChange(new ValidatorChange.Remove(Actors.v(3), Optional.empty())),
            new Payload.ProposeChange(new ValidatorChange.Leave(FIRST))));
  }

  @ParameterizedTest
  @MethodSource("aPayloadAndASimilarOne")
  void anApprovalCoversOnlyItsTransaction(List<Payload> payloads) throws IOException {
    Sign wanted = transaction(0, payloads.getFirst());
    assertThat(signer.answer(wanted)).isEqualTo(ASKS);
    signer.approveTheOnlyRequest();

    Sign later = transaction(1, payloads.getFirst());
    assertThat(signer.answer(later)).isEqualTo(ASKS);
    assertThat(signer.answer(transaction(0, payloads.getLast()))).isEqualTo(ASKS);
    assertThat(signer.answer(wanted)).isEqualTo(DONE);

    // Only a vote stands once it is signed; see VoteRulesTest.
    boolean isVote =
        payloads.getFirst() instanceof Payload.CastVote
            || payloads.getFirst() instanceof Payload.VoteOnChange;
    assertThat(signer.answer(later)).isEqualTo(isVote ? DONE : ASKS);
    assertThat(signer.answer(transaction(0, payloads.getLast()))).isNotEqualTo(DONE);
  }

  @Test
  void refusesWhatItCannotParse() throws IOException {
    Vote vote = new Vote(VoteType.PREVOTE, 5, 0, Optional.of(A), FIRST);

    assertThat(signer.answer(request(FIRST, Bytes.utf8("anything")))).isEqualTo(MALFORMED);
    assertThat(signer.answer(request(SECOND, vote.signingBytes(ALPHA)))).isEqualTo(MALFORMED);
    for (Purpose purpose : Purpose.values()) {
      assertThat(signer.answer(request(FIRST, purpose.signingBytes(ALPHA, vote.canonical()))))
          .as("a prevote as %s", purpose)
          .isEqualTo(MALFORMED);
    }
  }

  @Test
  void refusesAnotherNetworkWithoutAskingTheOperator() throws IOException {
    ChainId mainnet = new ChainId(NetworkId.MAINNET, 0, ChainKind.ALPHA, A);

    assertThat(
            signer.answer(
                request(
                    FIRST,
                    Application.signingBytes(mainnet, FIRST, Optional.empty(), Optional.empty()))))
        .isEqualTo("signer-other-network");
    assertThat(signer.approvals.listPending()).isEmpty();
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

    assertThat(signer.answer(request(FIRST, proof))).isEqualTo(DONE);
  }

  @Test
  void anApprovedYesCoversItsResendingAndItsReadiness() throws IOException {
    signer.vote(TARGET);
    assertThat(signer.answer(yes(1, TARGET, TARGET))).isEqualTo(DONE);
    assertThat(signer.answer(readiness(TARGET))).isEqualTo(DONE);
    assertThat(signer.answer(yes(0, RIVAL, RIVAL))).isEqualTo(ASKS);
    assertThat(signer.answer(readiness(RIVAL))).isEqualTo(ASKS);
  }

  @Test
  void aNodeCannotShowOtherTermsThanItVotesFor() throws IOException {
    ProposalTerms disguised =
        Records.with(SignerStage.terms(RIVAL), "alphaHeader", TARGET.alpha().header());
    assertThat(signer.answer(yes(0, RIVAL, TARGET))).isEqualTo("signer-unexplained");
    assertThat(signer.answer(yes(0, disguised, disguised))).isEqualTo("signer-unexplained");
    assertThat(signer.approvals.listPending()).isEmpty();
  }

  static Stream<Sign> attended() {
    return Stream.of(yes(0, TARGET, TARGET), transaction(0, new Payload.TransferPublic(SECOND, 1)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("attended")
  void anApprovalExpiresAndCanBeWithdrawn(Sign request) throws IOException {
    Hash id = signer.approve(request);
    signer.pass(SignerStage.LIFETIME);
    assertThat(signer.answer(request)).isEqualTo(ASKS);
    signer.service.applyApprovalsAndListMissingFiles();

    signer.approvals.withdraw(signer.approve(request));
    assertThat(signer.answer(request)).isEqualTo(ASKS);
    assertThat(signer.events(id))
        .containsExactly(
            SignerLog.Event.APPROVED,
            SignerLog.Event.EXPIRED,
            SignerLog.Event.APPROVED,
            SignerLog.Event.WITHDRAWN);
  }

  @Test
  void aWithdrawalDuringTheSignatureKeepsItFromTheNode() throws IOException {
    Hash id = signer.approve(yes(0, TARGET, TARGET));
    signer.service.addKey(
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return FIRST;
          }

          @Override
          public Signature sign(Bytes message) {
            signer.approvals.withdraw(id);
            return Actors.pair(1).sign(message);
          }
        });
    assertThat(signer.answer(yes(0, TARGET, TARGET))).isEqualTo(ASKS);
  }

  @Test
  void attestsOnlyAfterItHasTheGenuineBytes() throws IOException {
    GenesisPair forged =
        new GenesisPair(
            new Genesis(SOURCE.alpha().header(), RIVAL.alpha().parameters()), SOURCE.delta());
    assertThat(signer.send(forged)).isEqualTo("signer-wrong-genesis");
    assertThat(signer.answer(attestation(forged, FIRST))).isEqualTo("signer-needs-genesis");
    assertThat(signer.send(SOURCE)).isEqualTo(DONE);

    assertThat(signer.answer(attestation(SOURCE, FIRST))).isEqualTo(DONE);
  }

  @Test
  void aSecondGenesisIsNotAttestedEvenIfItIsApproved() throws IOException {
    GenesisPair second = Pairs.testnet(3);
    signer.approve(Permission.forGenesis(second.id()));
    assertThat(List.of(signer.send(SOURCE), signer.send(second))).containsOnly(DONE);
    assertThat(signer.answer(attestation(new GenesisPair(SOURCE.alpha(), second.delta()), FIRST)))
        .isEqualTo("signer-needs-genesis");
    assertThat(signer.answer(attestation(SOURCE, FIRST))).isEqualTo(DONE);
    signer.restart();

    assertThat(signer.answer(attestation(second, FIRST))).isEqualTo("signer-attested-another");
    assertThat(signer.answer(attestation(second, SECOND))).isEqualTo("signer-attested-another");
    assertThat(signer.answer(attestation(SOURCE, FIRST))).isEqualTo(DONE);
  }

  @Test
  void aNodeCannotFillTheMemoryOrTheDisk() throws IOException {
    Bytes zeros = Bytes.of(new byte[FileMessage.PIECE_BYTES]);
    List<FileMessage.Piece> endless =
        IntStream.rangeClosed(0, FileMessage.MAX_FILE_BYTES / zeros.length())
            .mapToObj(index -> new FileMessage.Piece(true, index * zeros.length(), zeros, false))
            .toList();
    assertThat(signer.send(endless)).isEqualTo(MALFORMED);
    assertThat(signer.send(RIVAL)).isEqualTo("signer-wrong-genesis");

    for (int sequence = 0; sequence <= SignerMessage.MAX_AWAITING; sequence++) {
      assertThat(signer.answer(transaction(sequence, new Payload.CastVote(A, Ballot.NO))))
          .isEqualTo(ASKS);
    }
    assertThat(signer.approvals.listPending()).hasSize(SignerMessage.MAX_AWAITING);
  }

  @Test
  void aRandomFileIsRefusedWithoutStoppingTheSigner() throws IOException {
    for (int seed = 0; seed < 10; seed++) {
      UpgradeCertificate random =
          Records.with(
              new Samples(seed).of(UpgradeCertificate.class), "source", SOURCE.alpha().header());
      assertThat(signer.send(random)).isEqualTo("signer-invalid-certificate");
      assertThat(signer.send(FileMessage.Piece.of(new Samples(seed).of(Genesis.class))))
          .isEqualTo("signer-wrong-genesis");
    }
  }
}
