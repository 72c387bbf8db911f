package org.alphadelta.journal;

import java.util.List;

/** The codecs for {@link AdminEvent}. */
final class AdminCodecs {
  static final List<EventCodec<?>> ALL =
      List.of(
          new EventCodec<>(
              "node.info.admin-request.1",
              AdminEvent.AdminRequested.class,
              e -> "Caller " + describeCaller(e) + " requested " + describeRequest(e) + "."),
          new EventCodec<>(
              "node.info.admin-outcome.1", AdminEvent.AdminOutcome.class, e -> describe(e)));

  private AdminCodecs() {}

  private static String describe(AdminEvent.AdminOutcome event) {
    String outcome =
        switch (event.outcome()) {
          case AdminEvent.ACCEPTED ->
              "was accepted" + event.result().map(id -> " as " + id.brief()).orElse("");
          case AdminEvent.UNKNOWN -> "has an unknown outcome";
          default -> "was refused: " + event.outcome();
        };
    return "The request "
        + describeRequest(event)
        + " by "
        + describeCaller(event)
        + " "
        + outcome
        + "."
        + (event.skipped() == 0
            ? ""
            : " Before it, "
                + event.skipped()
                + " repeated or refused requests were not journaled.");
  }

  private static String describeCaller(AdminEvent event) {
    return event.caller() + (event.machine().isEmpty() ? "" : " on machine " + event.machine());
  }

  private static String describeRequest(AdminEvent event) {
    return event.operation()
        + (event.detail().isEmpty() ? "" : " (" + event.detail() + ")")
        + event.proposal().map(id -> " for proposal " + id.brief()).orElse("");
  }
}
