package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.DurationInput;
import org.alphadelta.core.OperatorError;

/**
 * Reads a point in time in the forms that journalctl takes; see systemd.time(7).
 *
 * @param localZone empty if this machine's zone is not certain
 */
public record TypedTime(Instant now, Optional<ZoneId> localZone, Consumer<String> notes) {
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "(?:(?<weekday>(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*) )?"
              + "(?<day>yesterday|today|tomorrow|(?:[0-9]{2}){1,2}-[0-9]{1,2}-[0-9]{1,2})?"
              + "(?:(?:^|[t ])(?<time>[0-9]{1,2}:[0-9:.]+))?"
              + "(?<!^) ?(?<zone>[-+][0-9:]+|[a-z][-+/\\w]*)?");

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("[uuuu][uu]-M-d", Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);
  private static final DateTimeFormatter ABBREVIATION =
      DateTimeFormatter.ofPattern("zzz", Locale.US);

  /**
   * Parses a time or an age into Unix milliseconds. {@code notes} is told the zone of a local time.
   */
  public static long parseFromNow(String option, String text, Consumer<String> notes) {
    return ofMachine(notes).parseMillis(option, text);
  }

  /**
   * Like {@link #parseFromNow}, for an option that names a later time: {@code 2d} is in two days.
   */
  public static long parseLaterTime(String option, String text, Consumer<String> notes) {
    boolean isBare = DurationInput.parse(normalize(text)).isPresent();
    return ofMachine(notes).parseMillis(option, isBare ? "+" + text.strip() : text);
  }

  private static TypedTime ofMachine(Consumer<String> notes) {
    return new TypedTime(
        Instant.ofEpochMilli(System.currentTimeMillis()),
        LocalZone.find(Optional.ofNullable(System.getenv("TZ")), Path.of("/etc/localtime")),
        notes);
  }

  /** Case matters only in one place: 1M is a month, and 1m a minute. */
  private static String normalize(String typed) {
    return typed
        .strip()
        .replaceAll(" +", " ")
        .replaceAll("(?<=[0-9] ?)M(?![a-zA-Z])", "month")
        .toLowerCase(Locale.ROOT);
  }

  /**
   * Returns Unix milliseconds. For a local time, it passes the zone that it used to {@code notes}.
   *
   * @throws OperatorError with exit code 2 unless the text names exactly one moment
   */
  long parseMillis(String option, String typed) {
    String text = normalize(typed);
    String subject = option + ": '" + typed + "'";
    try {
      return Math.max(
          0, parseRelative(text).orElseGet(() -> parseTimestamp(text, subject)).toEpochMilli());
    } catch (DateTimeException e) {
      throw OperatorError.usage(
          subject
              + " is not a time. Give one such as '1 hour ago', 10:02, yesterday, '2026-01-31 03:12' or 2026-01-31T03:12Z.");
    }
  }

  /** Reads a time that counts from now or from 1970, and so needs no zone. */
  private Optional<Instant> parseRelative(String text) {
    if (text.equals("now")) {
      return Optional.of(now);
    }
    if (text.matches("@[0-9]{1,12}([.][0-9]{1,9})?")) {
      return Optional.of(
          Instant.ofEpochMilli(new BigDecimal(text.substring(1)).movePointRight(3).longValue()));
    }
    return DurationInput.parse(text.replaceFirst("^-| ago$", ""))
        .map(now::minus)
        .or(() -> DurationInput.parse(text.replaceFirst("^[+]| left$", "")).map(now::plus));
  }

  private Instant parseTimestamp(String text, String subject) {
    Matcher parts = TIMESTAMP.matcher(text);
    if (!parts.matches() || (parts.group("day") == null && parts.group("time") == null)) {
      throw new DateTimeException(text);
    }
    Optional<String> suffix = Optional.ofNullable(parts.group("zone"));
    Optional<ZoneId> given = suffix.flatMap(TypedTime::parseZone);
    ZoneId zone =
        given
            .or(() -> localZone)
            .orElseThrow(
                () ->
                    zoneNeededError(
                        subject
                            + " is a local time, but this machine's zone (TZ or /etc/localtime) has no known name."));
    LocalDate day = parseDay(requireNonNullElse(parts.group("day"), "today"), zone);
    String weekday = day.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.US);
    if (!weekday
        .toLowerCase(Locale.ROOT)
        .startsWith(requireNonNullElse(parts.group("weekday"), ""))) {
      throw OperatorError.usage(
          subject + " has the wrong weekday: " + day + " is a " + weekday + ".");
    }
    String time = parts.group("time");
    List<ZonedDateTime> moments =
        time == null
            ? List.of(day.atStartOfDay(zone))
            : listMatchingZonedTimes(
                day.atTime(LocalTime.parse(time.replaceFirst("^(?=.:)", "0"))), zone);
    if (moments.isEmpty()) {
      throw zoneNeededError(
          subject + " does not exist in " + zone + ", because the clocks went forward.");
    }
    Instant moment =
        requireUnambiguousInstant(moments, suffix.filter(any -> given.isEmpty()), subject);
    if (given.isEmpty()) {
      notes.accept(lenientFormat("%s in the zone %s is %s.", subject, zone, moment));
    }
    return moment;
  }

  /** Returns empty for an abbreviation such as CST, which several zones use. */
  private static Optional<ZoneId> parseZone(String text) {
    if (text.matches("z|utc|gmt|[-+].*")) {
      return Optional.of(ZoneId.of(text.toUpperCase(Locale.ROOT)));
    }
    return text.contains("/") ? LocalZone.findByName(text) : Optional.empty();
  }

  private LocalDate parseDay(String text, ZoneId zone) {
    LocalDate today = LocalDate.ofInstant(now, zone);
    return switch (text) {
      case "yesterday" -> today.minusDays(1);
      case "today" -> today;
      case "tomorrow" -> today.plusDays(1);
      default -> LocalDate.parse(text, DAY);
    };
  }

  /** Returns the moments at which a zone's clocks show this time: none, one or two. */
  private static List<ZonedDateTime> listMatchingZonedTimes(LocalDateTime time, ZoneId zone) {
    return zone.getRules().getValidOffsets(time).stream()
        .map(offset -> ZonedDateTime.ofStrict(time, offset, zone))
        .toList();
  }

  /** An abbreviation must be the local zone's at that moment, as {@code systemctl} prints it. */
  private static Instant requireUnambiguousInstant(
      List<ZonedDateTime> moments, Optional<String> abbreviation, String subject) {
    List<ZonedDateTime> meant =
        moments.stream()
            .filter(
                one -> abbreviation.map(ABBREVIATION.format(one)::equalsIgnoreCase).orElse(true))
            .toList();
    if (meant.isEmpty()) {
      throw zoneNeededError(subject + " ends with an unknown or ambiguous zone.");
    }
    if (meant.size() > 1) {
      throw OperatorError.usage(
          lenientFormat(
              "%s occurs twice in %s, because the clocks went back. Give %s for the first, or %s for the second.",
              subject,
              meant.getFirst().getZone(),
              meant.getFirst().toOffsetDateTime(),
              meant.getLast().toOffsetDateTime()));
    }
    return meant.getFirst().toInstant();
  }

  private static OperatorError zoneNeededError(String problem) {
    return OperatorError.usage(
        problem + " End the time with UTC, or with an offset such as +01:00.");
  }
}
