package org.alphadelta.chaos.sim;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;

/**
 * Checks that every new signature of an honest validator is justified by messages that were sent on
 * the network.
 *
 * <p>The oracle counts votes itself and shares only the proposer selection with the node. A fork
 * needs several rule violations to coincide, and this oracle already reports the first. "L14"
 * refers to a line of the algorithm in the Tendermint paper (arXiv 1807.04938). Rules and additions
 * refer to docs/consensus-rules.md.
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
 * but did not send before the crash appear late.
 */
final class ConductOracle {
  /**
   * The oracle does not record votes and proposals that are more than this many heights above the
   * highest block that any node has stored.
   */
  private static final int AHEAD = 2;

  private final BlockOracle oracle;
  private final Proposers proposers;
  private final SignatureVerifier verifier;
  private final Consumer<String> violation;
  private final SortedMap<Long, ObservedVotes> heights = new TreeMap<>();
  private final SortedMap<PublicKey, ValidatorHistory> histories = new TreeMap<>();
  private long highest;

  ConductOracle(
      BlockOracle oracle,
      Proposers proposers,
      SignatureVerifier verifier,
      Consumer<String> violation) {
    this.oracle = oracle;
    this.proposers = proposers;
    this.verifier = verifier;
    this.violation = violation;
  }

  /** Records the votes and proposals in a message from any sender. */
  void onWire(ConsensusMessage message) {
    if (message.height() > highest + AHEAD) {
      return;
    }
    ObservedVotes observed =
        heights.computeIfAbsent(message.height(), h -> new ObservedVotes(oracle.chain(), verifier));
    switch (message) {
      case ConsensusMessage.VoteMessage m -> observed.add(m.vote());
      case ConsensusMessage.ProposalMessage m -> {
        observed.add(m.proposal());
        m.proposal().polka().ifPresent(p -> add(observed, p));
      }
      case ConsensusMessage.PolkaMessage m -> add(observed, m.certificate());
      case ConsensusMessage.HeightAnswer m -> {
        m.votes().stream().filter(v -> v.vote().height() == m.height()).forEach(observed::add);
        m.proposals().stream()
            .filter(p -> p.proposal().height() == m.height())
            .forEach(observed::add);
        m.polkas().stream().filter(p -> p.height() == m.height()).forEach(p -> add(observed, p));
      }
      case ConsensusMessage.ValueRequest m -> {}
      case ConsensusMessage.ValueResponse m -> {}
      case ConsensusMessage.HeightQuery m -> {}
    }
  }

  private static void add(ObservedVotes observed, PolkaCertificate polka) {
    polka
        .signatures()
        .forEach(s -> observed.add(new SignedVote(polka.vote(s.validator()), s.signature())));
  }

  /**
   * Records that an honest validator sent a message. If the validator is proposing a block again
   * from an earlier round, checks that the proposal carries that round's polka.
   */
  void sent(PublicKey author, ConsensusMessage message) {
    if (message instanceof ConsensusMessage.PolkaMessage m) {
      history(author).shows(m.certificate().height(), m.certificate().round());
    } else if (message instanceof ConsensusMessage.ProposalMessage m) {
      BlockProposal p = m.proposal().proposal();
      if (p.proposer().equals(author)
          && p.validRound().isPresent()
          && m.proposal().polka().isEmpty()) {
        wrong(
            author,
            new Position(p.height(), p.round(), SigningStep.PROPOSAL),
            "the proposal does not carry its polka"); // addition (a)
      }
    }
  }

  /** Records that a message was delivered to an honest validator. */
  void delivered(PublicKey to, PublicKey from, ConsensusMessage message) {
    if (message instanceof ConsensusMessage.HeightAnswer m) {
      history(to).answered(from, m.height());
    }
  }

  /**
   * Records that a validator's process has started or restarted.
   *
   * @param blocks the number of blocks found on its disk
   * @param last the last signed message that is recorded on its disk
   */
  void started(PublicKey key, long blocks, Optional<OwnMessage> last) {
    history(key).starts(blocks, last);
  }

  void stored(PublicKey key, long height) {
    highest = Math.max(highest, height);
    history(key).stores(height);
  }

  /**
   * Checks that an honest validator was allowed to sign a vote or proposal that it has sent.
   *
   * @param first whether this signature is seen for the first time
   */
  void signed(OwnMessage message, boolean first) {
    PublicKey author = message.author();
    Position at = message.position();
    ValidatorHistory history = history(author);
    Consumer<String> wrong = why -> wrong(author, at, why);
    history.checkShown(at, wrong);
    if (!first) {
      return;
    }
    Optional<Committee> committee = oracle.committee(at.height());
    if (committee.filter(c -> c.contains(author)).isEmpty()) {
      wrong.accept("it is not a committee member at that height");
      return;
    }
    SignatureClaim claim =
        new SignatureClaim(
            message,
            proposers.proposer(at.height(), at.round(), committee.get()),
            history,
            committee.get(),
            heights.getOrDefault(at.height(), new ObservedVotes(oracle.chain(), verifier)));
    history.checkOrder(claim, wrong);
    claim.check(wrong);
    history.signs(message);
  }

  private ValidatorHistory history(PublicKey key) {
    return histories.computeIfAbsent(key, k -> new ValidatorHistory());
  }

  private void wrong(PublicKey author, Position at, String why) {
    violation.accept("honest validator " + author.brief() + " signed " + at + ", but " + why);
  }
}
