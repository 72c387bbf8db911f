package org.alphadelta.chaos.sim;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.ProposalRules;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ledger.ChainOrigin;

/**
 * The keys and genesis blocks of a simulated network, created by the real genesis generator, and
 * the terms of its upgrade.
 */
final class SimGenesis {
  /** The number of accounts from which clients send transfers. */
  static final int CLIENTS = 32;

  private static final NetworkId NETWORK = NetworkId.DEVNET;
  private static final long BALANCE = 1_000_000_000;
  private static final int FREEZE = 1;

  /** The Delta gate of a network whose Delta never starts. */
  private static final long NEVER = ProposalRules.MAX_DELTA_MIN_ALPHA_BLOCKS;

  private final Scenario scenario;
  private final Map<String, KeyPair> keys = new HashMap<>();
  private final Map<PairName, GenesisPair> pairs = new EnumMap<>(PairName.class);
  private final Map<ChainName, ChainOrigin> origins = new EnumMap<>(ChainName.class);

  SimGenesis(Scenario scenario) {
    this.scenario = scenario;
    Committee founders =
        Roster.committee(scenario.network().members(), scenario.network().governors(), List.of());
    long gate = scenario.network().deltaGate().orElse(NEVER);
    add(PairName.SOURCE, pair(NETWORK, 0, founders, gate, Optional.empty()));
    scenario.upgrade().ifPresent(this::plan);
  }

  /** Returns the key of a node or client. It depends only on the name. */
  KeyPair key(String name) {
    return keys.computeIfAbsent(name, Roster::keysOf);
  }

  KeyPair client(int number) {
    return key("client " + number);
  }

  Optional<GenesisPair> pair(PairName pair) {
    return Optional.ofNullable(pairs.get(pair));
  }

  ChainOrigin origin(ChainName chain) {
    return Objects.requireNonNull(origins.get(chain));
  }

  /** Returns whether another build runs the new chains, because they are of another network. */
  boolean isHandover() {
    return pair(PairName.TARGET).filter(pair -> pair.id().network() != NETWORK).isPresent();
  }

  /** Returns the lowest activation height that leaves time to propose, vote and give notice. */
  static long earliestActivation(Scenario.Network network) {
    return network.deltaGate().orElse(NEVER) + 2 + FREEZE + network.members().size();
  }

  /** Divides the spare heights between the wait for a proposer and the voting period. */
  private long votingPeriod() {
    if (scenario.changesCommittee()) {
      return Defaults.VOTING_PERIOD;
    }
    long earliest = earliestActivation(scenario.network());
    return 1 + scenario.upgrade().map(up -> (up.activationHeight() - earliest) / 2).orElse(0L);
  }

  private void plan(Scenario.Upgrade upgrade) {
    NetworkId target = upgrade.target().orElse(NETWORK);

    List<String> governors = scenario.network().after(scenario.changes()).governors();
    Committee members = Roster.committee(upgrade.yes(), governors, scenario.changes());
    Optional<Hash> source = Optional.of(origin(ChainName.ALPHA).genesis().hash());
    add(
        PairName.TARGET,
        pair(target, target == NETWORK ? 1 : 0, members, upgrade.deltaGate(), source));
  }

  private void add(PairName name, GenesisPair pair) {
    pairs.put(name, pair);
    for (ChainKind kind : ChainKind.values()) {
      origins.put(ChainName.of(name, kind), GenesisGenerator.origin(pair.of(kind)));
    }
  }

  /** Returns the terms of the scenario's upgrade, which it must have. */
  ProposalTerms terms() {
    GenesisPair next = pair(PairName.TARGET).orElseThrow();
    long activation = scenario.upgrade().orElseThrow().activationHeight();
    return new ProposalTerms(
        NETWORK,
        next.id().network(),
        next.id().generation(),
        activation,
        next.alpha().hash(),
        next.alpha().parameters().cid(),
        next.delta().hash(),
        next.delta().parameters().cid(),
        next.alpha().header().deltaMinAlphaBlocks(),
        1,
        0,
        false,
        next.alpha().header(),
        next.delta().header(),
        next.committee(),
        Optional.empty());
  }

  private GenesisPair pair(
      NetworkId network, int generation, Committee members, long gate, Optional<Hash> predecessor) {
    ChainParameters chain = parameters(members);
    Stream<PublicKey> clients =
        IntStream.range(0, scenario.transfersPerSecond() > 0 ? CLIENTS : 0)
            .mapToObj(number -> client(number).publicKey());
    List<GenesisAccount> accounts =
        Stream.concat(members.keys().stream(), clients)
            .sorted()
            .map(key -> new GenesisAccount(key, BALANCE))
            .toList();
    return GenesisGenerator.pair(
        GenesisParameters.of(network, generation, ChainKind.ALPHA, chain, gate, members, accounts),
        GenesisParameters.of(network, generation, ChainKind.DELTA, chain, gate, members, accounts),
        predecessor);
  }

  private ChainParameters parameters(Committee members) {
    long notice =
        scenario.changesCommittee()
            ? Defaults.notice(scenario.network(), scenario.changes())
            : FREEZE + members.size();
    long horizon =
        notice
            + 2 * votingPeriod()
            + 1
            + (scenario.changesCommittee() ? Defaults.VOTING_PERIOD : 0);
    long interval = scenario.network().blockInterval().toMillis();
    long least = scenario.network().minBlockInterval().toMillis();
    return new ChainParameters(
        interval, votingPeriod(), notice, FREEZE, horizon, 1, 1, least, 0, 0);
  }
}
