package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.alphadelta.chaos.check.Readings;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Operation;

/** The story of the scenario {@code changing-validators}. */
record ChangeNarration(Inspector check, Scene scene) implements MissionStory {
  private static final List<ChainName> FIRST = List.of(ChainName.ALPHA, ChainName.DELTA);

  @Override
  public void before(Operation operation) {
    FIRST.forEach(
        chain ->
            check.fact("a transfer under this committee", facts -> facts.committeesWorked(chain)));
    String node = operation.node();
    List<String> members = scene.stage().committee().members();
    check
        .log()
        .step(
            operation.kind().label(),
            switch (operation.kind()) {
              case ADD -> node + " applies, and the governors " + members + " admit it";
              case ROTATE -> node + " rotates its key while it keeps running";
              case REMOVE -> "The others remove " + node + ", which does not vote";
              case START -> node + " restarts and must sign with its new key";
              case UPGRADE -> members + " upgrade without any founder";
              case JOIN ->
                  node + " starts with one peer and a pin file that names only the founder";
              default -> operation.describe();
            });
  }

  @Override
  public void after(Operation operation) {
    String node = operation.node();
    switch (operation.kind()) {
      case ADD -> changed("add." + node);
      case ROTATE, REMOVE -> changed(operation.kind().label());
      case STOP -> check.stopped("stopped." + node, List.of(node));
      case JOIN -> {
        check.genesis("joiner.genesis", node);
        check.agreed("joiner", scene.stage().pair(), 1, 1);
      }
      default -> {}
    }
  }

  /** The committee must have changed at exactly the height that the chain had announced. */
  private void changed(String id) {
    long height =
        check
            .get("v2", "/v1/validators/changes", JsonNode.class)
            .findValues("effective_height")
            .stream()
            .mapToLong(JsonNode::asLong)
            .max()
            .orElse(0);
    List<String> members = scene.stage().committee().members();
    check.read(
        id,
        facts ->
            facts
                .committee(ChainName.ALPHA, height, members)
                .map(
                    one ->
                        new Readings.Reading(
                            one.ok() && facts.changes(ChainName.ALPHA).contains(height - 1),
                            one.detail())));
  }

  @Override
  public void audit() {
    check.log().step("audit", "Check every certificate, and every balance on all nodes");
    for (ChainName chain : FIRST) {
      check.balances(
          "balances." + chain.label(),
          List.of(ChainName.of(scene.stage().pair(), chain.kind())),
          List.of());
      check.read("changes.signers." + chain.label(), facts -> facts.committeesWorked(chain));
    }
    check.read("changes.closing_blocks", Readings::closingBlocks);
  }
}
