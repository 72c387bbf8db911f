package org.alphadelta.actor.node;

import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.actor.chain.Activity;
import org.alphadelta.actor.chain.Liveness;
import org.alphadelta.actor.genesis.GenesisSource;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.wire.Scope;

/**
 * A node's report on itself. {@code upgrades}: the one that matters now comes first. {@code
 * evidence}: how many offences are journaled; {@code offenders}: by whom. {@code divergent}: Yes
 * voters on open proposals that computed another genesis than the expected one. A peer is {@code
 * stale} that does not know of the scheduled upgrade. {@code seat}: of a validator with several
 * machines.
 */
public record NodeStatus(
    NetworkId network,
    int generation,
    String build,
    String version,
    PublicKey nodeKey,
    Optional<PublicKey> validator,
    NodePhase phase,
    Optional<GenesisPairId> pair,
    GenesisProgress genesis,
    List<ChainProgress> chains,
    List<ConnectedPeer> peers,
    Optional<ScheduledUpgrade> scheduled,
    List<UpgradeProgress> upgrades,
    int evidence,
    List<PublicKey> offenders,
    List<PublicKey> divergent,
    long diskFreeBytes,
    List<String> warnings,
    Optional<SeatStatus> seat) {
  public NodeStatus {
    chains = List.copyOf(chains);
    peers = List.copyOf(peers);
    offenders = List.copyOf(offenders);
    divergent = List.copyOf(divergent);
    warnings = List.copyOf(warnings);
    upgrades = List.copyOf(upgrades);
  }

  /** One that is blocked, else the one that advanced last. */
  public Optional<UpgradeProgress> upgrade() {
    return upgrades.stream().findFirst();
  }

  /**
   * Attestations of pinned governors: how many there are, how many are needed, how many could be.
   * {@code sentence} is for people: "4 of 5 needed". {@code source}: empty until a genesis is
   * accepted.
   */
  public record GenesisProgress(
      long have, long needed, long pinned, String sentence, Optional<GenesisSource> source) {
    public boolean verified() {
      return source.isPresent();
    }
  }

  /**
   * One chain of this node. {@code role}: at the next height, empty for an observer. {@code
   * signedHeight}: newest height for which this node's own precommit is in a commit certificate it
   * stores, 0 if none. {@code tolerates}: Byzantine validators.
   */
  public record ChainProgress(
      GenesisPairId pair,
      ChainKind kind,
      long height,
      Hash headHash,
      Hash genesis,
      Optional<Role> role,
      Activity activity,
      long round,
      long signedHeight,
      int committeeSize,
      int tolerates,
      boolean concluded,
      Liveness liveness) {}

  public record ConnectedPeer(
      PublicKey nodeKey,
      Optional<PublicKey> validator,
      String address,
      boolean inbound,
      Scope scope,
      String pair,
      boolean stale) {}

  /**
   * The certain upgrade of the chain that runs, at an Alpha height. {@code stale}: other validators
   * announce it, and this node's own chain does not know of it.
   */
  public record ScheduledUpgrade(long activation, boolean stale) {}

  /** {@code blocked}: why the upgrade waits for the operator before its next step. */
  public record UpgradeProgress(
      Hash proposal,
      UpgradeStep step,
      Optional<GenesisPairId> target,
      Optional<String> blocked,
      String sentence) {}
}
