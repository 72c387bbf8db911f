package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.Digits;
import org.alphadelta.core.OperatorError;

/** Reads a point in time in the forms that journalctl takes. */
record TypedTime(ZonedDateTime now, Consumer<String> notes) {
  /**
   * Returns Unix milliseconds. For a local time, it passes the zone that it used to {@code notes}.
   *
   * @param option if it is {@code --since}, a local time that occurs twice means the first, and
   *     otherwise the second. A period therefore includes both.
   */
  long millis(String option, String typed) {
    String text = typed.strip().toLowerCase(Locale.ROOT);
    Optional<Duration> ago =
        text.equals("now")
            ? Optional.of(Duration.ZERO)
            : TimeInput.parse(text.replaceFirst("^-| ago$", ""));
    if (ago.isPresent()) {
      return Math.max(0, now.toInstant().toEpochMilli() - ago.get().toMillis());
    }
    if (text.matches("@[0-9]{1,12}")) {
      return Digits.toLong(text.substring(1)) * 1_000;
    }
    try {
      boolean isUtc = text.endsWith(" utc") || text.endsWith("z");
      LocalDate today =
          LocalDate.ofInstant(now.toInstant(), isUtc ? ZoneOffset.UTC : now.getZone());
      String iso = iso(text.replaceFirst("( utc|z)$", ""), today) + (isUtc ? "Z" : "");
      ZonedDateTime time =
          iso.matches(".*T[0-9:.]*")
              ? local(option, LocalDateTime.parse(iso))
              : OffsetDateTime.parse(iso).toZonedDateTime();
      return Math.max(0, time.toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException e) {
      throw OperatorError.usage(
          option
              + ": '"
              + typed
              + "' is not a time. Give one such as 1h, 10:02, yesterday, '2026-01-31 03:12' or 2026-01-31T03:12Z.");
    }
  }

  /** Completes a day, a time of day, or both, to the form of ISO 8601. */
  private static String iso(String text, LocalDate today) {
    String dated =
        text.replaceFirst("^(?=[0-9]{1,2}:)", "today ")
            .replace("yesterday", today.minusDays(1).toString())
            .replace("today", today.toString())
            .replace("tomorrow", today.plusDays(1).toString())
            .replaceFirst("t| +", "T")
            .replaceFirst("T(?=[0-9]:)", "T0");
    return dated.contains("T") ? dated : dated + "T00:00";
  }

  private ZonedDateTime local(String option, LocalDateTime local) {
    ZoneId zone = now.getZone();
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    ZonedDateTime time = local.atZone(zone);
    String how = "is";
    if (change != null && change.isGap()) {
      time = change.getInstant().atZone(zone);
      how = "does not exist, because the clocks went forward. Using that moment,";
    } else if (change != null) {
      boolean isFirst = option.equals("--since");
      time = isFirst ? time : time.withLaterOffsetAtOverlap();
      how =
          "occurs twice, because the clocks went back. Using the "
              + (isFirst ? "first," : "second,");
    }
    notes.accept(
        lenientFormat("%s: %s in the zone %s %s %s.", option, local, zone, how, time.toInstant()));
    return time;
  }
}
