package org.alphadelta.chaos.check.payments;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.Set;
import org.alphadelta.chaos.check.Books;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Compares the checker's own {@link Books} with the chain's state, and with what nodes serve. */
public final class CreditsConserved extends NamedProperty {
  private final List<Event.BalanceServed> balances = new ArrayList<>();
  private final List<Event.SupplyServed> supplies = new ArrayList<>();

  public CreditsConserved() {
    super(
        "credits-conserved",
        "Credits move only by valid transfers, and only the fees disappear. An idempotency key pays once, and an expired transfer never. New chains inherit exactly the accounts and receipts at the split or the restart. Nodes serve the right balances, sequence numbers and supply. An exchange's ledger has the chain's balance.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.BalanceServed answer when run.isHonest(answer.node()) -> balances.add(answer);
      case Event.SupplyServed answer when run.isHonest(answer.node()) -> supplies.add(answer);
      case Event.LedgerReconciled e ->
          balances.add(
              new Event.BalanceServed(
                  "the exchange", e.chain(), e.height(), e.owner(), e.credits()));
      default -> {}
    }
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    if (block.change().isEmpty()) {
      return;
    }
    findings.checked();
    Books books = run.books(block.chain()).orElseThrow();
    ChainState state = block.change().get().after();
    Set<PublicKey> touched = new LinkedHashSet<>();
    for (SignedTransaction signed : block.copy().block().transactions()) {
      Transaction sent = signed.transaction();
      touched.add(sent.sender());
      for (Books.Defect defect : books.defectsWhenIncluded(sent.id())) {
        findings
            .violationReporterFor(block)
            .accept(
                "holds the invalid transaction %s (%s)"
                    .formatted(sent.id().brief(), defect.label()));
      }
      if (sent.payload() instanceof TransferPublic transfer) {
        touched.add(transfer.recipient());
        if (!transfer.nonce().isEmpty()
            && transfer.idempotent()
                != state
                    .receipt(sent.sender(), transfer.nonce())
                    .filter(one -> isReceiptOf(one, sent, block))
                    .isPresent()) {
          findings
              .violationReporterFor(block)
              .accept("leaves a wrong receipt, or none, for transfer " + sent.id().brief());
        }
      }
    }
    for (PublicKey owner : touched) {
      Account found = state.account(owner);
      checkAgainstBooks(
          new Event.BalanceServed(
              block.node(),
              block.chain(),
              block.height(),
              owner,
              found.balance(),
              OptionalLong.of(found.nextSequence())),
          run,
          findings);
    }
  }

  private static boolean isReceiptOf(Receipt receipt, Transaction sent, FinalBlock block) {
    return receipt.transaction().equals(sent.id())
        && receipt.height() == block.height()
        && receipt.sequence() == sent.sequence();
  }

  private static void checkAgainstBooks(
      Event.BalanceServed claim, RunFacts run, PropertyFindings findings) {
    Books.Holding own =
        run.books(claim.chain()).orElseThrow().account(claim.owner(), claim.height());
    long sequence = claim.nextSequence().orElse(own.nextSequence());
    boolean hasCredits = claim.credits() == own.credits();
    if (!hasCredits || sequence != own.nextSequence()) {
      findings.violation(
          claim.chain(),
          claim.height(),
          "On %s, the account of %s has %s at %s, but its transfers leave %s."
              .formatted(
                  claim.node(),
                  run.nameOf(claim.owner()),
                  hasCredits
                      ? "the next sequence number " + sequence
                      : claim.credits() + " credits",
                  FindingPhrases.describeHeight(claim.chain(), claim.height()),
                  hasCredits ? own.nextSequence() : own.credits()),
          run.evidence().describeAccountMismatch(claim),
          claim.node());
    }
  }

  private static void checkAgainstBooks(
      Event.SupplyServed claim, RunFacts run, PropertyFindings findings) {
    Collection<Books.Holding> own =
        run.books(claim.chain()).orElseThrow().accountsAtHeight(claim.height()).values();
    long credits = own.stream().mapToLong(Books.Holding::credits).sum();
    if (claim.credits() != credits || claim.accounts() != own.size()) {
      findings.violation(
          claim.chain(),
          claim.height(),
          "On %s, %s accounts hold %s credits at %s, but the blocks leave %s accounts with %s."
              .formatted(
                  claim.node(),
                  claim.accounts(),
                  claim.credits(),
                  FindingPhrases.describeHeight(claim.chain(), claim.height()),
                  own.size(),
                  credits),
          run.evidence().describeBlockAt(claim.chain(), claim.height()));
    }
  }

  /** Compares the nodes' answers, and the totals, which cover accounts that no transfer names. */
  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (Event.BalanceServed answer : balances) {
      if (run.canCheckAccountsAt(answer.chain(), answer.height())) {
        findings.checked();
        checkAgainstBooks(answer, run, findings);
      }
    }
    supplies.stream()
        .filter(answer -> run.canCheckAccountsAt(answer.chain(), answer.height()))
        .forEach(answer -> checkAgainstBooks(answer, run, findings));
    for (ObservedChain chain : run.chains()) {
      if (chain.state().isPresent()) {
        LongSummaryStatistics all = new LongSummaryStatistics();
        chain.state().get().forEachAccount((owner, account) -> all.accept(account.balance()));
        checkAgainstBooks(
            new Event.SupplyServed(
                "the chain", chain.name(), chain.height(), all.getCount(), all.getSum()),
            run,
            findings);
      }
    }
  }
}
