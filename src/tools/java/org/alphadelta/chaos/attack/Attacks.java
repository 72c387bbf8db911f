package org.alphadelta.chaos.attack;

import java.util.HashMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;

/** The catalogue of attacks on joining, governance, the swap, sockets and decoders. */
public final class Attacks {
  /** The name of the attack that needs a joiner which asks for a snapshot. */
  public static final String FORGED_SNAPSHOT = "forged-snapshot";

  private Attacks() {}

  /**
   * Returns whether a behaviour works in the background before it can act. On a slow machine, the
   * chain could pass all heights of its rule meanwhile.
   */
  public static boolean needsBackgroundPreparation(String does) {
    return does.equals(CostlyProposal.NAME)
        || Stream.of(FloodKind.values())
            .flatMap(kind -> FloodEntry.of(kind).stream())
            .anyMatch(flood -> flood.name().equals(does));
  }

  /** Returns whether the attack with this name acts only when a joiner asks its node. */
  public static boolean aimsAtJoiners(String name) {
    return behaviors().entries().stream()
        .anyMatch(entry -> entry.name().equals(name) && entry.needs().contains(Need.JOINER));
  }

  /** Returns whether the attack with this name aims at the public HTTP ports of other nodes. */
  public static boolean needsHttpPorts(String name) {
    return Stream.of(FloodKind.values())
        .filter(FloodKind::attacksPublicPort)
        .flatMap(kind -> FloodEntry.of(kind).stream())
        .anyMatch(entry -> entry.name().equals(name));
  }

  public static Behaviors behaviors() {
    Behaviors all =
        Behaviors.NONE
            .and(ForgedSnapshot::new)
            .and(GenesisLie.Forged::new)
            .and(GenesisLie.Split::new)
            .and(GenesisStall.Slow::new)
            .and(GenesisLie.Huge::new)
            .and(GenesisStall.Withheld::new)
            .and(GenesisLie.LyingGovernors::new)
            .and(GenesisLie.RogueDelta::new)
            .and(SecondAttestation::new)
            .and(WrongParams::new)
            .and(() -> new CostlyProposal(new AttackerStatePoll()))
            .and(() -> new VoteFlip(new AttackerStatePoll()))
            .and(() -> new LateVote(new AttackerStatePoll()))
            .and(() -> new FalseReadiness(new AttackerStatePoll()))
            .and(EarlySwap::new)
            .and(ExtremeAnchor::new)
            .and(LateStop::new)
            .and(LyingAlpha::new)
            .and(SwallowTransfers::new)
            .and(RivalTransfers::new)
            .and(BadRelay::new)
            .and(() -> new RetiredKeys(new HashMap<>()))
            .and(Behaviors.keyAttacks())
            .and(RotateAgain::new);
    for (FloodKind kind : FloodKind.values()) {
      Optional<FloodEntry> entry = FloodEntry.of(kind);
      all = entry.isPresent() ? all.and(() -> new Flood(kind, entry.get())) : all;
    }
    return all;
  }
}
