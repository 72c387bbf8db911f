package org.alphadelta.chaos.operations;

import java.util.Optional;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.transaction.Payload;

/** The operation {@code transfer}. */
final class TransferOperation extends OperationType implements Operation, Drawable {
  private static final long CREDITS = 500;

  TransferOperation() {
    super(
        "transfer",
        "Sends credits from a validator's first account with 'adn tx transfer'.",
        Parameter.node(),
        Parameter.optional(
            "to",
            Parameter.Type.NODE,
            "The validator that receives them. The default is a new account."));
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(new Request.Transfer(CREDITS));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.signing().contains(given.node());
  }

  /** Only the founders have credits. */
  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.chooseNode(drawing.founders());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator
        .driver()
        .runOrStallWithoutQuorum(
            operator.stage().pairOf(given.node()), () -> sendCredits(operator, given));
  }

  private static void sendCredits(Operator operator, Arguments given) {
    OperatorDriver driver = operator.driver();
    String node = given.node();
    NetworkId network = driver.stage().network(driver.pairOf(node));
    Address from = new Address(network, operator.home(node).node().key());
    Address to =
        given
            .text("to")
            .map(name -> driver.addressOf(name, network))
            .orElse(new Address(network, Scene.payee(node)));
    driver.sendUntilIncluded(
        node,
        Payload.TransferPublic.class,
        () ->
            driver.typeOrThrowIfFinallyRefused(
                node,
                OperatorDriver.hasRefusalCode("insufficient-balance")
                    .or(any -> operator.home(node).node().part() == Roster.Part.JOINER),
                () ->
                    driver.type(
                        node,
                        "tx transfer --after-split --chain alpha --from %s --to %s --amount %s",
                        from,
                        to,
                        CREDITS)));
  }
}
