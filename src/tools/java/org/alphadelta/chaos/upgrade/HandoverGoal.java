package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.home.Takeover;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The expected outcome of a fault test in which a one-validator testnet upgrades to mainnet. The
 * node must exit with code 20 and leave a home directory that the mainnet build can take over.
 */
final class HandoverGoal extends TrialGoal {
  private final LiveNetwork network;
  private final LiveMember member;
  private final ProposedUpgrade upgrade;

  HandoverGoal(LiveNetwork network, ProposedUpgrade upgrade, Path scratch) {
    super(network.members().getFirst(), network.pair(), scratch);
    this.network = network;
    this.member = network.members().getFirst();
    this.upgrade = upgrade;
  }

  @Override
  void begin() {
    super.begin();
    upgrade.activate();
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
    GenesisPairId target = upgrade.target();
    Optional<GenesisPairId> found =
        Takeover.handedOver(new FileDisk(), new HomeLayout(member.home()));
    return found.equals(Optional.of(target))
        ? Optional.empty()
        : Optional.of("found a handover to " + found + ", expected " + target);
  }
}
