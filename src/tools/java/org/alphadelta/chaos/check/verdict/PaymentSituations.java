package org.alphadelta.chaos.check.verdict;

import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.PaymentFacts;
import org.alphadelta.chaos.check.PaymentFacts.Command;
import org.alphadelta.chaos.check.PaymentFacts.Order;
import org.alphadelta.chaos.check.PaymentFacts.Transfer;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Terminal;

/**
 * The situations which show that payments have really met trouble. They are counted at the end,
 * when all blocks are known.
 */
final class PaymentSituations {
  private PaymentSituations() {}

  private interface Sign {
    boolean matches(Command command, Transfer paid, PaymentFacts facts);
  }

  static Stream<Property> all() {
    return Stream.of(
        ofPayment(
            "paid-through-lag",
            "A payment without an idempotency key succeeds through a node that lacked an equal, earlier payment.",
            (command, paid, facts) ->
                facts.wasNodeLagging(command) && command.terms().key().isEmpty()),
        ofPayment(
            "paid-through-kill",
            "A payment succeeds although its node is killed while the command waits.",
            (command, paid, facts) -> facts.wasNodeKilled(command)),
        ofPayment(
            "paid-across-split",
            "A payment begins through a node of the old chains, and is made on the new ones.",
            (command, paid, facts) -> command.pair().compareTo(paid.chain().pair()) < 0),
        ofPayment(
            "key-outlives-upgrade",
            "An idempotency key is repeated on new chains, and the command names its payment on the old ones.",
            (command, paid, facts) ->
                command.pair().compareTo(paid.chain().pair()) > 0
                    && command.terms().key().isPresent()),
        ofPayment(
            "repeated-after-timeout",
            "A command exits with 4, is typed again, and succeeds.",
            (command, paid, facts) -> facts.wasRepeatedAfter(command, ExitCode.CANNOT_TELL)),
        ofPayment(
            "repeated-after-kill",
            "A command is killed, is typed again, and succeeds.",
            (command, paid, facts) -> facts.wasRepeatedAfter(command, Terminal.KILLED)),
        ofOrder(
            "paid-by-validator",
            "A validator pays an order that its admin port has accepted.",
            (order, paid) -> true),
        ofOrder(
            "order-signed-again",
            "An accepted order is paid on the same chain by another transaction than its machine has named.",
            (order, paid) ->
                order.opened() == paid.chain().pair() && !order.transaction().equals(paid.id())),
        ofOrder(
            "order-crosses-upgrade",
            "A machine accepts an order before it opens the new chains, and the order is paid there.",
            (order, paid) -> order.opened().compareTo(paid.chain().pair()) < 0),
        ofExitCode("payment-refused", ExitCode.NO),
        ofExitCode("payment-undecided", ExitCode.CANNOT_TELL),
        ofCases(
            "deposit-after-split",
            "A block after a split holds a transfer to the recipient of a payment.",
            facts ->
                facts
                    .transfers()
                    .filter(
                        late ->
                            !late.counts()
                                && facts
                                    .commands()
                                    .anyMatch(
                                        one ->
                                            one.terms()
                                                .recipient()
                                                .equals(late.terms().recipient())))));
  }

  private static Property ofExitCode(String name, int exitCode) {
    return ofCases(
        name,
        "A payer's command exits with " + exitCode + ".",
        facts -> facts.commands().filter(one -> facts.exitedWith(one, exitCode)));
  }

  private static Property ofPayment(String name, String description, Sign sign) {
    return ofCases(
        name,
        description,
        facts ->
            facts
                .commands()
                .filter(
                    one ->
                        facts
                            .findPaidTransfer(one)
                            .filter(paid -> sign.matches(one, paid, facts))
                            .isPresent()));
  }

  private static Property ofOrder(
      String name, String description, BiPredicate<Order, Transfer> sign) {
    return ofCases(
        name,
        description,
        facts ->
            facts
                .acceptedOrders()
                .filter(
                    one ->
                        facts.findTransfer(one).filter(paid -> sign.test(one, paid)).isPresent()));
  }

  private static Property ofCases(
      String name, String description, Function<PaymentFacts, Stream<?>> cases) {
    return new Situation(name, description) {
      @Override
      public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
        if (event instanceof Event.RunEnded) {
          cases.apply(run.payments()).forEach(any -> markReachedIf(true, findings));
        }
      }
    };
  }
}
