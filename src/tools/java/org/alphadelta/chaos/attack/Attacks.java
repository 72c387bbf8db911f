package org.alphadelta.chaos.attack;

import java.util.HashMap;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Rule;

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
    return does.equals(CostlyProposal.NAME) || does.equals(Rule.FLOOD);
  }

  /** Returns whether the attack with this name acts only when a joiner asks its node. */
  public static boolean aimsAtJoiners(String name) {
    return behaviors().entries().stream()
        .anyMatch(entry -> entry.name().equals(name) && entry.needs().contains(Need.JOINER));
  }

  public static Behaviors behaviors() {
    return Behaviors.NONE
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
        .and(RotateAgain::new)
        .and(Flood::new);
  }
}
