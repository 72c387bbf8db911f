package org.alphadelta.chaos.check.payments;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PaymentFacts;
import org.alphadelta.chaos.check.PaymentFacts.Terms;
import org.alphadelta.chaos.check.PaymentFacts.Transfer;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;

/**
 * Compares the exchange's credits with the blocks. {@link CreditsConserved} checks its balances.
 */
public final class CreditedOnce extends NamedProperty {
  private final Map<Hash, Event.DepositCredited> credited = new LinkedHashMap<>();
  private final Map<ChainKind, Event.LedgerReconciled> reconciled = new EnumMap<>(ChainKind.class);

  private final List<Predicate<Transfer>> gaps = new ArrayList<>();

  public CreditedOnce() {
    super(
        "credited-once",
        "An exchange credits each deposit once and in full, and nothing else. A transfer after a split is no deposit.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.DepositCredited credit when credited.put(credit.transaction(), credit) != null ->
          findings.violation(
              "The exchange has credited transfer " + credit.transaction().brief() + " twice.",
              credit.node());
      case Event.LedgerReconciled ledger -> reconciled.put(ledger.chain().kind(), ledger);
      case Event.FeedSkipped(ChainName chain, long height) -> {
        Event.LedgerReconciled last = reconciled.get(chain.kind());
        gaps.add(
            one ->
                isUpTo(one, chain, height)
                    && (last == null || !isUpTo(one, last.chain(), last.height())));
      }
      default -> {}
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (!run.hasFinishedNormally()) {
      return;
    }
    PaymentFacts facts = run.payments();
    for (Event.DepositCredited credit : credited.values()) {
      findings.checked();
      if (!facts.isLostInRelaunch(credit.transaction())
          && facts
              .findSurvivingTransfer(credit.transaction())
              .filter(one -> isDeposit(one) && one.terms().credits() == credit.credits())
              .isEmpty()) {
        findings.violation(
            "The exchange has credited %s credits for %s, but no block that counts holds such a deposit."
                .formatted(credit.credits(), credit.transaction().brief()),
            credit.node());
      }
    }
    // Only the transfer of a command that gave up may come after the last reconciliation.
    Stream.concat(
            facts.transfers().filter(this::isReconciled),
            facts.commands().flatMap(one -> facts.findPaidTransfer(one).stream()))
        .filter(one -> isDeposit(one) && !credited.containsKey(one.id()))
        .filter(one -> gaps.stream().noneMatch(gap -> gap.test(one)))
        .forEach(
            missed ->
                findings.violation(
                    missed.chain(),
                    missed.height(),
                    "The exchange has not credited deposit %s at %s."
                        .formatted(
                            missed.id().brief(),
                            FindingPhrases.describeHeight(missed.chain(), missed.height()))));
  }

  private boolean isDeposit(Transfer transfer) {
    Terms terms = transfer.terms();
    return transfer.counts()
        && !terms.sender().equals(terms.recipient())
        && reconciled.values().stream()
            .anyMatch(ledger -> ledger.owner().equals(terms.recipient()));
  }

  private boolean isReconciled(Transfer transfer) {
    Event.LedgerReconciled last = reconciled.get(transfer.chain().kind());
    return last != null && isUpTo(transfer, last.chain(), last.height());
  }

  private static boolean isUpTo(Transfer transfer, ChainName chain, long height) {
    return transfer.chain() == chain
        ? transfer.height() <= height
        : transfer.chain().kind() == chain.kind() && transfer.chain().compareTo(chain) < 0;
  }
}
