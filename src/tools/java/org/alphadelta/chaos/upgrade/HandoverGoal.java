package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.home.Takeover;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The expected outcome of a fault test in which a one-validator testnet upgrades to mainnet. The
 * node must exit with code 20 and leave a home directory that the mainnet build can take over, with
 * the right accounts to inherit.
 */
final class HandoverGoal extends TrialGoal {
  private final LiveNetwork network;
  private final InheritedBalances balances;

  HandoverGoal(LiveNetwork network, InheritedBalances balances, Path scratch) {
    super(network.members().getFirst(), network.pair(), scratch);
    this.network = network;
    this.balances = balances;
  }

  @Override
  void begin() {
    super.begin();
    balances.upgrade().activate();
  }

  @Override
  boolean isReached() {
    return network.exitCode(member).equals(Optional.of(ExitCode.OTHER_BUILD));
  }

  @Override
  boolean leavesOldChains() {
    return true;
  }

  @Override
  Optional<String> wrong() {
    GenesisPairId target = balances.upgrade().target();
    Optional<GenesisPairId> found =
        Takeover.handedOver(new FileDisk(), new HomeLayout(member.home()));
    return found.equals(Optional.of(target))
        ? wrongBalances()
        : Optional.of("found a handover to " + found + ", expected " + target);
  }

  private Optional<String> wrongBalances() {
    Optional<String> wrong = Optional.empty();
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = openCopy(kind)) {
        wrong = wrong.or(() -> balances.wrongIn(store, kind));
      }
    }
    return wrong;
  }
}
