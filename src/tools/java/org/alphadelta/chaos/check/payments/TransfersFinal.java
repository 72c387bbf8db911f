package org.alphadelta.chaos.check.payments;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.alphadelta.chaos.check.Books;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.Liveness;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.TransferFacts.Request;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Demands a block for each transfer that is in a node's {@link org.alphadelta.chaos.check.Custody},
 * unless the node reports it as dropped. {@link TrueAnswers} judges such a report. There are three
 * deadlines, of which the first two also count beside faults and Byzantine nodes:
 *
 * <ul>
 *   <li>the next block with room that the node proposes
 *       (docs/reference/rest.md#how-long-a-transfer-waits);
 *   <li>a minute in which the node receives new blocks with room, and so reaches a quorum;
 *   <li>that of {@link Liveness}, after all faults have ended.
 * </ul>
 */
public final class TransfersFinal extends NamedProperty {
  /** The most that one block adds to a wait, so that a stall before it does not count. */
  private static final long MAX_BLOCK_MILLIS = 2_000;

  /** A block has room if it has reached no more than one part in so many of its limits. */
  private static final int ROOMY_SHARE = 4;

  /** So many blocks above the height that a node shows may have been built already. */
  private static final int HEIGHTS_UNDER_WAY = 2;

  private record Slot(String node, ChainName chain, PublicKey sender, long sequence) {
    static Slot of(Request request, long offset) {
      return new Slot(
          request.sent.node(),
          request.sent.chain(),
          request.transaction().sender(),
          request.transaction().sequence() + offset);
    }
  }

  /** A transfer that has been valid ever since it was sent, if its predecessor goes first. */
  private static final class Awaited {
    final Request request;
    final Optional<Awaited> predecessor;
    final boolean wasSentWithoutFaults;
    boolean isReleased;

    /** A height that the node has shown after its answer, if the client has asked for one. */
    long acceptedByHeight = Long.MAX_VALUE;

    long waitedMillis;
    long lastBlockMillis;

    Awaited(Request request, Optional<Awaited> predecessor, boolean wasSentWithoutFaults) {
      this.request = request;
      this.predecessor = predecessor;
      this.wasSentWithoutFaults = wasSentWithoutFaults;
      this.lastBlockMillis = request.millis;
    }
  }

  /** By the id of the request, so a predecessor comes first. */
  private final Map<Long, Awaited> awaited = new LinkedHashMap<>();

  private final Map<Slot, Awaited> accepted = new HashMap<>();
  private final Map<Hash, Long> firstSentEntries = new HashMap<>();

  /**
   * The newest block of each chain was built after this entry, because it or an earlier block holds
   * a transfer that was first sent then. Unlike a time, this does not depend on when blocks are
   * reported.
   */
  private final Map<ChainName, Long> builtAfterEntries = new EnumMap<>(ChainName.class);

  public TransfersFinal() {
    super(
        Kind.LIVENESS,
        "transfers-final",
        "A transfer that an honest node with an intact disk has accepted is reported as dropped, or is final by the node's next own block, or after a minute in which the node reaches a quorum. A power cut excuses only its last seconds.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.ClientRequested e -> onRequested(e, run);
      case Event.ClientInformed e ->
          Optional.ofNullable(awaited.get(e.id())).ifPresent(one -> onInformed(one, e));
      case Event.BlockStored e when run.has(e.chain()) -> countWait(e, run, findings);
      default -> {}
    }
  }

  private void onRequested(Event.ClientRequested sent, RunFacts run) {
    firstSentEntries.putIfAbsent(sent.transaction().id(), run.entryIndex());
    Request request = run.transfers().findRequest(sent.id()).orElseThrow();
    Optional<Awaited> predecessor =
        Optional.ofNullable(accepted.get(Slot.of(request, -1))).filter(one -> !one.isReleased);
    if (isValid(sent, predecessor.isPresent(), run)) {
      boolean isFaultFree = run.faults().faultFreeSinceMillis().isPresent();
      awaited.put(sent.id(), new Awaited(request, predecessor, isFaultFree));
    }
  }

  private void onInformed(Awaited one, Event.ClientInformed told) {
    Reply reply = told.reply();
    told.height()
        .ifPresent(height -> one.acceptedByHeight = Math.min(one.acceptedByHeight, height));
    if (reply == Reply.ACCEPTED) {
      accepted.put(Slot.of(one.request, 0), one);
    }
    one.isReleased |= reply == Reply.REFUSED || reply == Reply.DROPPED;
  }

  /** A node that is behind may drop a transfer for a defect that the chain no longer sees. */
  private static boolean isValid(Event.ClientRequested sent, boolean isQueued, RunFacts run) {
    long stored = run.chain(sent.chain()).stored(sent.node());
    return run.books(sent.chain())
        .filter(
            books ->
                LongStream.rangeClosed(Math.min(stored, books.height()), books.height())
                    .allMatch(at -> isValidAfter(at, sent.transaction(), isQueued, books)))
        .isPresent();
  }

  private static boolean isValidAfter(
      long height, SignedTransaction transfer, boolean isQueued, Books books) {
    Set<Books.Defect> defects = books.findTransactionDefects(transfer, height);
    return defects.isEmpty() || (isQueued && defects.equals(Set.of(Books.Defect.WRONG_SEQUENCE)));
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    Block body = block.copy().block();
    body.transactions().stream()
        .map(one -> firstSentEntries.getOrDefault(one.id(), -1L))
        .forEach(entry -> builtAfterEntries.merge(block.chain(), entry, Math::max));
    for (Awaited one : listAwaitedOn(block.chain())) {
      boolean isFinal = run.transfers().isFinal(one.request);
      one.isReleased |= !isFinal && isReleasedAt(block, one, run);
      if (isFinal || one.isReleased) {
        awaited.remove(one.request.sent.id());
        accepted.remove(Slot.of(one.request, 0), one);
      } else if (isOwed(one, run) && isOwnChance(block, one, run)) {
        findings.reportMissedBound(
            toDebt(one.request, run),
            "although it has proposed block " + block.height() + ", which had room");
      }
      if (isFinal) {
        findings.checked();
      }
    }
  }

  private List<Awaited> listAwaitedOn(ChainName chain) {
    return awaited.values().stream().filter(one -> one.request.sent.chain() == chain).toList();
  }

  /** New fees make a mempool check its transfers again, with the fees that they have reserved. */
  private static boolean isReleasedAt(FinalBlock block, Awaited one, RunFacts run) {
    ObservedChain chain = run.chain(block.chain());
    Books books = run.books(block.chain()).orElseThrow();
    Optional<Awaited> ahead =
        one.predecessor.filter(
            first ->
                books.heightOf(first.request.transaction().id()).orElse(Long.MAX_VALUE)
                    > block.height());
    return block.header().upgrade().isPresent()
        || !chain.parameters(block.height()).equals(chain.parameters(block.height() + 1))
        || !run.custody().keeps(one.request)
        || ahead.filter(first -> first.isReleased).isPresent()
        || !isValidAfter(block.height(), one.request.sent.transaction(), ahead.isPresent(), books);
  }

  /**
   * Returns whether a node has built a block while it had a transfer. Any proposer may put another
   * name into a header, and a cluster's other machines need not have the transfer.
   */
  private boolean isOwnChance(FinalBlock block, Awaited one, RunFacts run) {
    String node = one.request.sent.node();
    PublicKey proposer = block.header().proposer();
    boolean isBuiltLater =
        builtAfterEntries.getOrDefault(block.chain(), -1L) > one.request.answerEntry
            || block.height() - HEIGHTS_UNDER_WAY > one.acceptedByHeight;
    return isBuiltLater
        && run.node(node).keys().contains(proposer)
        && !run.scenario().hasSiblings(node)
        && block.copy().certificate().filter(own -> own.round() == 0).isPresent()
        && Proposers.ROTATING.proposer(block.height(), 0, block.committee()).equals(proposer)
        && hasRoom(block.copy().block(), run.chain(block.chain()));
  }

  private static boolean hasRoom(Block block, ObservedChain chain) {
    long bytes = block.transactions().stream().mapToLong(SignedTransaction::size).sum();
    return ROOMY_SHARE * bytes <= chain.parameters(block.height()).maxBlockBytes()
        && ROOMY_SHARE * block.transactions().size() <= BlockLimits.MAX_TRANSACTIONS;
  }

  /** A node that stores the newest block hears a quorum, but a fault may keep it from sending. */
  private void countWait(Event.BlockStored stored, RunFacts run, PropertyFindings findings) {
    Block block = stored.block().block();
    ObservedChain chain = run.chain(stored.chain());
    for (Awaited one : listAwaitedOn(stored.chain())) {
      if (!one.request.sent.node().equals(stored.node())) {
        continue;
      }
      if (block.height() == chain.height()
          && hasRoom(block, chain)
          && isOwed(one, run)
          && run.liveness().canReachQuorum(stored.node())) {
        one.waitedMillis += Math.min(MAX_BLOCK_MILLIS, run.millis() - one.lastBlockMillis);
        if (one.waitedMillis > Liveness.PATIENCE.toMillis()) {
          findings.reportMissedBound(
              toDebt(one.request, run),
              "although it has reached a quorum for " + Durations.formatSeconds(one.waitedMillis));
        }
      }
      one.lastBlockMillis = run.millis();
    }
  }

  @Override
  public List<Debt> listDebts(RunFacts run) {
    return awaited.values().stream()
        .filter(one -> isOwed(one, run))
        .map(one -> toDebt(one.request, run))
        .toList();
  }

  /**
   * Only in the calm period do clients repeat an unanswered request to the same node. On chains
   * that the network has left, a node drops its transfers whenever it leaves too.
   */
  private static boolean isOwed(Awaited one, RunFacts run) {
    Request request = one.request;
    Event.ClientRequested sent = request.sent;
    boolean isUndisturbed =
        one.wasSentWithoutFaults && run.transfers().hasNoNodeRestartSince(request);
    return !one.isReleased
        && (request.wasAnswered(Reply.ACCEPTED)
            || (isUndisturbed && request.millis >= run.calmSinceMillis().orElse(Long.MAX_VALUE)))
        && (isUndisturbed || run.operations().stage().pair() == sent.chain().pair())
        && run.custody().keeps(request)
        && !run.transfers().isFinal(request)
        && run.canCheckAccountsAt(sent.chain(), run.chain(sent.chain()).stored(sent.node()))
        && run.transfers().isHealthyNodeOn(sent.node(), sent.chain());
  }

  private static Debt toDebt(Request request, RunFacts run) {
    Event.ClientRequested sent = request.sent;
    long height = run.chain(sent.chain()).height();
    String clause =
        "%s the valid transfer %s, but no block up to %s holds it"
            .formatted(
                request.wasAnswered(Reply.ACCEPTED) ? "accepted" : "neither accepted nor refused",
                sent.transaction().id().brief(),
                FindingPhrases.describeHeight(sent.chain(), height));
    return new Debt(sent.node(), request.millis, clause).withChainAndHeight(sent.chain(), height);
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.hasFinishedNormally()
        && !run.isEngineOnly()
        && run.scenario().transfersPerSecond() > 0
        && run.transfers().counts().finalized() == 0) {
      findings.unknown(
          "No transfer became final, so the run does not show that the chains take any. Give it a calm period, or set load.transfers-per-second = 0.");
    }
  }
}
