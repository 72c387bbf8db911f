package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.chaos.check.ObservedVotes;
import org.alphadelta.chaos.check.Signatures;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.round.Proposers;

/**
 * Checks that every new signature of an honest validator is justified by messages that were sent on
 * the network.
 *
 * <p>This class counts votes itself and shares only the proposer selection with the node. A fork
 * needs several rule violations to coincide, and this class already reports the first. "L14" refers
 * to a line of the algorithm in the Tendermint paper (arXiv 1807.04938). Rules and additions refer
 * to docs/reference/consensus-rules.md.
 *
 * <ul>
 *   <li>A proposal must come from the round's proposer. If it names a valid round, it must carry
 *       that round's polka (addition (a)). A locked validator must not propose anything older than
 *       its lock (L14 to L19).
 *   <li>A prevote must be for the proposer's value, and a valid round must have a polka. A locked
 *       validator may prevote another value only with a polka from its locked round or later (L22,
 *       L28, L29).
 *   <li>A precommit for a value must follow the validator's prevote and a polka for that value
 *       (L36, rule 1).
 *   <li>A validator may enter a later round only if more than two thirds precommitted in the
 *       previous round, or more than a third voted in the new round (L47, L55, L65).
 *   <li>Every signature must come after the validator's earlier ones (rule 21) and above its stored
 *       blocks (rule 12).
 *   <li>After a start, more than a third of the committee must have responded before the first
 *       signature (rule 25).
 *   <li>After precommitting a value in a round above 0, a validator must send the polka before it
 *       signs again (addition (b)).
 * </ul>
 *
 * <p>Order is not checked at the height where a process restarts, because messages that it signed
 * but did not send before the crash appear late. Nor is order checked on whole nodes, where a
 * signature may never leave its node.
 */
public final class ConductRules {
  private final ObservedVotes observed;
  private final Proposers proposers;
  private final boolean checksOrder;
  private final UnaryOperator<PublicKey> identities;
  private final Map<PublicKey, ValidatorHistory> histories = new HashMap<>();

  /**
   * Creates the rules for one chain.
   *
   * @param checksOrder whether each validator's signatures, blocks and starts are all seen, in
   *     their true order
   * @param identities maps all keys of a validator to one, so that they share one history
   */
  public ConductRules(
      ObservedVotes observed,
      Proposers proposers,
      boolean checksOrder,
      UnaryOperator<PublicKey> identities) {
    this.identities = identities;
    this.observed = observed;
    this.proposers = proposers;
    this.checksOrder = checksOrder;
  }

  public ValidatorHistory history(PublicKey key) {
    return histories.computeIfAbsent(identities.apply(key), any -> new ValidatorHistory());
  }

  /** Records that an honest node sent a message, and describes the message if it is improper. */
  public Optional<String> recordAndCheckMessage(PublicKey sender, ConsensusMessage message) {
    if (message instanceof ConsensusMessage.PolkaMessage m) {
      history(sender).recordSentPolka(m.certificate().height(), m.certificate().round());
    } else if (message instanceof ConsensusMessage.ProposalMessage m
        && identities.apply(m.proposal().proposal().proposer()).equals(sender)
        && m.proposal().proposal().validRound().isPresent()
        && m.proposal().polka().isEmpty()) {
      return Optional.of("a re-proposal that does not carry its polka"); // addition (a)
    } else if (message instanceof ConsensusMessage.VoteMessage m
        && !identities.apply(m.vote().vote().validator()).equals(sender)
        && !observed.isValid(new OwnMessage.OfVote(m.vote()))) {
      return Optional.of("another validator's vote with an invalid signature"); // rule 13
    }
    return Optional.empty();
  }

  /** Returns the reasons why an honest validator was not allowed to sign a message. */
  public List<String> recordAndCheckSignature(OwnMessage message, Committee committee) {
    Position at = message.position();
    ValidatorHistory history = history(message.author());
    List<String> wrong = new ArrayList<>();
    if (checksOrder) {
      history.checkNotSignedBeforeRestart(at, wrong::add);
    }
    if (history.hasSigned(at)) {
      return wrong;
    }
    if (!committee.contains(message.author())) {
      wrong.add("it is not a committee member at that height");
      return wrong;
    }
    if (committee.size() == 1) {
      return wrong; // It decides without messages, so the votes that justify this one are unseen.
    }
    PublicKey proposer = proposers.proposer(at.height(), at.round(), committee);
    SignatureClaim claim = new SignatureClaim(message, proposer, history, committee, observed);
    if (checksOrder) {
      history.checkOrder(claim, wrong::add);
      if (at.step() == SigningStep.PRECOMMIT
          && Signatures.signedBlockHash(message).isPresent()
          && !history.mayHavePrevoted(at)) {
        wrong.add("it had not prevoted"); // L36
      }
    }
    claim.checkJustified(wrong::add);
    history.recordSignature(message);
    return wrong;
  }
}
