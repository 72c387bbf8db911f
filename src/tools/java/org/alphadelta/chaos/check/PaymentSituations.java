package org.alphadelta.chaos.check;

import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.PaymentFacts.Command;
import org.alphadelta.chaos.check.PaymentFacts.Transfer;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.ExitCode;

/**
 * The situations which show that payments have really met trouble. They are counted at the end,
 * when all blocks are known.
 */
final class PaymentSituations {
  private PaymentSituations() {}

  private interface Sign {
    boolean isIn(Command command, Transfer paid, PaymentFacts facts);
  }

  static Stream<Property> all() {
    return Stream.of(
        paid(
            "paid-through-lag",
            "A payment without an idempotency key succeeds through a node that lacked an equal, earlier payment.",
            (command, paid, facts) -> facts.metLag(command) && command.terms().key().isEmpty()),
        paid(
            "paid-through-kill",
            "A payment succeeds although its node is killed while the command waits.",
            (command, paid, facts) -> facts.metKill(command)),
        paid(
            "paid-across-split",
            "A payment begins through a node of the old chains, and is made on the new ones.",
            (command, paid, facts) -> command.pair().compareTo(paid.chain().pair()) < 0),
        paid(
            "key-outlives-upgrade",
            "An idempotency key is repeated on new chains, and the command names its payment on the old ones.",
            (command, paid, facts) ->
                command.pair().compareTo(paid.chain().pair()) > 0
                    && command.terms().key().isPresent()),
        new Situation(
            "paid-by-validator", "A validator pays an order that its admin port has accepted.") {
          @Override
          public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
            if (event instanceof Event.RunEnded) {
              run.payments()
                  .commands()
                  .filter(
                      one ->
                          run.nameOf(one.terms().sender())
                              .equals(run.scenario().nodeOf(one.node())))
                  .forEach(one -> reachedIf(run.payments().paid(one).isPresent(), findings));
            }
          }
        },
        exited("payment-refused", ExitCode.NO),
        exited("payment-undecided", ExitCode.CANNOT_TELL),
        counted(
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

  private static Property exited(String name, int exitCode) {
    return counted(
        name,
        "A payer's command exits with " + exitCode + ".",
        facts -> facts.commands().filter(one -> facts.exitedWith(one, exitCode)));
  }

  private static Property paid(String name, String description, Sign sign) {
    return counted(
        name,
        description,
        facts ->
            facts
                .commands()
                .filter(
                    one ->
                        facts.paid(one).filter(paid -> sign.isIn(one, paid, facts)).isPresent()));
  }

  private static Property counted(
      String name, String description, Function<PaymentFacts, Stream<?>> cases) {
    return new Situation(name, description) {
      @Override
      public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
        if (event instanceof Event.RunEnded) {
          cases.apply(run.payments()).forEach(any -> reachedIf(true, findings));
        }
      }
    };
  }
}
