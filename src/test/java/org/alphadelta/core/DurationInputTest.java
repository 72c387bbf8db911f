package org.alphadelta.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationInputTest {
  @ParameterizedTest
  @CsvSource({"1.000ms,", "500.000us,", "1000ms, PT1S", "1.500s, PT1.5S"})
  void aPointThatMayGroupThousandsIsNotGuessed(String text, @Nullable Duration expected) {
    assertThat(DurationInput.parse(text)).isEqualTo(Optional.ofNullable(expected));
  }
}
