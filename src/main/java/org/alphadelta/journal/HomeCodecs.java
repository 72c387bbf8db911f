package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.journal.HomeEvent.AnchorAccepted;
import org.alphadelta.journal.HomeEvent.Moved;
import org.alphadelta.journal.HomeEvent.Recovered;
import org.alphadelta.journal.HomeEvent.ReleaseChanged;
import org.alphadelta.journal.HomeEvent.Restored;

/** The codecs and sentences of {@link HomeEvent}. */
public final class HomeCodecs {
  public static final List<EventCodec<?>> ALL =
      List.of(
          codec("restored", Restored.class),
          codec("anchor-accepted", AnchorAccepted.class),
          codec("recovered", Recovered.class),
          codec("moved", Moved.class),
          codec("release-changed", ReleaseChanged.class));

  private HomeCodecs() {}

  private static <E extends HomeEvent> EventCodec<E> codec(String kind, Class<E> type) {
    return new EventCodec<>("node.info." + kind + ".1", type, event -> describeEvent(event));
  }

  public static String describeEvent(HomeEvent event) {
    return switch (event) {
      case Restored e ->
          lenientFormat(
              "This home was restored at %s from the backup '%s' of %s. Any history between those times is gone. %s",
              toWholeSecondInstant(e.occurredMillis()),
              e.backup(),
              toWholeSecondInstant(e.backupMillis()),
              describeLostEvents("journal", e.kept(), e.replaced()));
      case AnchorAccepted e ->
          lenientFormat(
              "At %s, 'adn journal anchor --accept' accepted the journal as it was. %s",
              toWholeSecondInstant(e.occurredMillis()),
              describeLostEvents("anchor", e.kept(), e.replaced()));
      case Recovered e ->
          "At " + toWholeSecondInstant(e.occurredMillis()) + ", " + describe(e) + ".";
      case Moved e ->
          "At "
              + toWholeSecondInstant(e.occurredMillis())
              + ", the validator moved "
              + describe(e)
              + ".";
      case ReleaseChanged e ->
          lenientFormat(
              "The release is now %s. The last recorded start was of %s.",
              e.current(), e.previous());
    };
  }

  private static String describe(Recovered event) {
    return switch (event.kind()) {
      case Recovered.SIGNING_STATE ->
          "'adn signer recover' recovered the validator's signing state";
      case Recovered.DATABASE ->
          lenientFormat(
              "the cluster ended the pause in signing that began at epoch %s (%s). Whether the database has lost events is unknown",
              event.epoch(), event.reason());
      default -> "the validator was recovered (" + event.kind() + ")";
    };
  }

  private static String describe(Moved event) {
    return switch (event.kind()) {
      case Moved.HOME -> "to this home with a ticket";
      case Moved.INTO_CLUSTER -> "from machine " + event.machine() + " into a cluster";
      case Moved.OUT_OF_CLUSTER -> "out of its cluster, to machine " + event.machine();
      default -> "(" + event.kind() + ")";
    };
  }

  private static String describeLostEvents(
      String what, List<HashChain> kept, List<HashChain> replaced) {
    if (replaced.isEmpty()) {
      return "No earlier " + what + " could be read, so the number of lost events is unknown.";
    }
    List<String> spans = new ArrayList<>();
    for (HashChain end : replaced) {
      HashChain now = HashChain.findOrStart(kept, end.stream());
      if (now.sequence() + 1 < end.sequence()) {
        spans.add(end.stream() + " " + (now.sequence() + 1) + " to " + end.sequence());
      } else if (now.sequence() <= end.sequence() && !now.equals(end)) {
        spans.add(end.stream() + " " + end.sequence());
      }
    }
    return spans.isEmpty()
        ? "The replaced " + what + " showed no later events."
        : "Lost from the replaced " + what + ": " + String.join(", ", spans) + ".";
  }

  private static Instant toWholeSecondInstant(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
  }
}
