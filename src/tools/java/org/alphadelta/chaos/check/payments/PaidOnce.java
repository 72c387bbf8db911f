package org.alphadelta.chaos.check.payments;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PaymentFacts;
import org.alphadelta.chaos.check.PaymentFacts.Command;
import org.alphadelta.chaos.check.PaymentFacts.Order;
import org.alphadelta.chaos.check.PaymentFacts.Terms;
import org.alphadelta.chaos.check.PaymentFacts.Transfer;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;

/**
 * Compares the exit codes of the payers' commands with the blocks. Nothing marks a transfer as one
 * command's, so equal orders are judged by their number.
 */
public final class PaidOnce extends NamedProperty {
  /** The exit codes with which a command promises that it has paid nothing. */
  private static final Set<Integer> UNPAID =
      Set.of(ExitCode.USAGE, ExitCode.NO, ExitCode.UNREACHABLE);

  public PaidOnce() {
    super(
        "paid-once",
        "A payer's command has paid once if it exits with 0, never if it exits with 2, 3 or 5, and otherwise at most once. A command that is typed again for want of a result is still one payment, and so are all commands with one idempotency key. An order on an admin port counts as a command. It is never paid on another network, or on new accounts.");
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    reportSurplusPayments(run.payments(), findings);
    reportStrayOrders(run, findings);
    // A run that was cut short may lack the last blocks.
    if (run.hasFinishedNormally()) {
      reportLostPayments(run.payments(), findings);
    }
  }

  private static void reportSurplusPayments(PaymentFacts facts, PropertyFindings findings) {
    // A validator's account also makes transfers that no payer has ordered, to other recipients.
    SetMultimap<PublicKey, PublicKey> payees = HashMultimap.create();
    facts.commands().forEach(one -> payees.put(one.terms().sender(), one.terms().recipient()));
    List<Terms> allowed =
        facts
            .commands()
            .filter(one -> UNPAID.stream().noneMatch(code -> facts.exitedWith(one, code)))
            .map(Command::terms)
            .collect(Collectors.toCollection(ArrayList::new));
    SetMultimap<PublicKey, Bytes> keys = HashMultimap.create();
    // Among equal transfers, the surplus is one that no command has named.
    Set<Transfer> named =
        facts
            .commands()
            .flatMap(one -> facts.findPaidTransfer(one).stream())
            .collect(Collectors.toSet());
    for (Transfer transfer :
        facts
            .transfers()
            .filter(
                one ->
                    one.counts()
                        && payees.containsEntry(one.terms().sender(), one.terms().recipient()))
            .sorted(Comparator.comparing(one -> !named.contains(one)))
            .toList()) {
      Terms terms = transfer.terms();
      boolean again = terms.key().isPresent() && !keys.put(terms.sender(), terms.key().get());
      if (again || !allowed.remove(terms)) {
        findings.violation(
            transfer.chain(),
            transfer.height(),
            "Transfer %s at %s pays %s credits, although %s."
                .formatted(
                    transfer.id().brief(),
                    FindingPhrases.describeHeight(transfer.chain(), transfer.height()),
                    terms.credits(),
                    again
                        ? "its idempotency key had already paid"
                        : "every such command had already paid, or has denied paying"));
      }
    }
  }

  private static void reportStrayOrders(RunFacts run, PropertyFindings findings) {
    for (Order order : run.payments().acceptedOrders().toList()) {
      run.payments()
          .findTransfer(order)
          // A machine that is behind may pay an order on the chains that it still runs.
          .filter(paid -> paid.chain().pair().compareTo(order.pair()) > 0)
          .filter(paid -> !OrdersPaid.carriesOrders(order.pair(), paid.chain().pair(), run))
          .ifPresent(
              paid ->
                  findings.violation(
                      paid.chain(),
                      paid.height(),
                      "Transfer %s at %s makes payment %s, which was ordered for another network or other accounts."
                          .formatted(
                              paid.id().brief(),
                              FindingPhrases.describeHeight(paid.chain(), paid.height()),
                              order.command().id()),
                      order.node()));
    }
  }

  private static void reportLostPayments(PaymentFacts facts, PropertyFindings findings) {
    Set<Transfer> claimed = new HashSet<>();
    for (Command command : facts.commands().toList()) {
      findings.checked();
      Optional<Transfer> paid = facts.findPaidTransfer(command);
      boolean isOwn =
          paid.isPresent() && (command.terms().key().isPresent() || claimed.add(paid.get()));
      if (facts.exitedWith(command, ExitCode.DONE) && !isOwn && !facts.isLostInRelaunch(command)) {
        findings.violation(
            "Payment %s through %s exited with 0, but %s."
                .formatted(
                    command.id(),
                    command.node(),
                    paid.isPresent()
                        ? "its transfer is that of another command"
                        : "no block that counts holds its transfer"),
            findings.evidence().describePayment(command.id()),
            command.node());
      }
    }
  }
}
