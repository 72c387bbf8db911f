package org.alphadelta.chaos.check.payments;

import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Books;
import org.alphadelta.chaos.check.Books.Defect;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.TransferFacts;
import org.alphadelta.chaos.check.TransferFacts.Request;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Judges what nodes tell clients about their transfers. Nobody sees a mempool, so an answer is true
 * if it fits any height that the node may have had, with any of the sender's other transfers
 * pending.
 */
public final class TrueAnswers extends NamedProperty {
  /** Up to so many transfers per second, only a Byzantine node can fill a mempool. */
  private static final int LIGHT_LOAD = 10;

  /** The default of {@code adn.mempool.expire-after} is far longer. */
  private static final long LEAST_LIFETIME_MILLIS = 600_000;

  /** An answer, with the time at which it came and what was known until then. */
  private record Claim(
      Request request,
      Event.ClientInformed told,
      long millis,
      boolean wasServed,
      List<Request> others) {
    long height() {
      return told.height().orElseThrow();
    }
  }

  /** The claims whose height the books have not reached yet. */
  private final List<Claim> claims = new ArrayList<>();

  public TrueAnswers() {
    super(
        "true-answers",
        "An honest node accepts no invalid transfer, forgets no accepted one even in a restart, refuses or drops a transfer only for a true reason, and names the block of a final one.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    TransferFacts facts = run.transfers();
    if (event instanceof Event.ClientInformed told && told.height().isPresent()) {
      facts
          .findRequest(told.id())
          .filter(one -> !run.hadDiskDamage(one.sent.node()) && run.custody().keeps(one))
          // A status that overtakes the submission may be that of an earlier one.
          .filter(one -> told.reply() == Reply.REFUSED || one.wasAnswered(Reply.ACCEPTED))
          .map(
              one ->
                  new Claim(
                      one, told, run.millis(), one.isServed, facts.otherRequestsOfSender(one)))
          .filter(claim -> !tryCheckClaim(claim, run, findings))
          .ifPresent(claims::add);
    }
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    claims.removeIf(claim -> tryCheckClaim(claim, run, findings));
  }

  /** Returns false if the claim's blocks are not known yet. */
  private static boolean tryCheckClaim(Claim claim, RunFacts run, PropertyFindings findings) {
    Event.ClientRequested sent = claim.request().sent;
    if (!run.canCheckAccountsAt(sent.chain(), claim.height())) {
      return false;
    }
    findings.checked();
    Books books = run.books(sent.chain()).orElseThrow();
    if (!isTrue(claim, books, run)) {
      List<String> defects =
          books.findTransactionDefects(sent.transaction(), claim.height()).stream()
              .map(Defect::label)
              .toList();
      long pending =
          new View(claim, books, claim.height(), run).pendingTransactions().distinct().count();
      findings.reportViolationBy(
          sent.node(),
          sent.chain(),
          claim.height(),
          "answered '%s' for transfer %s at %s, but by the blocks it is %s%s"
              .formatted(
                  (claim.told().reply().label() + " " + claim.told().reason()).strip(),
                  sent.transaction().id().brief(),
                  FindingPhrases.describeHeight(sent.chain(), claim.height()),
                  books
                      .heightOf(sent.transaction().id())
                      .map(
                          at ->
                              "final at height "
                                  + at
                                  + (books.isAfterSplit(at) ? ", after the split" : ""))
                      .orElse(
                          defects.isEmpty()
                              ? "valid"
                              : "invalid (" + String.join(", ", defects) + ")"),
                  pending == 0 ? "" : ", with up to " + pending + " more of its sender pending"));
    }
    return true;
  }

  private static boolean isTrue(Claim claim, Books books, RunFacts run) {
    Request request = claim.request();
    Stream<View> views =
        LongStream.iterate(
                claim.height(),
                at -> at >= Math.min(request.leastHeight, claim.height()),
                at -> at - 1)
            .mapToObj(at -> new View(claim, books, at, run));
    return switch (claim.told().reply()) {
      case ACCEPTED -> views.anyMatch(View::mayAccept);
      case REFUSED -> views.anyMatch(View::isReasonTrue);
      case DROPPED -> !claim.wasServed() && views.anyMatch(View::isReasonTrue);
      case PENDING -> !claim.wasServed();
      case UNKNOWN ->
          run.transfers().isFinal(request)
              ? !claim.wasServed()
                  || run.scenario()
                      .deployment()
                      .pruned()
                      .contains(run.scenario().nodeOf(request.sent.node()))
              : views.anyMatch(View::mayHaveForgottenDrop);
      case INCLUDED, AFTER_SPLIT ->
          books.heightOf(request.transaction().id()).equals(Optional.of(claim.height()))
              && books.isAfterSplit(claim.height()) == (claim.told().reply() == Reply.AFTER_SPLIT);
    };
  }

  /** A transfer as a mempool may have seen it after the block at {@code height}. */
  private record View(Claim claim, Books books, long height, RunFacts run) {
    Transaction transaction() {
      return claim.request().transaction();
    }

    long nextSequence() {
      return books.account(transaction().sender(), height).nextSequence();
    }

    Set<Defect> defects() {
      return books.findTransactionDefects(claim.request().sent.transaction(), height);
    }

    Stream<Transaction> pendingTransactions() {
      return claim.others().stream()
          .map(Request::transaction)
          .filter(one -> one.sequence() >= nextSequence());
    }

    /**
     * Returns the sender's credits that are left for the amount, if each pending predecessor has
     * this cost.
     */
    long availableCredits(ToLongFunction<TransferPublic> cost, BinaryOperator<Long> ofRivals) {
      return pendingTransactions()
          .filter(one -> one.sequence() < transaction().sequence())
          .collect(
              Collectors.toMap(
                  Transaction::sequence, one -> cost.applyAsLong(transferOf(one)), ofRivals))
          .values()
          .stream()
          .reduce(
              books.account(transaction().sender(), height).credits()
                  - books.fee(transferOf(transaction()), height, height + 1),
              LongMath::saturatedSubtract);
    }

    /** Returns the cost of a transfer that was priced with the accounts after some block. */
    long cost(TransferPublic transfer, long after) {
      return LongMath.saturatedAdd(transfer.amount(), books.fee(transfer, after, height + 1));
    }

    /** A mempool does not verify the signature of a transfer that it already has. */
    boolean mayAccept() {
      long predecessors =
          pendingTransactions()
              .map(Transaction::sequence)
              .filter(one -> one < transaction().sequence())
              .distinct()
              .count();
      boolean mayBeKnown = pendingTransactions().anyMatch(transaction()::equals);
      return nextSequence() + predecessors == transaction().sequence()
          && defects().stream()
              .allMatch(
                  one ->
                      one == Defect.WRONG_SEQUENCE || (one == Defect.BAD_SIGNATURE && mayBeKnown))
          && availableCredits(one -> cost(one, height), Math::min)
              >= transferOf(transaction()).amount();
    }

    boolean isReasonTrue() {
      String reason = claim.told().reason();
      return switch (reason) {
        case "wrong-sequence" ->
            transaction().sequence() != nextSequence() && !nodeHadAcceptedPreviousSequence();
        case "sequence-used" ->
            transaction().sequence() < nextSequence()
                && books.heightOf(transaction().id()).isEmpty();
        case "sequence-passed" -> transaction().sequence() < nextSequence();
        case "earlier-dropped" -> transaction().sequence() > nextSequence();
        case "sequence-taken" ->
            pendingTransactions()
                .anyMatch(
                    one ->
                        one.sequence() == transaction().sequence() && !one.equals(transaction()));
        case "nonce-pending" ->
            transferOf(transaction()).idempotent()
                && pendingTransactions()
                    .filter(one -> one.sequence() < transaction().sequence())
                    .map(TrueAnswers::transferOf)
                    .anyMatch(
                        one ->
                            one.idempotent()
                                && one.nonce().equals(transferOf(transaction()).nonce()));
        case "insufficient-balance" -> mayLackBalance();
        case "wrong-chain", "chain-left", "chain-concluded" ->
            defects().contains(Defect.WRONG_CHAIN) || nodeMayNotRunChain();
        case "left-behind" ->
            run.alphaOf(claim.request().sent.chain()).upgradeSplitHeight().isPresent();
        case "expired" ->
            Stream.concat(Stream.of(claim.request()), claim.others().stream())
                .anyMatch(
                    one ->
                        one.transaction().equals(transaction())
                            && mayHaveExpired(one, claim.millis()));
        case "mempool-full" ->
            !run.scenario().byzantine().isEmpty()
                || run.scenario().transfersPerSecond() > LIGHT_LOAD
                || !run.scenario().workload().equals(Defaults.WORKLOAD);
        default -> defects().stream().map(Defect::label).anyMatch(reason::equals);
      };
    }

    /**
     * A mempool syncs only while a transfer waits, so a power cut may take an early drop with it. A
     * node that starts after an upgrade does not open the mempools of the chains that it has left.
     */
    boolean mayHaveForgottenDrop() {
      Request request = claim.request();
      return (run.custody().hadPowerCutSince(request) && mayBeDropped())
          || (!run.transfers().hasNoNodeRestartSince(request)
              && run.alphaOf(request.sent.chain()).upgradeSplitHeight().isPresent());
    }

    /** A transfer that only waits behind valid predecessors gives no reason for a drop. */
    private boolean mayBeDropped() {
      long accepted = Math.min(claim.request().leastHeight, height);
      long first = books.account(transaction().sender(), accepted).nextSequence();
      return mayLackBalance()
          || hasBecomeInvalid(claim.request())
          || claim.others().stream()
              .filter(one -> one.transaction().sequence() >= first)
              .filter(one -> one.transaction().sequence() < transaction().sequence())
              .anyMatch(
                  one -> hasBecomeInvalid(one) || mayHaveExpired(one, claim.request().millis));
    }

    private boolean mayHaveExpired(Request request, long atMillis) {
      return atMillis - request.millis > LEAST_LIFETIME_MILLIS || mayHaveMisjudgedDowntime(request);
    }

    private boolean hasBecomeInvalid(Request request) {
      return books.heightOf(request.transaction().id()).filter(at -> at <= height).isEmpty()
          && (request.transaction().sequence() < nextSequence()
              || books.findTransactionDefects(request.sent.transaction(), height).stream()
                  .anyMatch(defect -> defect != Defect.WRONG_SEQUENCE));
    }

    private boolean mayLackBalance() {
      return availableCredits(one -> cost(one, 0), Math::max)
          < LongMath.saturatedAdd(transferOf(transaction()).amount(), excessReservedFee());
    }

    /** Over a restart, the wall clock counts a transfer's lifetime. */
    private boolean mayHaveMisjudgedDowntime(Request request) {
      return !run.transfers().hasNoNodeRestartSince(request)
          && run.hasFaultRule(request.sent.node(), HostFault.CLOCK_JUMP.label());
    }

    /** A pending transfer keeps the fee for a new account reserved when another one creates it. */
    private long excessReservedFee() {
      return claim.told().reply() != Reply.REFUSED
          ? cost(transferOf(transaction()), 0) - cost(transferOf(transaction()), height)
          : 0;
    }

    /** Returns whether the node had accepted the sender's next transfer, which this one follows. */
    private boolean nodeHadAcceptedPreviousSequence() {
      Request own = claim.request();
      return transaction().sequence() == nextSequence() + 1
          && !nodeMayNotRunChain()
          && claim.others().stream()
              .anyMatch(
                  one ->
                      one.transaction().sequence() == nextSequence()
                          && one.sent.node().equals(own.sent.node())
                          && one.answerEntry < own.entry
                          && run.transfers().hasNoNodeRestartSince(one)
                          && own.millis - one.millis < LEAST_LIFETIME_MILLIS
                          && LongStream.rangeClosed(Math.min(one.leastHeight, height), height)
                              .allMatch(
                                  at ->
                                      books
                                          .findTransactionDefects(one.sent.transaction(), at)
                                          .isEmpty()));
    }

    /** A node that has just started may not have opened the chain yet. */
    private boolean nodeMayNotRunChain() {
      return claim.request().leastHeight == 0
          || run.alphaOf(claim.request().sent.chain()).upgradeSplitHeight().isPresent();
    }
  }

  private static TransferPublic transferOf(Transaction transfer) {
    return (TransferPublic) transfer.payload();
  }
}
