package org.alphadelta.chaos.check.governance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.check.Signatures;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Checks one chain pair during an upgrade, from headers, ballots and signers alone. The first Delta
 * block that refers to the activation height is called the closing block.
 *
 * <p>Exactly the Yes voters leave the committee: on Alpha after the activation height, and on Delta
 * after the closing block. There is exactly one closing block, and no earlier Delta block refers to
 * a greater Alpha height. No honest validator proposes or votes for a block that would.
 */
public final class SplitRules extends NamedProperty {
  /** An honest node's signature for a Delta block that refers to a height above the activation. */
  private record Suspicion(String node, OwnMessage message) {}

  private final Map<Hash, Set<PublicKey>> yes = new HashMap<>();

  /** The Alpha heights to which suspect blocks refer. A later proposal may clear them. */
  private final Map<Hash, Long> passing = new HashMap<>();

  private final List<Suspicion> suspicions = new ArrayList<>();
  private final PairName pair;
  private final ChainName delta;
  private Committee voters = Committee.EMPTY;
  private Optional<Committee> remaining = Optional.empty();
  private OptionalLong closing = OptionalLong.empty();
  private long alphaSeen;
  private long deltaSeen;
  private long anchored;

  public SplitRules(PairName pair) {
    super(
        "split-rules",
        "An approved upgrade removes exactly its Yes voters: from Alpha after the activation height, and from Delta after the one block that refers to that height.");
    this.pair = pair;
    this.delta = ChainName.of(pair, ChainKind.DELTA);
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (run.activationHeight(pair) == Long.MAX_VALUE) {
      return;
    }
    if (event instanceof Event.MessageSent(long id, Transmission sent)
        && sent.chain().equals(Optional.of(delta))) {
      proposedHeader(sent.message(), run)
          .filter(
              header ->
                  header.anchor().stream().anyMatch(a -> a.height() > run.activationHeight(pair)))
          .ifPresent(header -> passing.put(header.hash(), header.anchor().orElseThrow().height()));
    }
  }

  private Optional<Header> proposedHeader(PeerMessage message, RunFacts run) {
    if (message instanceof CompactMessage.CompactBody body) {
      return Optional.of(body.block().header())
          .filter(header -> mayBeUpToClosingBlock(header.height(), run));
    }
    return message instanceof PeerMessage.ConsensusFrame frame
            && frame.message() instanceof ConsensusMessage.ProposalMessage proposal
            && mayBeUpToClosingBlock(proposal.height(), run)
        ? proposal.body().flatMap(body -> Block.CODEC.decode(body).toOptional()).map(Block::header)
        : Optional.empty();
  }

