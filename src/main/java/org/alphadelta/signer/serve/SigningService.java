package org.alphadelta.signer.serve;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.guard.ChainGuard;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.policy.Ruling;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.policy.SigningPolicy;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.EtcdWatch;
import org.alphadelta.signer.store.GenesisCopies;
import org.alphadelta.signer.store.RefusalLog;
import org.alphadelta.signer.store.SharedStateStore;
import org.alphadelta.signer.store.SignerHome;

/**
 * Answers the requests of all of a validator's nodes. Each answer is one {@link StateTransaction},
 * so several services on one store behave as one. Thread-safe, and every answer may block.
 *
 * <p>An exception means that the disk has failed. The process must then stop.
 */
public final class SigningService implements AutoCloseable {
  /** The most requested upgrades whose genesis the signer stores for its operator. */
  private static final int MAX_REVIEWS = 4;

  /**
   * A request for approval is recorded with its own text, and a revocation is no refusal. The other
   * codes mean that another node of the validator was faster, which can happen at every height.
   */
  private static final Set<String> UNLOGGED =
      Set.of(
          SignerMessage.Refused.REVOKED,
          SignerMessage.Refused.NEEDS_APPROVAL,
          ConsensusRejections.belowWatermark(Position.NONE, Position.NONE).code(),
          ConsensusRejections.conflictsWithSignedMessage(Position.NONE).code());

  private final SignerHome home;
  private final StateStore store;

  /** Empty for a {@link HomeSigner}, whose node chooses it. */
  private final Optional<NetworkId> network;

  private final RefusalLog refusals;
  private final GenesisCopies copies;
  private final Map<PublicKey, Signer> signers = new ConcurrentHashMap<>();
  private final Map<ChainId, Committee> founders = new ConcurrentHashMap<>();
  private final Optional<EtcdWatch> etcd;
  private volatile List<PublicKey> keys;

  /** Whether the only node is this process, whose word that its operator has asked is enough. */
  private final boolean isBuiltIn;

  /** Whether this is the {@link HomeSigner}, which follows its node to any chains that it can. */
  private final boolean trustsNode;

  /** The hash of the last valid certificate. A node repeats it until the operator approves. */
  private volatile Optional<Hash> verified = Optional.empty();

  /**
   * The requests that seem to prove a rollback, and are not committed yet. They are decided before
   * any other, so that a busy store cannot keep a signer from suspending itself.
   */
  private final Set<Function<Decision, SignerMessage>> doubts = new CopyOnWriteArraySet<>();

  /** Serves remote nodes from {@link SignerHome#openState}. */
  public SigningService(SignerHome home) {
    this(home, home.openState(), false);
  }

  /** Returns a service that takes an operator's command to its node for an approval. */
  public static SigningService builtIn(SignerHome home) {
    return new SigningService(home, home.openState(), true);
  }

  /** Takes over a store. The directory supplies the settings, the log and the copies of files. */
  public SigningService(SignerHome home, StateStore store, boolean isBuiltIn) {
    this(
        home,
        store,
        isBuiltIn,
        Optional.of(home.readSettings().network()),
        home.readSettings().publicKeys());
  }

  /** Returns the service of a {@link HomeSigner}. */
  static SigningService inNodeHome(SignerHome home, StateStore store, List<PublicKey> keys) {
    return new SigningService(home, store, true, Optional.empty(), keys);
  }

  private SigningService(
      SignerHome home,
      StateStore store,
      boolean isBuiltIn,
      Optional<NetworkId> network,
      List<PublicKey> keys) {
    this.isBuiltIn = isBuiltIn;
    this.trustsNode = network.isEmpty();
    this.etcd =
        store instanceof SharedStateStore shared
            ? Optional.of(new EtcdWatch(home, shared))
            : Optional.empty();
    this.home = home;
    this.store = store;
    this.network = network;
    this.keys = keys;
    this.refusals = new RefusalLog(home, MonotonicClock.system());
    this.copies = new GenesisCopies(home);
  }

  /**
   * Starts to sign with a key. A key that the settings did not list at first becomes the newest.
   */
  public synchronized void addKey(Signer key) {
    signers.put(key.publicKey(), key);
    keys = Stream.concat(keys.stream(), Stream.of(key.publicKey())).distinct().toList();
  }

  /**
   * Does the work that no request causes. Call it several times a second, from one thread. It
   * blocks for seconds while etcd is away.
   */
  public void poll() {
    etcd.ifPresent(
        watch -> watch.poll(keys.stream().filter(signers::containsKey).toList(), copies));
  }

  SignerMessage.Hello hello() {
    return new SignerMessage.Hello(SignerMessage.VERSION, keys);
  }

