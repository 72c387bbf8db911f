package org.alphadelta.signer.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.signer.CertifiedHeader;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.SignerMessage.Sign;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;
import org.alphadelta.signer.store.SignerSettings;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.signing.Recovery;

/**
 * A signer on a real disk with two keys of validator 1, and the requests that a hostile node can
 * send it.
 */
public final class SignerStage implements AutoCloseable {
  public static final String DONE = "done";
  public static final String ASKS = SignerMessage.Refused.NEEDS_APPROVAL;
  public static final Duration LIFETIME = Duration.ofHours(1);
  public static final int ACTIVATION = 30;
  public static final PublicKey FIRST = Actors.v(1);
  public static final PublicKey SECOND = Actors.v(6);
  public static final GenesisPair SOURCE = Pairs.testnet(4);
  public static final GenesisPair TARGET = Pairs.successor(SOURCE, 4, 1000);
  public static final GenesisPair RIVAL = Pairs.successor(SOURCE, 4, 2000);
  public static final ChainId ALPHA = SOURCE.id().chain(ChainKind.ALPHA);
  public static final UpgradeCertificate CERTIFICATE = certificate(TARGET, 1, 2, 3);

  public final SignerHome home;
  public final Approvals approvals;
  public SigningService service;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(InstantSource.system().instant());

  /** Creates a signer that serves no chain yet. */
  public SignerStage(Path directory) throws IOException {
    home = new SignerHome(new FileDisk(), directory, now::get);
    home.write(settings());
    try (StateStore store = home.openState()) {
      StateMaintenance.declareNeverSigned(store);
    }
    approvals = new Approvals(home);
    service = open(home);
  }

  /** Serves from a given store. */
  public SignerStage(SignerHome home, StateStore store) {
    this(home, store, false);
  }

  public SignerStage(SignerHome home, StateStore store, boolean isBuiltIn) {
    this.home = home;
    approvals = new Approvals(home, store, () -> {});
    service = new SigningService(home, store, isBuiltIn);
    for (PublicKey key : List.of(FIRST, SECOND)) {
      service.addKey(Actors.pair(key));
    }
  }

  public static SignerSettings settings() {
    HeldKey.Source unread = new HeldKey.InFile(Path.of("unread"), Optional.empty());
    return new SignerSettings(
        NetworkId.TESTNET, Stream.of(FIRST, SECOND).map(key -> new HeldKey(key, unread)).toList());
  }

  public static SignerStage onSource(Path directory) throws IOException {
    SignerStage stage = new SignerStage(directory);
    stage.approve(Permission.forGenesis(SOURCE.id()));
    return stage;
  }

  public static SigningService open(SignerHome home) throws IOException {
    SigningService opened = new SigningService(home);
    Stream.of(FIRST, SECOND).forEach(key -> opened.addKey(Actors.pair(key)));
    return opened;
  }

  public void restart() throws IOException {
    service.close();
    service = open(home);
  }

  public void recover(Recovery recovery) throws IOException {
    service.close();
    try (StateStore store = home.openState()) {
      StateMaintenance.recover(store, recovery, List.of());
    }
    service = open(home);
  }

  public void pass(Duration time) {
    now.updateAndGet(before -> before.plus(time));
  }

  public Hash approve(Permission permission) throws IOException {
    approvals.approve(permission, LIFETIME);
    service.applyApprovalsAndListMissingFiles();
    return permission.id();
  }

  public Hash approve(Sign request) throws IOException {
    assertThat(answer(request)).isEqualTo(ASKS);
    return approveTheOnlyRequest();
  }

  public Hash approveTheOnlyRequest() throws IOException {
    assertThat(approvals.listPending()).hasSize(1);
    return approve(approvals.listPending().getFirst());
  }

  /** Approves and signs a Yes, and returns the approval's id. */
  public Hash vote(GenesisPair target) throws IOException {
    Hash id = approve(yes(0, target, target));
    assertThat(answer(yes(0, target, target))).isEqualTo(DONE);
    return id;
  }

  /** Returns the code of the refusal, or {@link #DONE} after checking the signature. */
  public String answer(Sign request) throws IOException {
    SignerMessage answer = service.sign(request);
    if (answer instanceof SignerMessage.Signed(Signature signature)) {
      assertThat(signature).isEqualTo(Actors.pair(request.key()).sign(request.message()));
    }
    return code(answer);
  }

  public String send(UpgradeCertificate certificate) throws IOException {
    return send(FileMessage.Piece.of(certificate));
  }

