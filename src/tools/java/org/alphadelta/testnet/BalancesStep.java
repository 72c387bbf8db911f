package org.alphadelta.testnet;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.TransactionStatus;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.BalanceAudit;
import org.alphadelta.harness.Balances;
import org.alphadelta.harness.ChainReader;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Payer;

/**
 * Checks through the public ports that an upgrade has kept every balance. It replays the blocks of
 * the source and target chains with {@link BalanceAudit}, and compares the result with the headers
 * and with the accounts that the nodes show. {@link Payments} supplies the transfers.
 */
final class BalancesStep {
  private static final String STEP = "balances";
  private static final int MOST_SHOWN = 5;

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final Payments payments;
  private final Participant witness;
  private final GenesisPairJson genesis;
  private final List<String> wrong = new ArrayList<>();

  /** Reads the source genesis, so create the step before the upgrade. */
  BalancesStep(RunContext run, BootstrappedNetwork network, Payments payments) {
    this.run = run;
    this.network = network;
    this.payments = payments;
    this.witness = network.witness();
    this.genesis = witness.require("/network/genesis", GenesisPairJson.class);
  }

  /** Checks the accounts of all validators after a rejected upgrade. */
  void unchanged() {
    run.begin(STEP, "Replay both chains, and compare the accounts on all nodes");
    payments.close();
    List<String> found = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      List<BlockJson> blocks = source(witness, kind).blocks();
      Balances expected = genesis(kind).after(blocks);
      Expected all = new Expected(network.first(), kind, blocks.size(), expected);
      compare(network.founders(), all, expected.accounts().keySet());
      found.add(kind + ": " + expected.transfers() + " transfers, " + supply(kind, expected));
    }
    report("unchanged.balances", found);
  }

  /**
   * Checks both chains after the upgrade.
   *
   * @param running the nodes that run now, on either side
   */
  void upgraded(VoteStep.Voted voted, List<Participant> running) {
    run.begin(STEP, "Replay the source and target chains, and compare the accounts on all nodes");
    List<Participant> moved = running.stream().filter(network::moves).toList();
    List<Participant> stayed =
        network.stayers().isEmpty()
            ? List.of()
            : running.stream().filter(node -> !network.moves(node)).toList();
    awaitSpending();
    payments.close();
    List<String> found = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      found.add(audit(kind, voted.activation(), moved, stayed));
    }
    report("swap.balances", found);
  }

  /** Waits until every chain that goes on has included one more transfer of the payer. */
  private void awaitSpending() {
    List<ChainReader> chains = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      chains.add(target(witness, kind));
      network.stayers().stream().limit(1).forEach(stayer -> chains.add(source(stayer, kind)));
    }
    Map<ChainReader, Long> before = Maps.toMap(chains, BalancesStep::sequence);
    run.watch(List.of(witness))
        .untilTrue(
            STEP,
            "transfers of inherited credits",
            round -> before.entrySet().stream().allMatch(e -> sequence(e.getKey()) > e.getValue()));
  }

  private static long sequence(ChainReader chain) {
    return chain.account(Payer.key()).value().map(AccountJson::nextSequence).orElse(0L);
  }

  private String audit(
      ChainKind kind, long activation, List<Participant> moved, List<Participant> stayed) {
    List<BlockJson> source = source(stayed.isEmpty() ? keeper() : stayed.getFirst(), kind).blocks();
    List<BlockJson> target = target(witness, kind).blocks();
    BalanceAudit audit = new BalanceAudit(genesis(kind), source, activation, target);
    long split = audit.split().height();
    audit
        .wrongRoots(source(keeper(), kind).accountsRoot(audit.split()))
        .forEach(line -> wrong.add(kind + ": " + line));
    Set<PublicKey> owners = audit.owners();
    compare(moved, new Expected(network.second(), kind, target.size(), audit.moved()), owners);
    compare(stayed, new Expected(network.first(), kind, source.size(), audit.stayed()), owners);
    List<Hash> missed = audit.missed(payments.accepted(kind));
    long dropped = missed.stream().filter(id -> isDropped(kind, id, split)).count();
    long inherited = audit.inherited().transfers();
    return "%s: %d transfers up to block %d and %d on the new chain count, %d later ones do not, %d were dropped, %s"
        .formatted(
            kind,
            inherited,
            split,
            audit.moved().transfers() - inherited,
            audit.stayed().transfers() - inherited,
            dropped,
            supply(kind, audit.moved()));
  }

  private String supply(ChainKind kind, Balances now) {
    return "supply " + genesis(kind).supply() + " - " + now.fees() + " in fees = " + now.supply();
  }

  /** The accounts that one chain must have after the block at {@code height}. */
  private record Expected(CreatedGenesis pair, ChainKind kind, long height, Balances balances) {}

  private void compare(List<Participant> nodes, Expected expected, Set<PublicKey> owners) {
    ChainKind kind = expected.kind();
    for (Participant node : nodes) {
      String where = kind + " " + expected.height() + " of " + expected.pair().generation();
      run.watch(List.of(node))
          .untilTrue(
              STEP,
              where + " on " + node,
              round ->
                  round.height(node.name(), expected.pair().generation(), kind)
                      >= expected.height());
      ChainReader chain = new ChainReader(node.node(), expected.pair().id().chain(kind));
      expected
          .balances()
          .differences(chain.accounts(owners, expected.height()))
          .forEach(line -> wrong.add(where + " on " + node + ": " + line));
    }
  }

  /**
   * Checks the status of a transfer that still waited when the witness left. It must be dropped,
   * unless an archive node has since followed the source chain to a block that holds it.
   */
  private boolean isDropped(ChainKind kind, Hash id, long split) {
    ChainReader chain = source(keeper(), kind);
    // A transfer that arrived while the node was leaving stays pending for up to a second.
    if (isPending(chain.status(id))) {
      run.watch(List.of(witness))
          .untilTrue(STEP, "the drop of " + id.brief(), round -> !isPending(chain.status(id)));
    }
    Optional<TransactionStatusJson> status = chain.status(id);
    String found =
        status
            .map(s -> s.dropped().map(DropJson::reason).orElse(s.status().label()))
            .orElse("unknown");
    boolean dropped = found.equals("chain-left");
    boolean followed =
        !keeper().equals(witness)
            && status.flatMap(TransactionStatusJson::height).orElse(0L) > split;
    if (!dropped && !followed) {
      wrong.add(keeper() + " reports the waiting transfer " + id.hex() + " as " + found);
    }
    return dropped;
  }

  private static boolean isPending(Optional<TransactionStatusJson> status) {
    return status.filter(s -> s.status() == TransactionStatus.PENDING).isPresent();
  }

  private void report(String check, List<String> found) {
    List<String> lines = wrong.isEmpty() ? found : wrong.stream().limit(MOST_SHOWN).toList();
    run.runLog().check(new Check(check, wrong.isEmpty(), String.join("; ", lines)));
  }

  /** Returns the node that serves the witness's source chains. */
  private Participant keeper() {
    return run.plan().scenario().endsInMainnet() ? run.archives().of(witness) : witness;
  }

  private Balances genesis(ChainKind kind) {
    return Balances.of(kind == ChainKind.ALPHA ? genesis.alpha() : genesis.delta());
  }

  private ChainReader source(Participant node, ChainKind kind) {
    return new ChainReader(node.node(), network.first().id().chain(kind));
  }

  private ChainReader target(Participant node, ChainKind kind) {
    return new ChainReader(node.node(), network.second().id().chain(kind));
  }
}