  public SignerMessage sign(SignerMessage.Sign request) {
    Signer key = signers.get(request.key());
    return key == null
        ? SignerMessage.Refused.of(SignerRejections.unknownKey(request.key()))
        : answer(decision -> decision.sign(request, key));
  }

  public SignerMessage sign(SignerMessage.SignConsensus asked) {
    PublicKey author = asked.request().message().author();
    Signer key = signers.get(author);
    return key == null
        ? SignerMessage.Refused.of(SignerRejections.unknownKey(author))
        : askGuard(asked.chain(), guard -> guard.sign(asked, key));
  }

  public SignerMessage syncCommitteeAndReturnState(SignerMessage.Recall asked) {
    return askGuard(asked.genesis().chain(), guard -> guard.syncCommitteeAndReturnState(asked));
  }

  private SignerMessage askGuard(ChainId chain, Function<ChainGuard, SignerMessage> question) {
    return answer(
        decision ->
            decision
                .chains
                .findGuard(chain)
                .map(question)
                .orElseGet(() -> SignerMessage.Refused.of(decision.chains.whyNotServed(chain))));
  }

  SignerMessage reportDecisions(SignerMessage.AskDecisions asked) {
    return answer(decision -> decision.report(asked));
  }

  /** Returns a local copy of a public file, which the node verifies. */
  FileMessage.Piece readPiece(FileMessage.Fetch asked) {
    synchronized (copies) {
      Optional<? extends Canonical> file =
          asked.isCertificate()
              ? home.certificates().read(asked.genesis())
              : copies.find(asked.genesis());
      return FileMessage.Piece.cut(
          asked.isCertificate(),
          file.map(Canonical::canonical).orElse(Bytes.EMPTY),
          asked.offset());
    }
  }

  SignerMessage revokeYes(SignerMessage.RevokeYes asked) {
    return answer(
        decision ->
            SignerMessage.Refused.of(
                decision.chains.suspension().orElseGet(() -> decision.votes.revokeYes(asked))));
  }

  /** A pong only informs, so its read is not confirmed, and it never waits for etcd. */
  public SignerMessage.Pong pong() {
    try {
      ValidatorState state = store.readValidator();
      return buildPong(Optional.of(state), state.suspension());
    } catch (StateStore.Busy busy) {
      return buildPong(Optional.empty(), Optional.of(busy.reason()));
    }
  }

  private SignerMessage.Pong buildPong(
      Optional<ValidatorState> state, Optional<Rejection> obstacle) {
    return new SignerMessage.Pong(
        state.stream().flatMap(one -> one.requests().stream()).map(Permission::sentence).toList(),
        keys.stream()
            .flatMap(
                key ->
                    whyCannotSign(key, obstacle)
                        .map(why -> new SignerMessage.UnusableKey(key, why.code(), why.message()))
                        .stream())
            .toList(),
        state.map(one -> one.history().recoveredMillis()).orElse(0L),
        etcd.map(watch -> watch.report(state)));
  }

  private Optional<Rejection> whyCannotSign(PublicKey key, Optional<Rejection> obstacle) {
    Signer held = signers.get(key);
    if (held == null) {
      return Optional.of(SignerRejections.unknownKey(key));
    }
    return obstacle.or(held::reasonUnableToSign);
  }

  /** Acts on the operator's new approvals, and returns the files that a node should send. */
  public SignerMessage applyApprovalsAndListMissingFiles() {
    refusals.flushIfDue();
    return answer(Decision::applyApprovalsAndListMissingFiles);
  }

  /** Verifies a file from a node. Only one is decoded at a time, which limits the memory. */
  SignerMessage importCertificateOrGenesis(boolean isCertificate, Bytes file) {
    synchronized (copies) {
      Optional<SignerMessage> answer =
          isCertificate
              ? UpgradeCertificate.CODEC
                  .decode(file)
                  .toOptional()
                  .map(
                      one ->
                          takeFile(decision -> decision.admission().verifyAndServeIfApproved(one)))
              : Genesis.CODEC
                  .decode(file)
                  .toOptional()
                  .map(
                      one ->
                          takeFile(
                              decision ->
                                  copies.storeIfWanted(one, decision.wantedGenesisHashes())));
      return answer.orElseGet(() -> SignerMessage.Refused.of(SignerRejections.malformed()));
    }
  }

  private SignerMessage takeFile(Function<Decision, Optional<Rejection>> rule) {
    return answer(
        decision ->
            rule.apply(decision)
                .<SignerMessage>map(SignerMessage.Refused::of)
                .orElseGet(FileMessage.Taken::new));
  }

