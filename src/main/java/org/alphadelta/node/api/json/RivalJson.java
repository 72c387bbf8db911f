package org.alphadelta.node.api.json;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.protocol.governance.DecisionOrder;

/**
 * Another open upgrade proposal that can still pass. A chain approves at most one upgrade.
 *
 * @param decidedFirst whether the chain decides the rival before the proposal in question
 * @param wouldWin whether the chain would approve the rival if no more votes arrived
 * @param sentence says so, and what can be done about it
 */
public record RivalJson(
    Hash proposalId,
    long activationHeight,
    boolean decidedFirst,
    boolean wouldWin,
    String sentence) {

  /** An open proposal that can still pass, and whether it meets all rules of approval now. */
  public record Contender(ProposalJson proposal, boolean meetsRules) {
    DecisionOrder order() {
      return proposal.decisionOrder();
    }
  }

  /**
   * Returns the rivals of the proposal at {@code own}, in the order of their decisions. {@code all}
   * includes that proposal, unless it is a draft.
   */
  public static List<RivalJson> listFor(
      DecisionOrder own, List<Contender> all, HeightForecast forecast) {
    List<RivalJson> rivals = new ArrayList<>();
    boolean hasWinner = false;
    for (Contender one :
        all.stream()
            .sorted(Comparator.comparing(Contender::order, DecisionOrder::compare))
            .toList()) {
      int place = DecisionOrder.compare(one.order(), own);
      if (place != 0) {
        rivals.add(of(one.proposal(), place < 0, one.meetsRules() && !hasWinner, forecast));
      }
      hasWinner |= one.meetsRules();
    }
    return rivals;
  }

  private static RivalJson of(
      ProposalJson rival, boolean isFirst, boolean wins, HeightForecast forecast) {
    String outcome;
    if (isFirst) {
      outcome =
          (wins
                  ? "WOULD WIN: it has the votes and is decided first, so this proposal would lapse. "
                  : "is decided first. If it is approved, this proposal lapses. ")
              + adviseOnWithdrawal(rival, forecast);
    } else {
      outcome =
          wins
              ? "has the votes, and would win unless this proposal is approved before it."
              : "is decided later, and lapses if this proposal is approved.";
    }
    long activation = rival.terms().activationHeight();
    return new RivalJson(
        rival.proposalId(),
        activation,
        isFirst,
        wins,
        lenientFormat(
            "The rival proposal %s, for height %s, %s",
            rival.proposalId().brief(), forecast.format(activation), outcome));
  }

  private static String adviseOnWithdrawal(ProposalJson rival, HeightForecast forecast) {
    return forecast.height() < rival.votingEndsHeight()
        ? lenientFormat(
            "If the rival is not wanted, its proposer %s must run 'adn proposal withdraw %s' by height %s.",
            rival.proposer(), rival.proposalId().brief(), forecast.format(rival.votingEndsHeight()))
        : "Its voting has ended, so it cannot be withdrawn. Only a proposal with an earlier activation height can come before it.";
  }
}
