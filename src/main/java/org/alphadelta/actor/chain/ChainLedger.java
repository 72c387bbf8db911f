package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.ledger.AlphaBlock;
import org.alphadelta.ledger.AlphaView;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockContext;
import org.alphadelta.ledger.BlockExecutor;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.BuiltBlock;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.OwnSignatures;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.ledger.SignedTransaction;

/**
 * One chain's blocks and state on this machine: validates and builds blocks for agreement, executes
 * and stores final blocks. It hears nothing of peers; {@link BlockFetcher} and {@link BlockServer}
 * talk to them.
 */
public final class ChainLedger extends AbstractOnMessageBehavior<ChainLedger.Command> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Validate this candidate for the next block; {@link Judged} answers, late when an anchor is
   * missing.
   */
  record Judge(BlockExecutor.Candidate candidate, ActorRef<Answer> replyTo) implements Command {}

  /** Build the next block from these candidates; {@link Built} answers. */
  record Build(long height, int round, List<SignedTransaction> candidates, ActorRef<Answer> replyTo)
      implements Command {}

  /** Answers to agreement. */
  sealed interface Answer extends LocalMessage {}

  /** Result of validating a block; {@code refusal} tells why it is invalid. */
  record Judged(long height, Hash id, Optional<Rejection> refusal) implements Answer {}

  record Built(long height, int round, Hash id, Bytes body) implements Answer {}

  /** Agreement decided this block. */
  record Decided(Bytes body, CommitCertificate certificate) implements Command {}

  /** Delta only: Alpha has executed another block. */
  record AlphaAdvanced() implements Command {}

  /** Apply a block that a peer served and that is certified; {@link Taken} answers. */
  record Take(CertifiedBlock block, ActorRef<Taken> replyTo) implements Command {}

  /** The newest head, which is the one before if the block cannot be applied now. */
  record Taken(ChainHead head) implements LocalMessage {}

  private record RetryDue() implements Command {}

  /** More signatures of this block are to be checked. */
  private record CheckDue(ProposedBlock block) implements Command {}

  /** Notifications of the ledger to its pair. */
  sealed interface Notification extends LocalMessage {}

  /**
   * A block was executed and stored, or the chain was opened. {@code next} is the context of
   * transactions sent now, {@code included} what the block held. {@code own}: this validator's
   * signatures in a certificate; agreement compares them with its sign-state before it signs
   * anything more.
   */
  record Advanced(
      ChainKind kind,
      View view,
      BlockContext next,
      List<SignedTransaction> included,
      List<SignedVote> own)
      implements Notification {}

  /** A block that agreement decided here waits for Alpha. */
  record Postponed(ChainKind kind, CertifiedBlock decided) implements Notification {}

  /** How far this machine's clock is ahead of that of another validator, who proposed a block. */
  record ClockCompared(long aheadMillis) implements Notification {}

  /** The committee certified what our rules refuse; the node must stop. */
  record Contradicted(ChainKind kind, String reason) implements Notification {}

  /** The newest state, with its store. */
  public record View(Genesis genesis, ChainHead head, BlockStore store, long signedHeight)
      implements HeadView {}

  /** How often candidates are validated again that could not be before. */
  private static final Duration RETRY_EVERY = Duration.ofMillis(150);

  private final SignatureVerifier verifier;
  private final InstantSource clock;
  private final Genesis genesis;
  private final BlockStore store;
  private final SharedBlocks shared;
  private final AlphaView alpha;
  private final ActorRef<Notification> pair;
  private final Optional<PublicKey> self;
  private final BlockExecutor executor;
  private final OwnSignatures own;

  /** Agreement, the last sender of a validation request; delayed results go there. */
  private Optional<ActorRef<Answer>> agreement = Optional.empty();

  private ChainHead head;
  private long signedHeight;

  static Behavior<Command> create(
      ChainEnvironment environment, StoredChain chain, ActorRef<Notification> pair) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new ChainLedger(context, timers, environment, chain, pair)));
  }

  private ChainLedger(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      StoredChain chain,
      ActorRef<Notification> pair) {
    super(context);
    this.verifier = environment.node().verifier();
    this.clock = environment.clock();
    this.genesis = chain.genesis();
    this.head = chain.head();
    this.store = chain.store();
    this.shared = environment.settings().shared();
    this.alpha = chain.alpha();
    this.pair = pair;
    this.self = environment.self();
    this.executor = new BlockExecutor(alpha, verifier);
    this.own = new OwnSignatures(self);
    this.signedHeight = own.newest(store, head.height());
    timers.startTimerWithFixedDelay(new RetryDue(), RETRY_EVERY);
    tell(
        List.of(),
        store.block(signedHeight).map(newest -> own.in(newest.certificate())).orElse(List.of()));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Judge judge -> {
        agreement = Optional.of(judge.replyTo());
        check(new ProposedBlock(judge.candidate()));
      }
      case CheckDue(ProposedBlock block) -> check(block);
      case Build build -> build(build);
      case Decided decided -> decided(decided);
      case Take(CertifiedBlock block, ActorRef<Taken> replyTo) -> {
        take(block);
        replyTo.tell(new Taken(head));
      }
      case AlphaAdvanced advanced -> judgeHeld();
      case RetryDue due -> judgeHeld();
    }
    return this;
  }

  /** Other work has its turn between two steps. */
  private void check(ProposedBlock block) {
    if (block.candidate().height() != head.nextHeight()) {
      return;
    }
    if (block.checkSome(verifier)) {
      getContext().getSelf().tell(new CheckDue(block));
    } else {
      judge(block);
    }
  }

  private void judgeHeld() {
    executor.held().forEach(candidate -> judge(new ProposedBlock(candidate)));
  }

  private void judge(ProposedBlock block) {
    BlockExecutor.Candidate candidate = block.candidate();
    if (candidate.height() != head.nextHeight()) {
      return;
    }
    switch (block.judge(executor, head, clock.millis())) {
      case BlockExecutor.Verdict.Valid valid -> judged(candidate, Optional.empty());
      case BlockExecutor.Verdict.Invalid invalid ->
          judged(candidate, Optional.of(invalid.reason()));
      case BlockExecutor.Verdict.Later later -> {}
    }
  }

  private void judged(BlockExecutor.Candidate candidate, Optional<Rejection> refusal) {
    agreement.ifPresent(to -> to.tell(new Judged(candidate.height(), candidate.id(), refusal)));
  }

  private void build(Build build) {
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
                      built.block().hash(),
                      built.block().canonical()));
      case BuiltBlock.BeforeGate gate ->
          getContext()
              .getLog()
              .info("{} waits for alpha height {}", head.chain(), gate.alphaHeight());
      case BuiltBlock.Refused refused -> warn("no block: " + refused.rejection().sentence());
    }
  }

  private void decided(Decided decided) {
    if (decided.certificate().height() != head.nextHeight()) {
      return;
    }
    Optional<LedgerStep.Applied> known = executor.known(head, decided.certificate());
    if (known.isPresent()) {
      compareClock(known.get().block().block());
      advance(known.get(), List.of());
      return;
    }
    switch (Block.CODEC.decode(decided.body())) {
      case Decoded.Malformed<Block> malformed ->
          contradicted("a decided block is malformed: " + malformed.rejection().sentence());
      case Decoded.Ok<Block> ok -> {
        CertifiedBlock block = new CertifiedBlock(ok.value(), decided.certificate());
        compareClock(block.block());
        take(block);
        if (head.height() < block.block().height()) {
          pair.tell(new Postponed(kind(), block));
        }
      }
    }
  }

  /** Only of blocks that are agreed on now: those that are fetched are old. */
  private void compareClock(Block block) {
    if (kind() == ChainKind.ALPHA && !self.equals(Optional.of(block.header().proposer()))) {
      pair.tell(new ClockCompared(clock.millis() - block.header().timeMillis()));
    }
  }

  private void take(CertifiedBlock block) {
    if (block.block().height() != head.nextHeight()) {
      return;
    }
    // A certified block, whose signatures are rarely known here; execution finds them checked.
    ProposedBlock.areSigned(block.block().transactions(), verifier);
    switch (Ledger.apply(head, block, alpha, verifier)) {
      case LedgerStep.Applied applied -> advance(applied, own.in(block.certificate()));
      case LedgerStep.Refused refused ->
          throw new IllegalStateException("not certified: " + refused.rejection().sentence());
      case LedgerStep.Waits waits -> {}
      case LedgerStep.Contradicted contradicted ->
          contradicted(contradicted.rejection().sentence());
    }
  }

  private void advance(LedgerStep.Applied applied, List<SignedVote> shown) {
    shared.share(head.chain(), applied.block());
    head = applied.storeIn(store);
    executor.advanced(head);
    if (!own.in(applied.block().certificate()).isEmpty()) {
      signedHeight = head.height();
    }
    tell(applied.block().block().transactions(), shown);
  }

  private void tell(List<SignedTransaction> included, List<SignedVote> shown) {
    Optional<AlphaBlock> anchor =
        kind() == ChainKind.DELTA ? Optional.of(alpha.newest()) : Optional.empty();
    pair.tell(new Advanced(kind(), view(), head.next(anchor), included, shown));
  }

  private View view() {
    return new View(genesis, head, store, signedHeight);
  }

  private void warn(String what) {
    getContext().getLog().warn("{} at height {}: {}", head.chain(), head.nextHeight(), what);
  }

  private ChainKind kind() {
    return head.kind();
  }

  private void contradicted(String reason) {
    pair.tell(
        new Contradicted(kind(), head.chain() + " at height " + head.nextHeight() + ": " + reason));
  }
}