  public String send(GenesisPair pair) throws IOException {
    return send(
        Stream.of(pair.alpha(), pair.delta())
            .flatMap(one -> FileMessage.Piece.of(one).stream())
            .toList());
  }

  public String send(List<FileMessage.Piece> pieces) throws IOException {
    FileReceiver receiver = new FileReceiver(service);
    for (FileMessage.Piece piece : pieces) {
      if (receiver.answer(piece) instanceof SignerMessage.Refused refused) {
        return refused.code();
      }
    }
    return DONE;
  }

  /** Shows changes of the source Alpha's committee, and returns its last signable height. */
  public Optional<Long> mark(CommitteeChange... changes) throws IOException {
    SignerMessage answer =
        service.syncCommitteeAndReturnState(
            new SignerMessage.Recall(
                SOURCE.alpha().header(), SOURCE.committee(), List.of(changes), Optional.empty()));
    assertThat(code(answer)).isEqualTo(DONE);
    return ((SignerMessage.State) answer).record().lastHeight();
  }

  /** Asks for a prevote at height 1, or after a parent. */
  public String prevote(Genesis chain, Optional<CertifiedHeader> parent) throws IOException {
    service.syncCommitteeAndReturnState(
        new SignerMessage.Recall(
            chain.header(), chain.parameters().committee(), List.of(), Optional.empty()));
    Vote vote =
        new Vote(
            VoteType.PREVOTE,
            parent.map(block -> block.header().height()).orElse(0L) + 1,
            0,
            Optional.empty(),
            FIRST);
    return code(
        service.sign(
            new SignerMessage.SignConsensus(
                chain.header().chain(),
                SignRequest.of(vote, Optional.empty(), List.of()),
                parent)));
  }

  /** Asks what a node asks first when its operator types a No. */
  public static void revokeYes(SigningService service) {
    service.revokeYes(new SignerMessage.RevokeYes(ALPHA, CERTIFICATE.proposal(), 1));
  }

  public List<SignerLog.Event> events(Hash id) throws IOException {
    return new SignerLog(home)
        .readEntries().stream()
            .filter(entry -> entry.subject().equals(id.hex()))
            .map(SignerLog.Entry::event)
            .toList();
  }

  @Override
  public void close() {
    service.close();
  }

  public static String code(SignerMessage answer) {
    return answer instanceof SignerMessage.Refused refused ? refused.code() : DONE;
  }

  public static UpgradeCertificate certificate(GenesisPair target, Integer... voters) {
    UpgradeCertificate signedByAll = Pairs.certificate(SOURCE, target, ACTIVATION, List.of(voters));
    return Records.with(signedByAll, "commit", commit(signedByAll.activation()));
  }

  /**
   * Certifies a block without this validator, whose signer would take it for proof of a rollback.
   */
  public static CommitCertificate commit(Header header) {
    return TestChains.commit(
        ALPHA, header.height(), 0, header.hash(), List.of(Actors.v(2), Actors.v(3), Actors.v(4)));
  }

  public static Sign request(PublicKey key, Bytes message) {
    return new Sign(key, message, Optional.empty(), 0, false);
  }

  public static Sign transaction(long sequence, Payload payload) {
    return request(FIRST, new Transaction(ALPHA, FIRST, sequence, payload).signingBytes());
  }

  public static ProposalTerms terms(GenesisPair target) {
    return Records.with(Pairs.terms(SOURCE, target, ACTIVATION), "readinessRequired", false);
  }

  /** Votes for the upgrade to {@code target}, and presents the proposal of {@code shown}. */
  public static Sign yes(long sequence, GenesisPair target, GenesisPair shown) {
    return yes(sequence, terms(target), terms(shown));
  }

  public static Sign yes(long sequence, ProposalTerms voted, ProposalTerms shown) {
    return new Sign(
        FIRST,
        transaction(sequence, new Payload.CastVote(voted.id(ALPHA, FIRST, 0), Ballot.YES))
            .message(),
        Optional.of(
            new Transaction(ALPHA, FIRST, 0, new Payload.SubmitProposal(shown)).canonical()),
        0,
        false);
  }

  /** Reports, for the proposal of {@link #TARGET}, that the node has built this genesis. */
  public static Sign readiness(GenesisPair built) {
    return transaction(
        2,
        new Payload.AttestReadiness(
            CERTIFICATE.proposal(), built.id().alpha(), built.id().delta()));
  }

  public static Sign attestation(GenesisPair pair, PublicKey key) {
    return request(key, new Attestation(pair.id(), key).signingBytes());
  }
}
