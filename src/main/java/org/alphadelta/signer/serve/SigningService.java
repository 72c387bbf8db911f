package org.alphadelta.signer.serve;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.disk.HomeLock;

/**
 * Answers the requests of all of a validator's nodes. It locks the signer's directory until it is
 * closed. Thread-safe.
 *
 * <p>A key may refuse to sign. Any other exception means that the disk has failed. The process must
 * then stop.
 */
public final class SigningService implements AutoCloseable {
  /** The most requested upgrades whose genesis the signer stores for its operator. */
  private static final int MAX_REVIEWS = 4;

  private final Approvals approvals;
  private final HomeLock lock;

  private final RefusalLog refusals;
  private final OpenRequests requests;
  private final ServedChains chains;
  private final Dismissals dismissals;
  private final ChainAdmission admission;
  private final Attester attester;
  private final GenesisCopies copies;
  private final SigningPolicy policy;
  private final long recoveredMillis;
  private final Map<PublicKey, Signer> signers = new ConcurrentHashMap<>();
  private volatile List<PublicKey> keys;

  /** Fails with exit code 10 if another process has the directory, or a signing file is damaged. */
  public SigningService(SignerHome home) throws IOException {
    this.keys = home.readSettings().publicKeys();

    this.lock = HomeLock.acquire(home.layout());
    try {
      this.recoveredMillis = home.signingHistoryCompleteMarker().recoveredMillis();
      this.chains = new ServedChains(home, key -> keys.contains(key));
    } catch (IOException | RuntimeException damage) {
      lock.close();
      throw damage;
    }
    this.approvals = new Approvals(home);
    this.refusals = new RefusalLog(home, MonotonicClock.system());
    this.requests = new OpenRequests(approvals, refusals);
    this.dismissals = new Dismissals(home, approvals, chains);
    this.admission = new ChainAdmission(chains, approvals, requests, refusals, () -> keys);
    this.attester = new Attester(home, admission);
    this.copies = new GenesisCopies(home);
    this.policy =
        new SigningPolicy(
            chains.network(),
            chains::list,
            id -> approvals.findApproved(id).map(Approvals.Approved::permission),
            approvals::isSigned,
            home.clock());
  }

  /**
   * Starts to sign with a key. A key that the settings did not list at first becomes the newest.
   */
  public synchronized void addKey(Signer key) {
    signers.put(key.publicKey(), key);
    keys = Stream.concat(keys.stream(), Stream.of(key.publicKey())).distinct().toList();
  }

  SignerMessage.Hello hello() {
    return new SignerMessage.Hello(SignerMessage.VERSION, keys);
  }

  Ruling classifyRequest(SignerMessage.Sign request) {
    return policy.classifyRequest(request);
  }

  /**
   * Answers a request, given the result of {@link #classifyRequest}. This may block on the disk.
   */
  SignerMessage sign(SignerMessage.Sign request, Ruling ruling) throws IOException {
    Signer key = signers.get(request.key());
    if (key == null) {
      return SignerMessage.Refused.of(SignerRejections.unknownKey(request.key()));
    }
    return switch (ruling) {
      case Ruling.Never never -> SignerMessage.Refused.of(never.reason());
      case Ruling.Introduction introduction ->
          new SignerMessage.Signed(key.sign(request.message()));
      case Ruling.Unattended unattended -> new SignerMessage.Signed(key.sign(request.message()));

      case Ruling.Attended(Permission permission) -> signIfApproved(permission, request, key);
      case Ruling.Rotation rotation -> signRotation(rotation, request, key);
      case Ruling.Attest(Attestation attestation) -> attester.attest(attestation, key, keys);
    };
  }

  /**
   * The application alone changes nothing, so the approval can be withdrawn until the transaction
   * is signed.
   */
  private SignerMessage signRotation(
      Ruling.Rotation rotation, SignerMessage.Sign request, Signer key) {
    if (!signers.containsKey(rotation.to())) {
      return SignerMessage.Refused.of(SignerRejections.unknownKey(rotation.to()));
    }
    Permission permission =
        Permission.forRotation(rotation.chain(), rotation.from(), rotation.to());
    boolean isApplication = !request.key().equals(rotation.from());
    return isApplication
            && chains.suspension().isEmpty()
            && approvals.findApproved(permission.id()).isPresent()
        ? new SignerMessage.Signed(key.sign(request.message()))
        : signIfApproved(permission, request, key);
  }

  /** The key signs first, so that an absent token leaves the approval unused. */
  private SignerMessage signIfApproved(
      Permission permission, SignerMessage.Sign request, Signer key) {
    if (chains.suspension().isPresent()) {
      return SignerMessage.Refused.of(chains.suspension().orElseThrow());
    }
    if (approvals.findApproved(permission.id()).isPresent()) {
      Signature signature = key.sign(request.message());
      if (approvals.tryUse(permission.id())) {
        return new SignerMessage.Signed(signature);
      }
    }
    return SignerMessage.Refused.of(
        approvals.isDismissed(permission.id())
            ? SignerRejections.dismissed(permission.id())
            : requests.requestApproval(permission));
  }

