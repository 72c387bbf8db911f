package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTimeTest {
  private static final Instant NOW = Instant.parse("2026-03-29T22:30:00Z");
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private final List<String> notes = new ArrayList<>();
  private final TypedTime time = new TypedTime(NOW, Optional.of(BERLIN), notes::add);

  @ParameterizedTest
  @CsvSource({
    "--since, 1h, 2026-03-29T21:30:00Z, ''",
    "--since, 1h ago, 2026-03-29T21:30:00Z, ''",
    "--since, 999999999w, 1970-01-01T00:00:00Z, ''",
    "--until, now, 2026-03-29T22:30:00Z, ''",
    "--since, @60, 1970-01-01T00:01:00Z, ''",
    "--since, 2026-01-31T03:12-01:00, 2026-01-31T04:12:00Z, ''",
    "--since, 10:02 UTC, 2026-03-29T10:02:00Z, ''",
    "--since, 10:02, 2026-03-30T08:02:00Z, Europe/Berlin",
    "--since, today, 2026-03-29T22:00:00Z, Europe/Berlin",
    "--since, yesterday, 2026-03-28T23:00:00Z, Europe/Berlin",
    "--since, Yesterday 9:05:07, 2026-03-29T07:05:07Z, Europe/Berlin",
    "--since, 2026-01-31, 2026-01-30T23:00:00Z, Europe/Berlin",
    "--since, 1 hour ago, 2026-03-29T21:30:00Z, ''",
    "--since, 2 days 5 minutes ago, 2026-03-27T22:25:00Z, ''",
    "--since, -1.5h, 2026-03-29T21:00:00Z, ''",
    "--since, 1M ago, 2026-02-27T12:00:00Z, ''",
    "--since, +1h, 2026-03-29T23:30:00Z, ''",
    "--since, @60.5, 1970-01-01T00:01:00.500Z, ''",
    "--since, 26-1-31 03:12:01.5 +0100, 2026-01-31T02:12:01.500Z, ''",
    "--since, today Asia/Tokyo, 2026-03-29T15:00:00Z, ''",
    "--since, 2026-09-06 America/Santiago, 2026-09-06T04:00:00Z, ''",
    "--since, Sun 2026-10-25 02:30:00 CEST, 2026-10-25T00:30:00Z, Europe/Berlin",
    "--since, Sun 2026-10-25 02:30:00 CET, 2026-10-25T01:30:00Z, Europe/Berlin"
  })
  void readsATimeAndNamesTheZoneOfALocalOne(
      String option, String text, Instant expected, String note) {
    assertThat(Instant.ofEpochMilli(time.parseMillis(option, text))).isEqualTo(expected);
    assertThat(notes).hasSize(note.isEmpty() ? 0 : 1).allMatch(line -> line.contains(note));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "10",
        "25:00",
        "2026-02-30",
        "last night",
        "utc",
        "999999999y",
        "2026-03-29 02:30",
        "2026-10-25 02:30",
        "Mon 2026-01-31",
        "10:00 CST",
        "10:00 pm",
        "10:00 GMT+3",
        "+999999999-01-01T00:00Z"
      })
  void refusesTextThatIsNotExactlyOneMoment(String text) {
    assertThatThrownBy(() -> time.parseMillis("--since", text)).isInstanceOf(OperatorError.class);
  }

  @Test
  void refusesOnlyLocalTimesIfTheZoneIsUncertain() {
    TypedTime uncertain = new TypedTime(NOW, Optional.empty(), notes::add);

    assertThatThrownBy(() -> uncertain.parseMillis("--since", "today"))
        .isInstanceOf(OperatorError.class);
    assertThat(uncertain.parseMillis("--since", "21:30 UTC"))
        .isEqualTo(uncertain.parseMillis("--since", "1 hour ago"));
  }

  @ParameterizedTest
  @CsvSource({
    ", Europe/Berlin",
    ":Asia/Tokyo, Asia/Tokyo",
    "'', UTC",
    "GMT+3,",
    "PST,",
    "Europe/Berln,",
    "'CET-1CEST,M3.5.0,M10.5.0/3',",
    "/dev/null,"
  })
  void theLocalZoneIsCertainOnlyIfItHasAName(String variable, ZoneId expected, @TempDir Path root)
      throws IOException {
    Path file =
        Files.createFile(
            Files.createDirectories(root.resolve("zoneinfo/Europe")).resolve("Berlin"));
    Path localtime = Files.createSymbolicLink(root.resolve("localtime"), file);

    assertThat(LocalZone.find(Optional.ofNullable(variable), localtime))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "yesterday 10:02, false",
    "today UTC, false",
    "today Asia/Tokyo, false",
    "today +01, false",
    "sat 2026-01-31, false",
    "10:02, false",
    "governor 7, true",
    "evidence-alpha:7, true"
  })
  void noTimeIsTakenForAnEventId(String text, boolean isEventId) {
    assertThat(TypedIds.isEventId(text)).isEqualTo(isEventId);
  }
}
