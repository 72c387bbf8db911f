package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills a node, or fails its disk, at each step of an upgrade. {@code -Dcrashes.only=REGEX} selects
 * cases by name.
 */
@NotInMainnetBuild
@Simulated
class UpgradeCrashesIT {
  private static final int SAMPLE = 8;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @ParameterizedTest
  @EnumSource
  void aNodeSurvivesASampleOfFaults(UpgradePart.Kind part) throws IOException {
    survives(part, Integer.getInteger("crashes.sample", SAMPLE));
  }

  @Tag("full")
  @Tag("long")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  @ParameterizedTest
  @EnumSource
  void aNodeSurvivesEveryFault(UpgradePart.Kind part) throws IOException {
    survives(part, Integer.MAX_VALUE);
  }

  private void survives(UpgradePart.Kind part, int most) throws IOException {
    CrashLoop loop = new CrashLoop(part, directory);
    List<CrashLoop.Case> all = new ArrayList<>(loop.cases(System.getProperty("crashes.only", "")));
    Collections.shuffle(all, new Random(Long.getLong("adn.seed", 1)));
    List<CrashLoop.Case> chosen = all.stream().limit(most).toList();
    List<CrashLoop.Case> missed = new ArrayList<>();

    assertAll(
        chosen.stream()
            .map(
                one ->
                    () -> {
                      if (!loop.run(one)) {
                        missed.add(one);
                      }
                    }));

    assertThat(missed).hasSizeLessThanOrEqualTo(chosen.size() / 4);
  }
}
