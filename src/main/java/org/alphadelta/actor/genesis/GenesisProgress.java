package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.PublicKey;
import org.alphadelta.genesis.AttestationTally;

/**
 * Formats, for the node's status, how many trusted validators (governors) have signed a genesis and
 * how many must sign before the node accepts it.
 */
final class GenesisProgress {
  private GenesisProgress() {}

  static GenesisFetcher.Progress of(
      AttestationTally.Result result, long needed, List<PublicKey> unpinned) {
    return switch (result) {
      case AttestationTally.Result.Agreed agreed -> {
        int have = agreed.attestations().size();
        yield new GenesisFetcher.Progress(have, needed, count(have, needed), true, unpinned);
      }
      case AttestationTally.Result.Short few ->
          new GenesisFetcher.Progress(
              few.have(),
              few.needed(),
              few.answers().size() > 1 ? differing(few.words(), few.answers()) : few.words(),
              false,
              unpinned);
      case AttestationTally.Result.Disputed disputed ->
          new GenesisFetcher.Progress(
              disputed.have(),
              disputed.needed(),
              differing(count(disputed.have(), disputed.needed()), disputed.answers()),
              false,
              unpinned);
    };
  }

  private static String count(long have, long needed) {
    return have + " of " + needed + " needed";
  }

  /**
   * Describes a disagreement among the governors. The text lists each attested genesis pair with
   * the governors that attested it, so that the operator knows whom to contact.
   */
  private static String differing(String count, List<AttestationTally.Answer> answers) {
    List<String> sides = new ArrayList<>();
    for (AttestationTally.Answer answer : answers) {
      sides.add(
          answer.pair().alpha().brief()
              + "/"
              + answer.pair().delta().brief()
              + " by "
              + answer.governors().stream().map(PublicKey::brief).toList());
    }
    return count + ", governors disagree: " + String.join("; ", sides);
  }
}
