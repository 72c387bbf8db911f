package org.alphadelta.journal.inspect.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeEffective;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeProposed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeRequested;
import org.alphadelta.protocol.governance.governor.ChangeEvent.RequestAbandoned;

/** Explains a validator change, or all changes that concern one validator. */
public final class ChangeStory {
  private record RecordedChange(JournalRecord record, ChangeEvent event, Optional<Hash> change) {}

  private final List<RecordedChange> recorded = new ArrayList<>();
  private final RecordSource source;
  private final EventCodecs codecs;

  private ChangeStory(RecordSource source, EventCodecs codecs) {
    this.source = source;
    this.codecs = codecs;
    Timeline.withEarlier(source, List.of(Streams.VALIDATORS))
        .forEachEvent(
            codecs,
            (record, event) -> {
              if (event instanceof ChangeEvent known) {
                recorded.add(
                    new RecordedChange(record, known, record.correlation().map(Correlation::id)));
              }
            });
  }

  /** Explains the change with this id, or the newest change. */
  public static Story ofChange(Optional<Hash> id, RecordSource source, EventCodecs codecs) {
    ChangeStory all = new ChangeStory(source, codecs);
    List<ChangeProposed> proposed = all.events(ChangeProposed.class);
    return proposed.reversed().stream()
        .filter(one -> id.isEmpty() || id.get().equals(one.id()))
        .findFirst()
        .map(all::ofChange)
        .orElse(Story.NONE);
  }

  private Story ofChange(ChangeProposed proposed) {
    // This validator's request has no id. It is the last one before the proposal that matches.
    Optional<RecordedChange> request =
        recorded.stream()
            .takeWhile(one -> !one.event().equals(proposed))
            .filter(
                one ->
                    one.event() instanceof ChangeRequested own
                        && own.sender().equals(proposed.proposer())
                        && own.change().kind().equals(proposed.change().kind()))
            .reduce((earlier, later) -> later);
    return buildStory(
        one -> one.change().equals(Optional.of(proposed.id())) || request.equals(Optional.of(one)));
  }

  /**
   * Explains the changes that concern a validator, but not those that it only proposed or voted on.
   * {@code key} is any key that the validator has had.
   */
  public static Story ofValidator(PublicKey key, RecordSource source, EventCodecs codecs) {
    ChangeStory all = new ChangeStory(source, codecs);
    Set<PublicKey> keys = new TreeSet<>(Set.of(key));
    List<ChangeEffective> effective = all.events(ChangeEffective.class);
    Stream.concat(
            effective.reversed().stream(), effective.stream()) // earlier keys, then later ones
        .map(ChangeEffective::change)
        .forEachOrdered(
            change -> {
              if (affectsAnyKey(change, keys)) {
                affectedKeys(change).forEach(keys::add);
              }
            });
    Set<Hash> changes = new TreeSet<>();
    all.events(ChangeProposed.class).stream()
        .filter(one -> affectsAnyKey(one.change(), keys))
        .forEach(one -> changes.add(one.id()));
    return all.buildStory(
        one ->
            one.change().filter(changes::contains).isPresent()
                || switch (one.event()) {
                  case ChangeRequested e -> affectsAnyKey(e.change(), keys);
                  case RequestAbandoned e -> affectsAnyKey(e.change(), keys);
                  case ChangeEvent other -> false;
                });
  }

  private static boolean affectsAnyKey(ValidatorChange change, Set<PublicKey> keys) {
    return affectedKeys(change).anyMatch(keys::contains);
  }

  private static Stream<PublicKey> affectedKeys(ValidatorChange change) {
    return Stream.concat(
        change.member().stream(), change.incomingApplication().map(Application::key).stream());
  }

  private <E> List<E> events(Class<E> type) {
    return recorded.stream()
        .map(RecordedChange::event)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private Story buildStory(Predicate<RecordedChange> belongs) {
    Story.Draft draft = new Story.Draft(codecs);
    recorded.stream().filter(belongs).forEach(one -> draft.addSentence(one.record()));
    addAdminRequestSentences(
        recorded.stream()
            .filter(belongs)
            .flatMap(one -> one.change().stream())
            .collect(Collectors.toSet()),
        draft);
    recorded.reversed().stream()
        .filter(belongs)
        .filter(one -> describeResultingStatus(one.event()).isPresent())
        .findFirst()
        .ifPresent(
            last ->
                draft.prependSentence(
                    describeResultingStatus(last.event()).orElseThrow(), last.record().id()));
    return draft.toStory();
  }

  /** Old journals have the requests in the stream {@code node}. */
  private void addAdminRequestSentences(Set<Hash> changes, Story.Draft draft) {
    CitedRequests requests = new CitedRequests(draft);
    Timeline.withEarlier(source, List.of(Streams.NODE, Streams.AUDIT))
        .forEachEvent(
            codecs,
            (record, event) -> {
              if (event instanceof AdminEvent request
                  && request.proposal().filter(changes::contains).isPresent()) {
                requests.addSentenceOrCountOmitted(record, request);
              }
            });
    requests.addOmittedCountSentence();
  }

  /** Returns the state in which an event leaves its change, if it alters that state. */
  private static Optional<String> describeResultingStatus(ChangeEvent event) {
    return switch (event) {
      case ChangeProposed e -> formatStatusSentence(e.id(), "was proposed at height " + e.height());
      case ChangeEvent.ChangeScheduled e ->
          formatStatusSentence(e.id(), "is approved for height " + e.effectiveHeight());
      case ChangeEvent.ChangeClosed e -> formatStatusSentence(e.id(), "ended as " + e.status());
      case ChangeEffective e ->
          formatStatusSentence(e.id(), "is in effect on Alpha, and not yet on Delta");
      case ChangeEvent.DeltaFollowed e ->
          formatStatusSentence(e.id(), "is in effect on both chains");
      case ChangeEvent other -> Optional.empty();
    };
  }

  private static Optional<String> formatStatusSentence(Hash id, String state) {
    return Optional.of("Change " + id.brief() + " " + state + ".");
  }
}
