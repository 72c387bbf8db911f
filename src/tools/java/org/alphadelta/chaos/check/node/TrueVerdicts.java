package org.alphadelta.chaos.check.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * Compares what honest nodes say about their validators with the signatures in the history. Between
 * "signs" and "is silent" lies a gap, in which a node may say either.
 */
public final class TrueVerdicts extends NamedProperty {
  /** A validator is silent once it has signed nothing for both of these. */
  private static final int SILENT_BLOCKS = 20;

  private static final long SILENT_MILLIS = 10_000;

  /** A chain is stalled after this time and five block intervals. */
  private static final long STALL_MILLIS = 20_000;

  /** A validator signs if it has done so at each of these heights, and for this time. */
  private static final int SIGNING_BLOCKS = 5;

  private static final long SIGNING_MILLIS = 3_000;

  private record Key(ChainName chain, String name) {}

  private record Moment(long height, long millis) {}

  /** A validator's newest signature, and since when it has left out no height and made no pause. */
  private record Streak(Position newest, long newestMillis, Moment since) {
    /**
     * After a pause, a node may rightly have called its validator silent a moment ago. The wait for
     * the next block is no pause.
     */
    boolean isContinuedBy(Position next, long millis, ObservedChain chain) {
      long interval = chain.parameters(chain.height() + 1).blockIntervalMillis();
      return next.height() <= newest.height() + 1
          && millis - newestMillis < interval + SIGNING_MILLIS;
    }
  }

  /** A time in which a node has had peers on a chain, and so could show its signatures. */
  private record Contact(long sinceMillis, long newestMillis) {
    boolean lastsUntil(long millis) {
      return millis - newestMillis < SILENT_MILLIS;
    }

    Contact followedBy(Contact next) {
      return lastsUntil(next.sinceMillis) ? new Contact(sinceMillis, next.newestMillis) : next;
    }
  }

  private final Map<Key, Streak> streaks = new HashMap<>();
  private final Map<Key, Contact> contacts = new HashMap<>();

  /** Since when each node has said "unknown" although it had the newest blocks. */
  private final Map<Key, Moment> evasions = new HashMap<>();

  public TrueVerdicts() {
    super(
        "true-verdicts",
        "No honest node calls a silent validator healthy or signing, or a signing one silent, and only a node that sees no voting says that it cannot tell.");
  }

  @Override
  public boolean needsMessages() {
    return true;
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    Position at = sighting.message().position();
    Key key =
        new Key(sighting.chain(), run.nameOf(run.firstKeyOfOwner(sighting.message().author())));
    Streak before = streaks.get(key);
    if (sighting.valid() && (before == null || at.compareTo(before.newest()) > 0)) {
      Moment since =
          before != null && before.isContinuedBy(at, run.millis(), run.chain(sighting.chain()))
              ? before.since()
              : new Moment(at.height(), run.millis());
      streaks.put(key, new Streak(at, run.millis(), since));
    }
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.NodeStopped stop) {
      evasions.keySet().removeIf(key -> key.name().equals(stop.node()));
    } else if (event instanceof Event.MessageSent(var _, Transmission sent)) {
      Contact now = new Contact(run.millis(), run.millis());
      sent.chain()
          .ifPresent(
              chain -> contacts.merge(new Key(chain, sent.from()), now, Contact::followedBy));
    } else if (event instanceof Event.VerdictReported report && run.isHonest(report.node())) {
      for (ObservedChain chain : run.chains()) {
        findings.checked();
        findFalseClaim(report, chain, run)
            .ifPresent(
                clause ->
                    findings.reportViolationBy(
                        report.node(),
                        chain.name(),
                        chain.height(),
                        clause + " on " + FindingPhrases.describeChain(chain.name())));
      }
    }
  }

  private Optional<String> findFalseClaim(
      Event.VerdictReported report, ObservedChain chain, RunFacts run) {
    Roster.Node node = run.node(report.node());
    Streak streak =
        streaks.getOrDefault(
            new Key(chain.name(), run.nameOf(node.key())),
            new Streak(Position.NONE, 0, new Moment(0, 0)));
    boolean isEvasive = recordEvasion(report, chain, run);
    if (isSilent(node, streak, chain, run)) {
      if (report.signing().contains(chain.name()) && !mayHaveVotedUnseen(node, chain, run)) {
        return Optional.of("said that its validator signs, although that was silent");
      } else if (report.healthy()
          && run.operations().pairOf(report.node()) == chain.name().pair()) {
        return Optional.of("called itself healthy, although its validator was silent");
      }
    } else if (report.silent().contains(chain.name()) && isSigning(streak, chain, run)) {
      return Optional.of("called its validator silent, although that signed");
    }
    return isEvasive
        ? Optional.of("did not say whether its validator signs, although it received the blocks")
        : Optional.empty();
  }

  private static boolean isSilent(
      Roster.Node node, Streak streak, ObservedChain chain, RunFacts run) {
    long height = chain.height();
    long quietMillis = run.millis() - streak.newestMillis();
    if (!node.isIn(chain.committee(height + 1))
        || !node.isIn(chain.committee(Math.max(1, height - SILENT_BLOCKS)))) {
      return false;
    }
    return isStalled(chain, run)
        ? streak.newest().height() <= height && quietMillis >= stallMillis(chain)
        : height - streak.newest().height() >= SILENT_BLOCKS && quietMillis >= SILENT_MILLIS;
  }

  private static long stallMillis(ObservedChain chain) {
    return STALL_MILLIS + 5 * chain.parameters(chain.height() + 1).blockIntervalMillis();
  }

  private static boolean isStalled(ObservedChain chain, RunFacts run) {
    return chain
        .firstStoredMillis(chain.height())
        .filter(at -> run.millis() - at >= stallMillis(chain))
        .isPresent();
  }

  /** The history lacks the votes of a node that had nobody to send them to. */
  private boolean mayHaveVotedUnseen(Roster.Node node, ObservedChain chain, RunFacts run) {
    return isStalled(chain, run) && !hasHadPeers(node, chain, run);
  }

  private boolean hasHadPeers(Roster.Node node, ObservedChain chain, RunFacts run) {
    Contact contact = contacts.get(new Key(chain.name(), node.name()));
    return contact != null
        && contact.lastsUntil(run.millis())
        && contact.newestMillis() - contact.sinceMillis() >= SILENT_MILLIS;
  }

  private static boolean isSigning(Streak streak, ObservedChain chain, RunFacts run) {
    return streak.newest().height() >= chain.height()
        && run.millis() - streak.newestMillis() < SIGNING_MILLIS
        && streak.newest().height() - streak.since().height() >= SIGNING_BLOCKS
        && run.millis() - streak.since().millis() >= SIGNING_MILLIS;
  }

  /** Returns whether the node has followed the chain for long enough to have a verdict. */
  private boolean recordEvasion(Event.VerdictReported report, ObservedChain chain, RunFacts run) {
    Key key = new Key(chain.name(), report.node());
    if (!report.unknown().contains(chain.name())
        || chain.height() - chain.stored(report.node()) > SIGNING_BLOCKS) {
      evasions.remove(key);
      return false;
    }
    Moment since = evasions.computeIfAbsent(key, first -> new Moment(chain.height(), run.millis()));
    return chain.height() - since.height() >= SILENT_BLOCKS
        && run.millis() - since.millis() >= SILENT_MILLIS;
  }
}
