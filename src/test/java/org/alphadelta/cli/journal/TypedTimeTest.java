package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTimeTest {
  private final List<String> notes = new ArrayList<>();
  private final TypedTime time =
      new TypedTime(ZonedDateTime.parse("2026-03-30T00:30+02:00[Europe/Berlin]"), notes::add);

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
    "--since, 2026-03-29 02:30, 2026-03-29T01:00:00Z, does not exist",
    "--since, 2026-10-25T02:30, 2026-10-25T00:30:00Z, first",
    "--until, 2026-10-25 02:30, 2026-10-25T01:30:00Z, second"
  })
  void readsATimeAndNamesTheZoneOfALocalOne(
      String option, String text, Instant expected, String note) {
    assertThat(Instant.ofEpochMilli(time.millis(option, text))).isEqualTo(expected);
    assertThat(notes).hasSize(note.isEmpty() ? 0 : 1).allMatch(line -> line.contains(note));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10", "25:00", "2026-02-30", "last night", "+999999999-01-01T00:00Z"})
  void refusesOtherText(String text) {
    assertThatThrownBy(() -> time.millis("--since", text)).isInstanceOf(OperatorError.class);
  }
}
