package org.alphadelta.chaos.check;

import java.util.List;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;

/** Phrases that the findings of several properties share. */
public final class FindingPhrases {
  private FindingPhrases() {}

  /** Returns a list such as "v1, v2 and v3". */
  public static String formatList(List<String> names) {
    return names.size() < 2
        ? String.join("", names)
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }

  /** Returns a chain's name as it stands in a sentence, such as "Alpha" or "the new Delta". */
  public static String describeChain(ChainName chain) {
    return (chain.pair() == PairName.SOURCE ? "" : "the ") + chain.words();
  }

  public static String describeHeight(ChainName chain, long height) {
    return "height " + height + " of " + describeChain(chain);
  }

  /** Returns a phrase such as "a prevote for nil in round 0 at height 7 of Alpha". */
  public static String describeMessage(ChainName chain, OwnMessage message) {
    Position at = message.position();
    return "a %s for %s in round %s at %s"
        .formatted(
            at.step(), describeValue(message), at.round(), describeHeight(chain, at.height()));
  }

  public static String describeValue(OwnMessage message) {
    return Signatures.signedBlockHash(message).map(Hash::brief).orElse("nil");
  }

  public static String formatCount(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Removes a final full stop, so that a sentence can become part of another. */
  public static String withoutFinalPeriod(String sentence) {
    return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
  }
}