  private Optional<Rejection> verifyOnce(UpgradeCertificate certificate) {
    Optional<Hash> hash = Optional.of(Sha256.plain(certificate.canonical()));
    Optional<Rejection> refusal =
        hash.equals(verified) ? Optional.empty() : ChainAdmission.verify(certificate);
    if (refusal.isEmpty()) {
      verified = hash;
    }
    return refusal;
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

  void logRefusal(SignerMessage.Refused refusal) {
    if (!UNLOGGED.contains(refusal.code())) {
      refusals.add(refusal.rejection());
    }
  }

  /** Closes the store. The dialers must have been closed. */
  @Override
  public void close() {
    refusals.flush();
    store.close();
  }

  /** Returns a rule's answer once it is committed, or a refusal if the store or a token is away. */
  private SignerMessage answer(Function<Decision, SignerMessage> rule) {
    try {
      doubts.forEach(this::decideAndCommit);
      return decideAndCommit(rule);
    } catch (StateStore.Busy busy) {
      return new SignerMessage.Refused(SignerMessage.Refused.BUSY, busy.reason().message());
    } catch (SignerRefused byToken) {
      return SignerMessage.Refused.of(byToken.rejection());
    }
  }

  private SignerMessage decideAndCommit(Function<Decision, SignerMessage> rule) {
    SignerMessage answer =
        StateTransaction.run(
            store, state -> rule.apply(new Decision(state, () -> doubts.add(rule))));
    doubts.remove(rule);
    return answer;
  }

  /** The signer's rules, applied to one attempt of a transaction. */
  private final class Decision {
    private final StateTransaction state;
    private final ServedChains chains;
    private final ApprovalRules approvals;
    private final VoteRules votes;

    Decision(StateTransaction state, Runnable onRollback) {
      this.state = state;
      this.chains = new ServedChains(state, keys, founders, onRollback, trustsNode);
      this.approvals = new ApprovalRules(state, home, false);
      this.votes = new VoteRules(state, approvals);
    }

    private ChainAdmission admission() {
      return new ChainAdmission(
          home,
          network.orElseThrow(),
          chains,
          approvals,
          refusals,
          SigningService.this::verifyOnce);
    }

    /** Checked in each attempt, so that a machine that wakes cannot undo a later command. */
    SignerMessage sign(SignerMessage.Sign request, Signer key) {
      if (isCommand(request) && home.clock().millis() >= request.commandEndsMillis()) {
        return SignerMessage.Refused.of(SignerRejections.commandTooLate());
      }
      SigningPolicy policy =
          new SigningPolicy(
              network.orElseGet(() -> SigningPolicy.networkOf(request)),
              chains::list,
              id -> approvals.findApproved(id).map(Approved::permission),
              approvals::isSigned,
              home.clock());
      return switch (policy.classifyRequest(request)) {
        case Ruling.Never never -> SignerMessage.Refused.of(never.reason());
        case Ruling.Introduction introduction ->
            new SignerMessage.Signed(key.sign(request.message()));
        case Ruling.Unattended unattended -> new SignerMessage.Signed(key.sign(request.message()));
        case Ruling.Successor successor -> signUnless(chains.suspension(), request, key);
        case Ruling.Attended(Permission permission) ->
            signUnless(
                // An approval of exact bytes ends with their signature, so payments leave nothing
                // stored.
                isApprovedByNode(request, permission) && permission.vote().isEmpty()
                    ? chains.suspension()
                    : useApproval(permission, request),
                request,
                key);
        case Ruling.Rotation rotation ->
            signUnless(approveRotation(rotation, request), request, key);
        case Ruling.Attest(Attestation attestation) -> attest(attestation, key);
      };
    }

    private boolean isCommand(SignerMessage.Sign request) {
      return isBuiltIn && request.commandEndsMillis() != 0;
    }

    /** A trusted node needs a command only for a new vote. It repeats all else by itself. */
    private boolean isApprovedByNode(SignerMessage.Sign request, Permission permission) {
      return isCommand(request)
          || (trustsNode && (permission.vote().isEmpty() || approvals.isSigned(permission.id())));
    }

    private ApprovalRules approvalsFor(SignerMessage.Sign request, Permission permission) {
      return new ApprovalRules(state, home, isApprovedByNode(request, permission));
    }

    private static SignerMessage signUnless(
        Optional<Rejection> refusal, SignerMessage.Sign request, Signer key) {
      return refusal
          .<SignerMessage>map(SignerMessage.Refused::of)
          .orElseGet(() -> new SignerMessage.Signed(key.sign(request.message())));
    }

    /**
     * The application alone changes nothing, so the approval can be withdrawn until the transaction
     * is signed.
     */
    private Optional<Rejection> approveRotation(
        Ruling.Rotation rotation, SignerMessage.Sign request) {
      if (!signers.containsKey(rotation.to())) {
        return Optional.of(SignerRejections.unknownKey(rotation.to()));
      }
      for (ValidatorState.ListedSigner other : state.validator().signers()) {
        if (!other.keys().contains(rotation.to())) {
          return Optional.of(SignerRejections.lacksNextKey(other.name(), rotation.to()));
        }
      }
      Permission permission =
          Permission.forRotation(rotation.chain(), rotation.from(), rotation.to());
      if (chains.suspension().isEmpty()
          && approvalsFor(request, permission).findOrTakeCommand(permission).isPresent()) {
        if (!request.key().equals(rotation.from())) {
          return Optional.empty();
        }
        state.edit(next -> next.keys.add(rotation.to()));
      }
      return useApproval(permission, request);
    }

    private Optional<Rejection> useApproval(Permission permission, SignerMessage.Sign request) {
      if (chains.suspension().isPresent()) {
        return chains.suspension();
      }
      if (permission.vote().isPresent()) {
        return new VoteRules(state, approvalsFor(request, permission))
            .recordOrRefuse(permission, request.isAutomatic(), refusals);
      }
      return approvals.tryUse(permission)
          ? Optional.empty()
          : Optional.of(approvals.requestApproval(permission, refusals));
    }

    SignerMessage report(SignerMessage.AskDecisions asked) {
      Optional<SignRecord> record = chains.findGuard(asked.chain()).map(ChainGuard::signingState);
      return new SignerMessage.Decisions(
          asked.proposals().stream()
              .distinct()
              .flatMap(id -> votes.findStandingVote(asked.chain(), id).stream())
              .toList(),
          record.map(one -> one.memory().finalHeight()).orElse(0L),
          record.flatMap(SignRecord::lastHeight).isPresent());
    }

    /** A validator attests one genesis per network and generation, whichever key it uses. */
    private SignerMessage attest(Attestation wanted, Signer key) {
      GenesisPairId pair = wanted.pair();
      for (SignedAttestation signed : state.validator().attestations()) {
        GenesisPairId earlier = signed.attestation().pair();
        if (signed.attestation().equals(wanted)) {
          return new SignerMessage.Signed(signed.signature());
        }
        if (earlier.network() == pair.network()
            && earlier.generation() == pair.generation()
            && !earlier.equals(pair)) {
          return SignerMessage.Refused.of(SignerRejections.attestedAnother(signed.attestation()));
        }
      }
      Optional<Rejection> refusal =
          trustsNode
              ? Optional.empty()
              : admission().verifyAndServeIfApproved(pair).or(() -> checkGenesisPairStored(pair));
      if (refusal.isPresent()) {
        return SignerMessage.Refused.of(refusal.get());
      }
      Signature signature = key.sign(wanted.signingBytes());
      state.edit(next -> next.attestations.add(new SignedAttestation(wanted, signature)));
      return new SignerMessage.Signed(signature);
    }

    /**
     * A signer that serves two pairs of a generation admits the Alpha of one with the Delta of the
     * other. Such a mix would use up the only attestation.
     */
    private Optional<Rejection> checkGenesisPairStored(GenesisPairId pair) {
      if (copies.findPair(pair).isPresent()) {
        return Optional.empty();
      }
      copies.dropDamaged(pair);
      return Optional.of(SignerRejections.needsGenesis(pair));
    }

    SignerMessage applyApprovalsAndListMissingFiles() {
      admission()
          .serveApprovedChainsAndPruneApprovals(
              refusal -> state.afterCommit(() -> refusals.add(refusal)));
      List<ChainId> served = chains.list().chains();
      return new FileMessage.Inventory(
          served,
          served.stream().filter(chain -> !copies.has(chain.genesis())).toList(),
          targetGenesisHeadersOfLatestUpgrades(approvals.listPending().stream())
              .filter(header -> !copies.has(header.hash()))
              .toList());
    }

    List<Hash> wantedGenesisHashes() {
      Stream<GenesisHeader> proposed =
          Stream.concat(
              targetGenesisHeadersOfLatestUpgrades(approvals.listPending().stream()),
              targetGenesisHeadersOfLatestUpgrades(
                  approvals.listApproved().stream().map(Approved::permission)));
      return Stream.concat(
              chains.list().chains().stream().map(ChainId::genesis),
              proposed.map(GenesisHeader::hash))
          .toList();
    }
  }
}
