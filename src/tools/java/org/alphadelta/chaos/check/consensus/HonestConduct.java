package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.wire.PeerMessage;

/** Applies the {@link ConductRules} to the honest validators of every chain. */
public final class HonestConduct extends NamedProperty {
  /**
   * A signature that was judged by a guess of its committee, because a real node's blocks are
   * reported late. The complaints count once the guess has proved right.
   */
  private record Provisional(Sighting sighting, Committee guess, List<String> complaints) {}

  private final Map<ChainName, ConductRules> rules = new EnumMap<>(ChainName.class);
  private final List<Provisional> provisional = new ArrayList<>();

  public HonestConduct() {
    super(
        "honest-conduct",
        "Every signature of an honest validator is justified by earlier messages, such as a precommit by a polka. Only the engine simulator also checks the order of a validator's own signatures, blocks and restarts. It is not checked if a validator floods.");
  }

  private ConductRules rulesFor(ChainName chain, RunFacts run) {
    return rules.computeIfAbsent(
        chain,
        any ->
            new ConductRules(
                run.chain(chain).votes(),
                Proposers.ROTATING,
                run.isEngineOnly(),
                run::firstKeyOfOwner));
  }

  @Override
  public boolean needsMessages() {
    return true;
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.MessageSent e -> onMessageSent(e.transmission(), run, findings);
      case Event.MessageDelivered e -> onMessageDelivered(e.sent().transmission(), run);
      case Event.BlockStored e when run.isHonest(e.node()) -> {
        ValidatorHistory history = rulesFor(e.chain(), run).history(key(e.node(), run));
        history.recordStoredHeight(e.block().block().height());
        Committee signing = run.chain(e.chain()).committee(e.block().block().height());
        if (signing.size() == 1 && run.node(e.node()).isIn(signing)) {
          history.markDecidedAlone();
        }
      }
      case Event.ChainOpened e
          when run.scenario().hasSiblings(e.node())
              || run.scenario().network().hasSigner(e.node()) ->
          rulesFor(e.chain(), run).history(key(e.node(), run)).markRemoteSigner();
      case Event.ChainOpened e when run.isHonest(e.node()) -> {
        ValidatorHistory history = rulesFor(e.chain(), run).history(key(e.node(), run));
        history.recordStart(e.height(), e.lastSigned());
        if (run.hasFaultRule(e.node(), "flipped-bit")) {
          history.markSigningStateDamaged();
        }
      }
      default -> {}
    }
  }

  private void onMessageSent(Transmission sent, RunFacts run, PropertyFindings findings) {
    if (!(sent.message() instanceof PeerMessage.ConsensusFrame frame)
        || !run.isHonest(sent.from())) {
      return;
    }
    ChainName chain = ChainName.of(sent.pair(), frame.chain());
    PublicKey key = key(sent.from(), run);
    long height = frame.message().height();
    rulesFor(chain, run)
        .recordAndCheckMessage(key, frame.message())
        .map(what -> "sent " + what + " at " + FindingPhrases.describeHeight(chain, height))
        .ifPresent(clause -> findings.reportViolationBy(sent.from(), chain, height, clause));
  }

  private void onMessageDelivered(Transmission delivered, RunFacts run) {
    if (delivered.message() instanceof PeerMessage.ConsensusFrame frame
        && frame.message() instanceof ConsensusMessage.HeightAnswer answer
        && run.isEngineOnly()
        && run.isHonest(delivered.to())) {
      ValidatorHistory history =
          rulesFor(ChainName.of(delivered.pair(), frame.chain()), run)
              .history(key(delivered.to(), run));
      run.node(delivered.from())
          .keys()
          .forEach(key -> history.recordPeerHeightAnswer(key, answer.height()));
    }
  }

  private static PublicKey key(String node, RunFacts run) {
    PublicKey honest = run.honestNodes().get(node);
    return honest != null ? honest : run.roster().find(node).orElseThrow().key();
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.shownBy().isEmpty()) {
      return;
    }
    if (!sighting.valid()) {
      findings.checked();
      reportViolation(sighting, "the signature is invalid", findings);
      return;
    }
    if (hasFloodingValidator(run)) {
      return;
    }
    findings.checked();
    ObservedChain chain = run.chain(sighting.chain());
    Committee committee = chain.committee(sighting.height());
    List<String> complaints =
        rulesFor(sighting.chain(), run).recordAndCheckSignature(sighting.message(), committee);
    if (sighting.height() <= chain.height() + 1) {
      complaints.forEach(why -> reportViolation(sighting, why, findings));
    } else if (run.isEngineOnly()
        && sighting.height() > chain.stored(sighting.shownBy().get()) + 1) {
      reportViolation(sighting, "no honest node has stored the height before", findings);
    } else if (!complaints.isEmpty()) {
      provisional.add(new Provisional(sighting, committee, complaints));
    }
  }

  /** The votes and proposals of a member's flood may justify a signature, and are not recorded. */
  private static boolean hasFloodingValidator(RunFacts run) {
    return !run.isEngineOnly()
        && run.scenario().rules().stream()
            .filter(rule -> FloodKind.of(rule).filter(FloodKind::maySignAsValidator).isPresent())
            .flatMap(rule -> rule.actor().stream())
            .anyMatch(run.scenario().validators()::contains);
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    for (Iterator<Provisional> all = provisional.iterator(); all.hasNext(); ) {
      Provisional one = all.next();
      Sighting sighting = one.sighting();
      if (sighting.chain() == block.chain() && sighting.height() == block.height() + 1) {
        all.remove();
        if (run.chain(block.chain()).committee(sighting.height()).equals(one.guess())) {
          one.complaints().forEach(why -> reportViolation(sighting, why, findings));
        }
      }
    }
  }

  private static void reportViolation(Sighting sighting, String why, PropertyFindings findings) {
    String signed =
        "signed " + FindingPhrases.describeMessage(sighting.chain(), sighting.message());
    findings.reportViolationBy(sighting.shownBy().orElseThrow(), sighting, signed + ", but " + why);
  }
}
