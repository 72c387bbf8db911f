package org.alphadelta.node.chain.ledger;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.monitor.ChainLag;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.LivenessTracker;
import org.alphadelta.node.metrics.DiskMetrics;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.OpenStores;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.AlphaBlock;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.OwnSignatures;
import org.alphadelta.protocol.ledger.SyncRule;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.genesis.TrustStore;

/**
 * Owns one chain's blocks and state. It builds and validates blocks for consensus, and executes and
 * stores final blocks. It never talks to peers; {@code BlockFetcher} and {@code BlockServer} do
 * that.
 */
public final class ChainLedger extends AbstractOnMessageBehavior<ChainLedger.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Asks the ledger to validate a block proposed for the next height. The reply is {@link
   * Validated}. A Delta block refers to an Alpha block, so its reply is delayed until this node has
   * executed that Alpha block.
   */
  public record Validate(
      BlockExecutor.Candidate candidate, Optional<Block> decoded, ActorRef<Answer> replyTo)
      implements Command {}

  /** Builds the next block from candidate transactions. The reply is {@link Built}. */
  public record Build(
      long height, int round, List<SignedTransaction> candidates, ActorRef<Answer> replyTo)
      implements Command {}

  /** A reply from the ledger to the consensus actor. */
  public sealed interface Answer extends LocalMessage {}

  /** The result of validating a block. {@code refusal} is empty if the block is valid. */
  public record Validated(long height, Hash id, Optional<Rejection> refusal) implements Answer {}

  /**
   * A block to propose.
   *
   * @param afterParentMillis this machine's clock minus the parent's timestamp; empty after the
   *     genesis, which has none
   */
  public record Built(
      long height,
      int round,
      Block block,
      Bytes body,
      Optional<Long> afterParentMillis,
      Duration emptyBlockInterval)
      implements Answer {}

  /** Consensus has decided this block. */
  public record Decided(Bytes body, CommitCertificate certificate) implements Command {}

  /**
   * The Alpha chain has executed a new block, so Delta blocks that refer to it can now be
   * validated. Only Delta's ledger receives this message.
   */
  public record AlphaAdvanced() implements Command {}

  /** Applies fetched blocks that have passed {@link SyncRule}. The reply is {@link Taken}. */
  public record Take(BlockBatch batch, ActorRef<Taken> replyTo) implements Command {}

  /** The chain head after a {@link Take}. It is unchanged if the batch cannot be applied yet. */
  public record Taken(ChainHead head) implements LocalMessage {}

  private record RetryDue() implements Command {}

  /** Continues verifying the transaction signatures of a proposed block. */
  private record CheckDue(ProposedBlock block) implements Command {}

  /** Notifications from the ledger to its {@code ChainPair}. */
  public sealed interface Notification extends LocalMessage {}

  /**
   * Reports that the ledger has executed and synced a block or a batch, so a receiver does not see
   * every height. Also sent once when the chain is opened.
   *
   * @param next the context of the next block, against which the mempool checks new transactions
   * @param included the transactions of the new blocks
   * @param own this validator's votes in the last block's commit certificate. Before consensus
   *     signs again, it checks that its own record of signed messages is not behind these votes.
   * @param signers the members that have made the blocks
   */
  public record Advanced(
      ChainKind kind,
      View view,
      BlockContext next,
      List<SignedTransaction> included,
      List<SignedVote> own,
      List<PublicKey> signers)
      implements Notification {}

  /**
   * Consensus has decided a block that the ledger cannot apply yet. It is a Delta block whose Alpha
   * block is missing, or only {@code CheckpointGuard} can tell whether it is true.
   */
  public record Postponed(ChainKind kind, CertifiedBlock decided) implements Notification {}

  /** The estimate of {@code MemberClocks}. The ledger passes it on from {@code BlockFetcher}. */
  public record ClockCompared(long aheadMillis) implements Command, Notification {}

  /** Why {@code BlockFetcher} holds the next block back, if it does. The ledger passes this on. */
  public record SyncHeld(ChainKind kind, Optional<Freshness.State> why)
      implements Command, Notification {}

  /** The fetcher's report, which the ledger passes on. */
  public record Reported(ChainKind kind, ChainLag lag) implements Command, Notification {}

  /** {@code BlockFetcher} has proof that the stored blocks do not lead to the pinned block. */
  public record PinContradicted(Rejection why) implements Command {}

  /**
   * The committee has certified a block that this node finds invalid, or that contradicts the pin
   * file. The chain cannot go on.
   */
  public record Contradicted(ChainKind kind, String reason, boolean isAgainstPin)
      implements Notification {}

  /** This build lacks the version of the rules for the next block. The chain cannot go on. */
  public record RulesUnknown(String reason) implements Notification {}

  /** A reader on any thread has found damage in the block store. The node must stop. */
  public record Damaged(String reason) implements Notification {}

  /**
   * The chain's newest state together with its block store.
   *
   * @param signed this validator's newest precommit in a certificate, if any. The store may have
   *     dropped that certificate since.
   */
  public record View(Genesis genesis, ChainHead head, BlockStore store, List<SignedVote> signed)
      implements HeadView {
    /** Returns the height of {@link #signed}, or 0. */
    public long signedHeight() {
      return signed.isEmpty() ? 0 : signed.getFirst().vote().height();
    }

    /** Spares the hash of the genesis header. */
    @Override
    public ChainId chain() {
      return head.chain();
    }
  }

  /**
   * The interval at which the ledger retries proposed blocks that it could not validate yet, such
   * as a Delta block that refers to an Alpha block that is not executed yet.
   */
  private static final Duration RETRY_EVERY = Duration.ofMillis(150);

  private final TimerScheduler<Command> timers;
  private final ProcessorDemand demand;
  private final SignatureVerifier verifier;
  private final InstantSource clock;
  private final MonotonicClock monotonic;
  private final NodeMetrics metrics;
  private final Genesis genesis;
  private final BlockStore store;
  private final AlphaView alpha;
  private final ActorRef<Notification> pair;
  private final Function<Committee, Optional<PublicKey>> selfIn;
  private final Optional<BlockPin> pin;
  private final TrustStore trust;
  private final OpenStores stores;
  private final Predicate<ChainHead> isUnproven;
  private final BlockExecutor executor;
  private final OwnSignatures own;

  /** The consensus actor, which receives the results of validation. */
  private Optional<ActorRef<Answer>> consensus = Optional.empty();

  private ChainHead head;
  private List<SignedVote> signed = List.of();

  /**
   * A certified block that has failed. If the node goes on, the fetcher offers it again and again.
   */
  private Optional<Hash> invalid = Optional.empty();

  public static Behavior<Command> create(
      ChainEnvironment environment, StoredChain chain, ActorRef<Notification> pair) {
    return WithTimers.setup(
        (context, timers) -> new ChainLedger(context, timers, environment, chain, pair));
  }

  private ChainLedger(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      StoredChain chain,
      ActorRef<Notification> pair) {
    super(context);
    this.timers = timers;
    this.demand = environment.node().processorDemand();
    this.verifier = environment.node().verifier();
    this.clock = environment.clock();
    this.monotonic = environment.monotonicClock();
    this.metrics = environment.node().metrics();
    this.genesis = chain.genesis();
    this.head = chain.head();
    this.store = chain.store();
    this.alpha = chain.alpha();
    this.pair = pair;
    this.selfIn = environment::findOwnKeyIn;
    this.pin = environment.node().pins().pinnedBlock(head.chain());
    this.trust = environment.node().trust();
    this.stores = environment.node().stores();
    this.isUnproven = environment::isDisputedOrBelowCheckpoint;
    this.executor = new BlockExecutor(alpha, verifier);
    this.own = new OwnSignatures(environment::holdsKey);
    if (stopIfPinContradicted(pin.flatMap(pinned -> pinned.checkStore(head.chain(), store)))
        || stopIfRulesUnknown()) {
      return; // without a head, the pair neither signs nor serves clients
    }
    this.signed = own.readNewest(store, head.height());
    recordHistoryInTrust();
    publishHead(List.of(), List.of(), List.of());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    demand.runConsensusWork(() -> handle(command));
    return this;
  }

  private void handle(Command command) {
    switch (command) {
      case Validate judge -> {
        consensus = Optional.of(judge.replyTo());
        executor.reserveSlotEvictingOldest(judge.candidate().id());
        verifyNextSignaturesOrValidate(new ProposedBlock(judge.candidate(), judge.decoded()));
      }
      case CheckDue(ProposedBlock block) -> verifyNextSignaturesOrValidate(block);
      case Build build -> buildBlock(build);
      case Decided decided -> onDecided(decided);
      case Take(BlockBatch batch, ActorRef<Taken> replyTo) -> {
        executeAndCommitBatch(batch);
        replyTo.tell(new Taken(head));
      }
      case AlphaAdvanced advanced -> validatePostponedBlocks();
      case ClockCompared compared -> pair.tell(compared);
      case Reported reported -> pair.tell(reported);
      case SyncHeld held -> pair.tell(held);
      case PinContradicted(Rejection why) -> stopIfPinContradicted(Optional.of(why));
      case RetryDue due -> validatePostponedBlocks();
    }
  }

  /**
   * Verifies the next few transaction signatures of a proposed block. The rest follow in later
   * actor messages, so that other work can run in between.
   */
  private void verifyNextSignaturesOrValidate(ProposedBlock block) {
    if (block.candidate().height() != head.nextHeight()
        || !executor.hasSlot(block.candidate().id())) {
      return;
    }
    if (block.extendsHead(head) && block.verifyNextSignatures(verifier)) {
      getContext().getSelf().tell(new CheckDue(block));
    } else {
      validateProposal(block);
    }
  }

  private void validatePostponedBlocks() {
    executor.drainPostponed().forEach(held -> validateProposal(new ProposedBlock(held)));
  }

  private void validateProposal(ProposedBlock block) {
    BlockExecutor.Candidate candidate = block.candidate();
    if (candidate.height() != head.nextHeight()) {
      return;
    }
    switch (block.validate(executor, head, clock.millis())) {
      case BlockExecutor.Verdict.Valid valid -> sendValidationResult(candidate, Optional.empty());
      case BlockExecutor.Verdict.Invalid invalid ->
          sendValidationResult(candidate, Optional.of(invalid.reason()));
      case BlockExecutor.Verdict.Later later -> {
        if (!timers.isTimerActive(new RetryDue())) {
          timers.startSingleTimer(new RetryDue(), RETRY_EVERY);
        }
      }
    }
  }

  private void sendValidationResult(
      BlockExecutor.Candidate candidate, Optional<Rejection> refusal) {
    consensus.ifPresent(to -> to.tell(new Validated(candidate.height(), candidate.id(), refusal)));
  }

  private void buildBlock(Build build) {
    Optional<PublicKey> self = selfIn.apply(head.committee());
    if (build.height() != head.nextHeight() || self.isEmpty()) {
      return;
    }
    switch (executor.build(head, self.get(), build.candidates(), clock.millis())) {
      case BuiltBlock.Built built ->
          build
              .replyTo()
              .tell(
                  new Built(
                      build.height(),
                      build.round(),
                      built.block(),
                      built.block().canonical(),
                      head.height() == 0
                          ? Optional.empty()
                          : Optional.of(clock.millis() - head.timeMillis()),
                      ChainSettings.emptyBlockInterval(head.kind(), head.parameters())));
      case BuiltBlock.BeforeGate gate ->
          LogCode.CHAIN_WAITING.log(
              "{} waits for alpha height {}", head.chain(), gate.alphaHeight());
      case BuiltBlock.Refused refused ->
          logBlockFailure("cannot build a block: " + refused.rejection().sentence());
    }
  }

  private void onDecided(Decided decided) {
    if (decided.certificate().height() != head.nextHeight()) {
      return;
    }
    // Consensus may have begun this height before the checkpoint became known.
    boolean trusted = !isUnproven.test(head);
    Optional<LedgerStep.Applied> known = executor.applyCached(head, decided.certificate());
    if (trusted && known.isPresent()) {
      commitBatch(known.get(), List.of());
      return;
    }
    switch (Block.CODEC.decode(decided.body())) {
      case Decoded.Malformed<Block> malformed ->
          reportInvalidBlock(head.nextHeight(), malformed.rejection());
      case Decoded.Ok<Block> ok -> {
        CertifiedBlock block = new CertifiedBlock(ok.value(), decided.certificate());
        if (trusted) {
          executeAndCommitBatch(BlockBatch.of(block));
        }
        if (head.height() < block.block().height()) {
          pair.tell(new Postponed(kind(), block));
        }
      }
    }
  }

  private void executeAndCommitBatch(BlockBatch batch) {
    CommitCertificate certificate = batch.last().certificate();
    if (batch.first().height() != head.nextHeight()
        || invalid.filter(certificate.value()::equals).isPresent()) {
      return;
    }
    // Verify the signatures in parallel first, so that execution finds them in the cache.
    ProposedBlock.verifyAllSignatures(batch.transactions(), verifier);
    switch (Ledger.apply(head, batch, alpha, verifier)) {
      case LedgerStep.Applied applied -> {
        recordVoteMetrics(certificate);
        commitBatch(applied, own.findIn(certificate));
      }
      case LedgerStep.Refused refused ->
          throw new UnsafeState(
              "the block's commit certificate is invalid: " + refused.rejection().sentence());
      case LedgerStep.Waits waits -> {}
      case LedgerStep.Contradicted(long height, Rejection why) -> {
        invalid = Optional.of(certificate.value());
        reportInvalidBlock(height, why);
      }
    }
  }

  /** A peer's certificate may have votes that never reached this validator's consensus. */
  private void recordVoteMetrics(CommitCertificate certificate) {
    if (selfIn.apply(head.committee()).isPresent()) {
      RecentVotes votes = metrics.chains().recentVotes();
      certificate
          .signatures()
          .forEach(one -> votes.record(head.chain(), certificate.height(), one.validator(), true));
    }
  }

  private void commitBatch(LedgerStep.Applied applied, List<SignedVote> shown) {
    BlockBatch batch = applied.batch();
    for (Block block : batch.blocks()) {
      if (stopIfPinContradicted(pin.flatMap(pinned -> pinned.checkBlock(block.header())))) {
        return;
      }
    }
    List<PublicKey> signers = LivenessTracker.signers(batch, head.committee());
    storeBatch(applied);
    batch.blocks().forEach(block -> stores.recordBlockTime(head.chain(), block.header()));
    if (batch.last().block().header().changesCommittee() || batch.height() == 1) {
      recordHistoryInTrust();
    }
    executor.onHeadAdvanced(head);
    List<SignedVote> votes = own.findIn(batch.last().certificate());
    if (!votes.isEmpty()) {
      signed = votes;
    }
    if (!stopIfRulesUnknown()) {
      publishHead(batch.transactions(), shown, signers);
    }
  }

  /**
   * Stops the node if this build lacks the rules of the next block, and returns whether it does.
   * The pair must not learn of such a head, or consensus would start on it.
   */
  private boolean stopIfRulesUnknown() {
    Optional<Rejection> unknown = RulesVersion.checkSupported(head.parameters().rulesVersion());
    unknown.ifPresent(
        why -> pair.tell(new RulesUnknown(describeAtHeight(head.nextHeight(), why.sentence()))));
    return unknown.isPresent();
  }

  /** Lets this chain rule out rival histories, of itself and of the upgrades that led to it. */
  private void recordHistoryInTrust() {
    History executed = store.history(head.chain());
    trust.updateAndSave(
        known ->
            (head.height() > 0 ? known.withUpgradesConfirmedUpTo(head.chain()) : known)
                .withOwnHistory(executed));
  }

  /** Stops the node if its history contradicts the pin file, and returns whether it does. */
  private boolean stopIfPinContradicted(Optional<Rejection> rejection) {
    rejection.ifPresent(
        why ->
            reportContradiction(
                head.nextHeight(),
                why.sentence()
                    + " Either the pin file is wrong, or old keys have signed this node's blocks;"
                    + " see \"Pin a recent block\" in docs/background/joining.md",
                true));
    return rejection.isPresent();
  }

  private void storeBatch(LedgerStep.Applied applied) {
    ChainHead parent = head;
    long start = monotonic.nanos();
    head = applied.storeIn(store);
    metrics.disk().recordSync(DiskMetrics.Store.BLOCKS, monotonic.nanos() - start);
    BlockBatch batch = applied.batch();
    metrics
        .chains()
        .recordBlock(kind(), batch.last().certificate().round(), batch.transactions().size());
    if (parent.height() > 0 && batch.linked().isEmpty()) {
      metrics.chains().recordBlockInterval(kind(), head.timeMillis() - parent.timeMillis());
    }
  }

  private void publishHead(
      List<SignedTransaction> included, List<SignedVote> shown, List<PublicKey> signers) {
    Optional<AlphaBlock> anchor =
        kind() == ChainKind.DELTA ? Optional.of(alpha.newest()) : Optional.empty();
    pair.tell(
        new Advanced(kind(), view(), head.nextBlockContext(anchor), included, shown, signers));
  }

  private View view() {
    return new View(genesis, head, store, signed);
  }

  private void logBlockFailure(String what) {
    LogCode.CHAIN_BLOCK_FAILED.log("{} at height {}: {}", head.chain(), head.nextHeight(), what);
  }

  private ChainKind kind() {
    return head.kind();
  }

  private void reportInvalidBlock(long height, Rejection why) {
    reportContradiction(
        height,
        "this build finds a certified block invalid ("
            + why.sentence()
            + "). This release of adn or the validators' may be faulty; see docs/runbooks/nodes-disagree.md#a-release-is-faulty.",
        false);
  }

  private void reportContradiction(long height, String reason, boolean isAgainstPin) {
    pair.tell(new Contradicted(kind(), describeAtHeight(height, reason), isAgainstPin));
  }

  private String describeAtHeight(long height, String reason) {
    return head.chain() + " at height " + height + ": " + reason;
  }
}
