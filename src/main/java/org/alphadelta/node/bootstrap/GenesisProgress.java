package org.alphadelta.node.bootstrap;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.Pins;

/** Describes the count of attestations for the node's status. */
final class GenesisProgress {
  /** Keeps the sentence short however many variants a key signs. */
  private static final int MAX_SIDES = 4;

  private GenesisProgress() {}

  static GenesisFetcher.Progress of(
      AttestationTally.Result result, Pins pins, List<PublicKey> unpinned) {
    long needed = pins.attestationsNeeded();
    return switch (result) {
      case AttestationTally.Result.Agreed agreed -> {
        int have = agreed.attestations().size();
        yield new GenesisFetcher.Progress(
            have, needed, have + " of " + needed + " needed", true, unpinned, List.of());
      }
      case AttestationTally.Result.Short few ->
          new GenesisFetcher.Progress(
              few.have(),
              few.needed(),
              few.answers().stream()
                          .anyMatch(one -> !pins.isCompatibleWithPinnedGenesis(one.pair()))
                      || few.answers().size() > 1
                  ? describeDisagreement(few, pins)
                  : few.describe(),
              false,
              unpinned,
              missingGovernors(few, pins));
      case AttestationTally.Result.Disputed disputed -> ofObstacle(pins, disputed.describe());
    };
  }

  /** Reports that the attestations so far lead to no genesis, although there are enough. */
  static GenesisFetcher.Progress ofObstacle(Pins pins, String why) {
    return new GenesisFetcher.Progress(
        0, pins.attestationsNeeded(), why, false, List.of(), List.of());
  }

  private static List<PublicKey> missingGovernors(AttestationTally.Result.Short few, Pins pins) {
    List<PublicKey> attested =
        few.answers().stream()
            .filter(one -> pins.isCompatibleWithPinnedGenesis(one.pair()))
            .findFirst()
            .map(AttestationTally.Answer::governors)
            .orElse(List.of());
    return pins.governors().stream().filter(key -> !attested.contains(key)).toList();
  }

  /**
   * Describes a disagreement among the governors. The text lists each attested genesis pair with
   * the governors that attested it, so that the operator knows whom to contact.
   */
  private static String describeDisagreement(AttestationTally.Result.Short few, Pins pins) {
    List<String> sides = new ArrayList<>();
    for (AttestationTally.Answer answer : few.answers().stream().limit(MAX_SIDES).toList()) {
      sides.add(
          answer.pair().alpha().brief()
              + "/"
              + answer.pair().delta().brief()
              + " by "
              + answer.governors().stream().map(PublicKey::brief).toList()
              + (pins.isCompatibleWithPinnedGenesis(answer.pair())
                  ? ""
                  : ", which is not the trusted genesis"));
    }
    return few.describe()
        + (sides.size() > 1 ? ", governors disagree: " : ", attested: ")
        + String.join("; ", sides);
  }
}
