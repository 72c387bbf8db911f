package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.ParameterStore;

/** One test network, with the keys and funded accounts that its attackers use. */
final class FloodResources {
  private static final int PARAMETERS_BYTES = 1 << 20;

  private final LiveNetwork network;
  private final SimulatedValidators simulated;
  private final FloodTarget target;
  private final FloodAttacks attacks;

  /**
   * Creates the home directories of four validators, and stores a 1 MiB file in each for the
   * attackers to request. Does not start the validators.
   */
  FloodResources(FloodPlan plan, Path directory) throws IOException {
    List<KeyPair> accounts = FloodTransactions.keys(plan.seed(), FloodTransactions.ACCOUNTS);
    List<KeyPair> others =
        FloodTransactions.keys(~plan.seed(), plan.committee() - FloodPlan.PROCESSES);
    network =
        LiveNetwork.found(
            directory,
            FloodPlan.PROCESSES,
            accounts.stream().map(KeyPair::publicKey).toList(),
            genesisOptions(plan, others));
    Bytes content = Bytes.of(new byte[PARAMETERS_BYTES]);
    Cid cid = Cid.ofContent(content);
    for (LiveMember member : network.members()) {
      new ParameterStore(new FileDisk(), new HomeLayout(member.home())).write(content);
    }
    simulated = new SimulatedValidators(network, others, plan.blockIntervalMillis());
    target =
        new FloodTarget(
            network.genesis(),
            fourth().validatorKeys(),
            victims().getFirst().key(),
            this::nextSequence,
            plan.seed());
    KeyPair proposer = network.members().get(1).validatorKeys();
    var prepared = new FloodAttacks.Prepared(accounts, cid, proposer, simulated);
    attacks = new FloodAttacks(target, Optional.of(prepared));
  }

  /** Returns the genesis options. No pause between blocks or proposals slows the attacker down. */
  private static List<String> genesisOptions(FloodPlan plan, List<KeyPair> simulated) {
    List<String> options = new ArrayList<>(LiveNetwork.withoutPause(plan.blockIntervalMillis()));
    options.addAll(List.of("--resubmission-pause", "0"));
    for (KeyPair key : simulated) {
      options.addAll(
          List.of("--public", new Address(NetworkId.DEVNET, key.publicKey()).toString()));
    }
    return options;
  }

  SimulatedValidators simulated() {
    return simulated;
  }

  /** Starts a real validator, and connects the simulated validators to it. */
  void start(LiveMember node) {
    network.start(node);
    simulated.serve(node);
  }

  LiveNetwork network() {
    return network;
  }

  /** Returns the validator whose key the attacker holds. */
  LiveMember fourth() {
    return network.members().getLast();
  }

  /** Returns the three validators that are attacked. */
  List<LiveMember> victims() {
    return network.members().subList(0, 3);
  }

  /** Starts one period of a flood against the three victims. */
  FloodBurst burst(FloodKind kind, FloodAttack attack) {
    return new FloodBurst(target, victims().stream().map(Victim::of).toList(), kind, attack);
  }

  /** See {@link FloodAttacks#of}. */
  FloodAttack attack(FloodKind kind, ToLongFunction<ChainKind> working) {
    return attacks.of(kind, working);
  }

  private long nextSequence() {
    String accounts = "/network/program/credits.alpha/mapping/" + Mappings.ACCOUNT;
    return victims()
        .getFirst()
        .ask(accounts + "/" + fourth().address())
        .flatMap(json -> Json.readEntry(json.toString(), StateApi.AccountJson.class).value())
        .map(StateApi.AccountJson::nextSequence)
        .orElse(0L);
  }
}
