package org.alphadelta.chaos.check.verdict;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.core.Quantities;

/**
 * Counts how many forged messages arrived, and what the honest nodes did about the Byzantine nodes.
 * It judges nothing.
 */
final class Reception {
  /** Captures the codes with which a reason begins, as in "misbehaved: not-the-proposer: ". */
  private static final Pattern CODES = Pattern.compile("(?s)((?:[a-z-]+: )*).*");

  /** Of more messages than this, the number of arrivals is unknown. */
  static final int MAX_MESSAGES = 200_000;

  private record Reaction(String deed, String reason) {}

  private record Fingerprint(String sender, int hash) {}

  private final Multiset<String> forgers = LinkedHashMultiset.create();

  /** These two are compared only at the end, because a node may report a lie after its arrival. */
  private final Multiset<Fingerprint> forged = HashMultiset.create();

  private final Multiset<Fingerprint> arrived = HashMultiset.create();
  private final Multiset<Reaction> reactions = LinkedHashMultiset.create();

  /** The first reason stands for all later ones with the same nodes and codes. */
  private final Map<String, String> firstReasons = new HashMap<>();

  void onEvent(Event event, RunFacts run) {
    switch (event) {
      case Event.RuleFired e
          when e.subject().isPresent() && e.action().matches("(adds|forges) .*") -> {
        forgers.add(e.node());
        addFingerprint(e.subject().orElseThrow(), forged);
      }
      case Event.MessageDelivered e -> {
        Transmission message = e.sent().transmission();
        if (!run.isHonest(message.from()) && run.roster().find(message.from()).isPresent()) {
          addFingerprint(message, arrived);
        }
      }
      case Event.PeerDisconnected(String node, String peer, String reason)
          when run.isHonest(node) && !run.isHonest(peer) -> {
        String deed = node + " disconnected " + peer;
        String kind = deed + " " + CODES.matcher(reason).replaceFirst("$1");
        reactions.add(new Reaction(deed, firstReasons.computeIfAbsent(kind, any -> reason)));
      }
      case Event.EvidenceRecorded e when run.isHonest(e.node()) -> {
        String offender = run.nameOf(e.evidence().offender());
        reactions.add(new Reaction(e.node() + " recorded evidence against " + offender, ""));
      }
      default -> {}
    }
  }

  private void addFingerprint(Transmission message, Multiset<Fingerprint> among) {
    if (!isFull()) {
      among.add(new Fingerprint(message.from(), message.hashCode()));
    }
  }

  private boolean isFull() {
    return forged.size() + arrived.size() >= MAX_MESSAGES;
  }

  List<String> summarize() {
    // No arrival can be seen without relays, or in a user's own network.
    boolean isKnown = !arrived.isEmpty() && !isFull();
    List<String> sentences = new ArrayList<>();
    for (String node : forgers.elementSet()) {
      int count =
          Multisets.filter(
                  Multisets.intersection(forged, arrived), one -> one.sender().equals(node))
              .size();
      sentences.add(
          "%s added or replaced %s, of which %s arrived."
              .formatted(
                  node,
                  Quantities.formatCount(forgers.count(node), "message"),
                  isKnown ? String.format(Locale.ROOT, "%,d", count) : "an unknown number"));
    }
    reactions.forEachEntry(
        (one, count) ->
            sentences.add(
                one.deed()
                    + " "
                    + Quantities.formatCount(count, "time")
                    + (one.reason().isEmpty() ? "." : ". First reason: " + one.reason())));
    return sentences;
  }
}
