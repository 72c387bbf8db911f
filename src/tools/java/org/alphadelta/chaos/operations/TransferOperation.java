package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.transaction.Payload;

/** The operation {@code transfer}. */
final class TransferOperation implements Operation {
  private static final long CREDITS = 500;

  @Override
  public String name() {
    return "transfer";
  }

  @Override
  public String description() {
    return "Sends credits from a validator's first account with 'adn tx transfer'.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.node(),
        Parameter.optional(
            "to",
            Parameter.Type.NODE,
            "The validator that receives them. The default is a new account."));
  }

  @Override
  public Set<Trait> traits() {
    return Set.of(Trait.BRIEF);
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(new Request.Transfer(CREDITS));
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.signing().contains(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.isHonest(given.node());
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
