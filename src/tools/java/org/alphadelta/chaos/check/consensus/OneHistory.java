package org.alphadelta.chaos.check.consensus;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * Compares the answers of a validator's signers with the signing states that their etcd has stored.
 * It also sees signatures that no machine has sent. A restored etcd does not shorten the history:
 * only a recovery begins a new one.
 */
public final class OneHistory extends NamedProperty {
  private record Subject(String validator, ChainName chain) {}

  /** The states of one chain. */
  private static final class History {
    /** The states since the last recovery, by the time at which they were stored. */
    final NavigableMap<Long, Event.StateShared> states = new TreeMap<>();

    final Set<OwnMessage> signed = new HashSet<>();
  }

  private final Map<Subject, History> histories = new HashMap<>();

  public OneHistory() {
    super(
        "one-history",
        "All answers of the signers that share an etcd come from one history: each stored state continues the last, each signature was stored before it was given, and no signer reports an outdated state. Only the simulator shows this.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.StateShared e ->
          report(e.node(), e.chain(), e.watermark(), store(e, run.millis()), findings);
      case Event.SignatureAnswered e ->
          report(e.node(), e.chain(), e.message().position(), findUnstored(e), findings);
      case Event.StateAnswered e ->
          report(e.node(), e.chain(), e.watermark(), findOutdated(e), findings);
      default -> {}
    }
  }

  private static void report(
      String validator,
      ChainName chain,
      Position at,
      Optional<String> flaw,
      PropertyFindings findings) {
    findings.checked();
    flaw.ifPresent(
        clause ->
            findings.violation(
                chain,
                at.height(),
                "On %s, a signer of %s %s."
                    .formatted(FindingPhrases.describeChain(chain), validator, clause),
                List.of(validator),
                List.of(validator)));
  }

  private History historyOf(String validator, ChainName chain) {
    return histories.computeIfAbsent(new Subject(validator, chain), first -> new History());
  }

  private Optional<String> store(Event.StateShared next, long millis) {
    History history = historyOf(next.node(), next.chain());
    Optional<Event.StateShared> last =
        Optional.ofNullable(history.states.lastEntry()).map(Map.Entry::getValue);
    if (last.isPresent() && last.get().incarnation() < next.incarnation()) {
      history.states.clear();
    }
    history.states.put(millis, next);
    next.last().ifPresent(history.signed::add);
    return last.filter(before -> !continues(next, before))
        .map(
            before ->
                "replaced the state at %s with another one at %s"
                    .formatted(before.watermark(), next.watermark()));
  }

  private static boolean continues(Event.StateShared next, Event.StateShared before) {
    if (next.incarnation() != before.incarnation()) {
      return next.incarnation() > before.incarnation();
    }
    int order = next.watermark().compareTo(before.watermark());
    return order > 0 || (order == 0 && next.last().equals(before.last()));
  }

  private Optional<String> findUnstored(Event.SignatureAnswered answer) {
    return historyOf(answer.node(), answer.chain()).signed.contains(answer.message())
        ? Optional.empty()
        : Optional.of(
            "gave a signature at %s that etcd had not stored"
                .formatted(answer.message().position()));
  }

  private Optional<String> findOutdated(Event.StateAnswered answer) {
    return Optional.ofNullable(
            historyOf(answer.node(), answer.chain()).states.lowerEntry(answer.askedMillis()))
        .map(stored -> stored.getValue().watermark())
        .filter(stored -> stored.compareTo(answer.watermark()) > 0)
        .map(
            stored ->
                "reported the state at %s, although etcd had stored %s before it was asked"
                    .formatted(answer.watermark(), stored));
  }
}