  private boolean mayBeUpToClosingBlock(long deltaHeight, RunFacts run) {
    return deltaHeight <= closing.orElse(Long.MAX_VALUE)
        && (remaining.isPresent() || alphaSeen < run.activationHeight(pair));
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.chain() == delta
        && sighting.shownBy().isPresent()
        && sighting.value().filter(passing::containsKey).isPresent()) {
      suspicions.add(new Suspicion(sighting.shownBy().get(), sighting.message()));
      suspicions.removeIf(suspicion -> tryCheckActivationSkip(suspicion, run, findings));
    }
  }

  /** Judges a suspicion, or returns false if the blocks that decide it are not known yet. */
  private boolean tryCheckActivationSkip(
      Suspicion suspicion, RunFacts run, PropertyFindings findings) {
    long height = suspicion.message().position().height();
    if (alphaSeen < run.activationHeight(pair) || deltaSeen < height - 1) {
      return false;
    }
    if (mayBeUpToClosingBlock(height, run)
        && Signatures.signedBlockHash(suspicion.message()).map(passing::get).orElse(0L)
            > run.activationHeight(pair)) {
      String clause =
          "signed %s, although that block skips the activation height %s"
              .formatted(
                  FindingPhrases.describeMessage(delta, suspicion.message()),
                  run.activationHeight(pair));
      findings.reportViolationBy(suspicion.node(), delta, height, clause);
    }
    return true;
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {

    findings.checked();
    Consumer<String> wrong = findings.violationReporterFor(block);
    if (block.chain().kind() == ChainKind.ALPHA && remaining.isEmpty()) {
      voters = block.committee();
    }
    boolean split = block.chain().kind() == ChainKind.ALPHA || closing.isPresent();
    Committee signing = split ? remaining.orElse(voters) : voters;
    List<String> departed =
        block.signers().orElse(List.of()).stream()
            .filter(key -> voters.contains(key) && !signing.contains(key))
            .map(run::nameOf)
            .sorted()
            .toList();
    if (!departed.isEmpty()) {
      wrong.accept("is signed by " + FindingPhrases.formatList(departed) + ", who had left");
    }
    if (block.chain().kind() == ChainKind.ALPHA) {
      checkAlphaBlock(block, run.activationHeight(pair), wrong);
    } else {
      checkDeltaBlock(block, run.activationHeight(pair), wrong);
    }
    suspicions.removeIf(suspicion -> tryCheckActivationSkip(suspicion, run, findings));
  }

  private void checkAlphaBlock(FinalBlock block, long activation, Consumer<String> wrong) {
    alphaSeen = block.height();
    for (SignedTransaction signed : block.copy().block().transactions()) {
      if (signed.transaction().payload() instanceof Payload.CastVote vote
          && vote.ballot() == Ballot.YES) {
        yes.computeIfAbsent(vote.proposal(), any -> new HashSet<>())
            .add(signed.transaction().sender());
      }
    }
    Optional<Hash> upgrade = block.header().upgrade();
    if (upgrade.isPresent()) {
      if (block.height() != activation) {
        wrong.accept("activates an upgrade, but that is not the activation height");
      }
      remaining = Optional.of(voters.without(yes.getOrDefault(upgrade.get(), Set.of())));
    }
    if (remaining.isPresent() && !block.header().nextCommittee().equals(remaining.get().hash())) {
      wrong.accept(
          "names the wrong next committee; it should have "
              + FindingPhrases.formatCount(remaining.get().size(), "member"));
    }
  }

  private void checkDeltaBlock(FinalBlock block, long activation, Consumer<String> wrong) {
    deltaSeen = block.height();
    if (remaining.isPresent() && anchored < activation && block.alphaAnchorHeight() > activation) {
      wrong.accept(
          "skips the activation height "
              + activation
              + " and refers to height "
              + block.alphaAnchorHeight());
    } else if (remaining.isPresent()
        && anchored < activation
        && block.alphaAnchorHeight() == activation) {
      if (closing.isPresent()) {
        wrong.accept("is a second closing block after block " + closing.getAsLong());
      }
      closing = OptionalLong.of(block.height());
    }
    if (block.header().upgrade().isPresent() != closing.equals(OptionalLong.of(block.height()))) {
      wrong.accept("must name the upgrade exactly if it is the closing block");
    }
    anchored = block.alphaAnchorHeight();
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    // After a handover, a home also holds its archive, which goes on following the old chains.
    boolean hasArchives =
        run.chains().stream().anyMatch(chain -> chain.id().network() == NetworkId.MAINNET);
    if (run.isSimulated() && run.hasFinishedNormally() && remaining.isPresent() && !hasArchives) {
      checkDepartingValidatorsStoredNoLaterBlock(
          ChainName.of(pair, ChainKind.ALPHA), run.activationHeight(pair), run, findings);
      closing.ifPresent(
          last -> checkDepartingValidatorsStoredNoLaterBlock(delta, last, run, findings));
    }
  }

  /** Checks that the honest validators that left have stored no later block. */
  private void checkDepartingValidatorsStoredNoLaterBlock(
      ChainName name, long last, RunFacts run, PropertyFindings findings) {
    ObservedChain chain = run.chain(name);
    for (String node : run.honestNodes().keySet()) {
      if (run.node(node).isIn(voters)
          && !run.node(node).isIn(remaining.orElseThrow())
          && chain.stored(node) > last) {
        String went = "went on to " + FindingPhrases.describeHeight(name, chain.stored(node));
        findings.reportViolationBy(
            node, name, chain.stored(node), went + ", although it left after height " + last);
      }
    }
  }
}
