package org.alphadelta.chaos.engine;

import java.util.Optional;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.ledger.ChainOrigin;

/** The genesis of a simulated network, created by the real genesis generator. */
final class SimGenesis {
  private static final long BALANCE = 1_000_000_000;
  private static final int FREEZE = 1;

  /** The Delta gate of a network whose Delta never starts. */
  private static final long NEVER = ProposalRules.MAX_DELTA_MIN_ALPHA_BLOCKS;

  private final GenesisPair pair;
  private final ChainOrigin alpha;
  private final ChainOrigin delta;

  SimGenesis(Scenario.Network network) {
    Committee members =
        Committee.of(
            network.members().stream()
                .map(
                    name ->
                        new Member(
                            Roster.deriveKeys(name).publicKey(),
                            network.governors().contains(name) ? Role.GOVERNOR : Role.PUBLIC))
                .toList());
    this.pair =
        GenesisGenerator.generatePair(
            parameters(ChainKind.ALPHA, network, members),
            parameters(ChainKind.DELTA, network, members),
            Optional.empty());
    this.alpha = GenesisGenerator.origin(pair.alpha());
    this.delta = GenesisGenerator.origin(pair.delta());
  }

  GenesisPair pair() {
    return pair;
  }

  ChainOrigin origin(ChainName chain) {
    return chain == ChainName.ALPHA ? alpha : delta;
  }

  /** Nobody proposes an upgrade here, so the periods are short. */
  private static GenesisParameters parameters(
      ChainKind kind, Scenario.Network network, Committee members) {
    long notice = FREEZE + members.size();
    long interval = network.blockInterval().toMillis();
    long least = network.minBlockInterval().toMillis();
    return GenesisParameters.of(
        NetworkId.DEVNET,
        0,
        kind,
        new ChainParameters(interval, 1, notice, FREEZE, notice + 3, 1, 1, least, 0, 0),
        network.deltaGate().orElse(NEVER),
        members,
        members.keys().stream().map(key -> new GenesisAccount(key, BALANCE)).toList());
  }
}