  SignerMessage onAskDismissal(SignerMessage.AskDismissal asked) {
    return SignerMessage.Refused.of(
        chains.suspension().orElseGet(() -> dismissals.lookUpYesVoteStatus(asked)));
  }

  SignerMessage sign(SignerMessage.SignConsensus asked) throws IOException {
    PublicKey author = asked.request().message().author();
    Signer key = signers.get(author);
    if (key == null) {
      return SignerMessage.Refused.of(SignerRejections.unknownKey(author));
    }
    Optional<ChainGuard> guard = chains.findGuard(asked.chain());
    return guard.isPresent() ? guard.get().sign(asked, key) : notServedRefusal(asked.chain());
  }

  SignerMessage syncCommitteeAndReturnState(SignerMessage.Recall asked) throws IOException {
    ChainId chain = asked.genesis().chain();
    Optional<ChainGuard> guard = chains.findGuard(chain);
    return guard.isPresent()
        ? guard.get().syncCommitteeAndReturnState(asked)
        : notServedRefusal(chain);
  }

  private SignerMessage notServedRefusal(ChainId chain) {
    return SignerMessage.Refused.of(chains.whyNotServed(chain));
  }

  SignerMessage.Pong pong() {
    return new SignerMessage.Pong(
        requests.all().stream()
            .limit(SignerMessage.MAX_AWAITING)
            .map(Permission::sentence)
            .toList(),
        keys.stream()
            .flatMap(
                key ->
                    whyCannotSign(key)
                        .map(why -> new SignerMessage.UnusableKey(key, why.code(), why.message()))
                        .stream())
            .toList(),
        recoveredMillis);
  }

  private Optional<Rejection> whyCannotSign(PublicKey key) {
    Signer held = signers.get(key);
    if (held == null) {
      return Optional.of(SignerRejections.unknownKey(key));
    }
    return chains.suspension().or(held::reasonUnableToSign);
  }

  /** Acts on the operator's new approvals, and returns the files that a node should send. */
  FileMessage.Inventory applyApprovalsAndListMissingFiles() throws IOException {
    admission.serveApprovedChainsAndPruneApprovals();
    dismissals.storeStartHeightsOfNewChains();
    refusals.flushIfDue();
    List<ChainId> served = chains.list().chains();
    return new FileMessage.Inventory(
        served,
        served.stream().filter(chain -> !copies.has(chain.genesis())).toList(),
        targetGenesisHeadersOfLatestUpgrades(requests.all().stream())
            .filter(header -> !copies.has(header.hash()))
            .toList());
  }

  /** Verifies a file from a node. Only one is decoded at a time, which limits the memory. */
  Optional<Rejection> importCertificateOrGenesis(boolean isCertificate, Bytes file)
      throws IOException {
    synchronized (admission) {
      Optional<Rejection> malformed = Optional.of(SignerRejections.malformed());
      if (isCertificate) {
        Optional<UpgradeCertificate> certificate =
            UpgradeCertificate.CODEC.decode(file).toOptional();
        return certificate.isPresent()
            ? admission.verifyAndServeIfApproved(certificate.get())
            : malformed;
      }
      Optional<Genesis> genesis = Genesis.CODEC.decode(file).toOptional();
      return genesis.isPresent()
          ? copies.storeIfWanted(genesis.get(), wantedGenesisHashes())
          : malformed;
    }
  }

  private List<Hash> wantedGenesisHashes() {
    Stream<GenesisHeader> proposed =
        Stream.concat(
            targetGenesisHeadersOfLatestUpgrades(requests.all().stream()),
            targetGenesisHeadersOfLatestUpgrades(
                approvals.listApproved().stream().map(Approvals.Approved::permission)));
    return Stream.concat(
            chains.list().chains().stream().map(ChainId::genesis),
            proposed.map(GenesisHeader::hash))
        .toList();
  }

  /** Returns the genesis headers of the last few upgrades among these permissions. */
  private static Stream<GenesisHeader> targetGenesisHeadersOfLatestUpgrades(
      Stream<Permission> permissions) {
    return permissions
        .flatMap(permission -> permission.upgrade().stream())
        .toList()
        .reversed()
        .stream()
        .limit(MAX_REVIEWS)
        .flatMap(
            upgrade -> Stream.of(upgrade.terms().alphaHeader(), upgrade.terms().deltaHeader()));
  }

  /** Records a refusal. {@link OpenRequests} records those that name a request, with its text. */
  void logRefusal(SignerMessage.Refused refusal) {
    if (!refusal.code().equals(SignerMessage.Refused.NEEDS_APPROVAL)) {
      refusals.add(refusal.rejection());
    }
  }

  /** Releases the directory. The dialers must have been closed. */
  @Override
  public void close() {
    refusals.flush();
    chains.close();
    lock.close();
  }
}
