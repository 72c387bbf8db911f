package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/** Transfers credits to a new account, and checks its balance on every node. */
final class TransferStep {
  private static final String STEP = "transfer";
  private static final int MOST = 900;

  private final RunContext run;
  private final BootstrappedNetwork network;

  TransferStep(RunContext run, BootstrappedNetwork network) {
    this.run = run;
    this.network = network;
  }

  void run() {
    List<Participant> founders = network.founders();
    Participant sender = run.one(founders);
    Generation generation = network.first().generation();
    Participant joiner = network.joiner();
    String receiver = joiner.address(generation.network());
    long amount = 1L + run.choice().nextInt(MOST);
    run.begin(
        STEP,
        sender.name()
            + " sends "
            + amount
            + " credits to "
            + joiner.name()
            + ", which has no account yet");
    Map<String, Long> before = balances(founders, receiver);
    JsonNode sent =
        run.runner()
            .demand(
                STEP,
                "tx",
                "transfer",
                "--home",
                sender.home().toString(),
                "--chain",
                "alpha",
                "--to",
                receiver,
                "--amount",
                String.valueOf(amount),
                "--wait");
    long height = sent.path("height").asLong(-1);
    run.watch(founders)
        .untilTrue(
            STEP,
            "Alpha block " + height + " on all nodes",
            round -> round.reached(founders, generation, height, 0));
    Map<String, Long> after = balances(founders, receiver);
    run.runLog().check(moved(before, after, amount, founders.size()));
    ConsensusStep.sameBlock(run, STEP + ".block", founders, generation, ChainKind.ALPHA, height);
  }

  /** Checks that the recipient's balance grew by exactly {@code amount} on every node. */
  static Check moved(Map<String, Long> before, Map<String, Long> after, long amount, int nodes) {
    boolean ok =
        after.size() == nodes
            && after.entrySet().stream()
                .allMatch(e -> e.getValue() - before.getOrDefault(e.getKey(), 0L) == amount);
    return Check.of(
        "transfer.state",
        ok,
        ok
            ? amount + " credits arrived, according to all " + nodes + " nodes"
            : new TreeMap<>(before) + " before, " + new TreeMap<>(after) + " after",
        amount + " more credits on all " + nodes + " nodes");
  }

  private static Map<String, Long> balances(List<Participant> nodes, String owner) {
    Map<String, Long> balances = new LinkedHashMap<>();
    for (Participant node : nodes) {
      balances.put(
          node.name(),
          node.value("account", owner, AccountJson.class).map(AccountJson::balance).orElse(0L));
    }
    return balances;
  }
}
