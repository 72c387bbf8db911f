package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.stream.LongStream;
import org.alphadelta.chaos.engine.Engines;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.ScenarioGenerator.Shape;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs a sample of generated scenarios. {@code adn chaos explore --on engine --storms} runs more.
 */
@Tag("campaign")
@Isolated("sets the locale and the time zone of the JVM")
class CampaignTest {
  private static final int SEEDS = Integer.getInteger("chaos.seeds", 10);
  private static final int HEIGHTS = Integer.getInteger("chaos.heights", 25);

  private static Campaign.Totals survived(Shape shape, long firstSeed, int seeds) {
    Campaign.Totals totals = new Campaign(shape).run(firstSeed, seeds);
    assertThat(totals.failed()).isEmpty();
    return totals;
  }

  @Test
  void consensusSurvivesNetworkFaultsCrashesAndByzantineValidators() {
    assertThat(survived(Shape.plain(HEIGHTS), 1, SEEDS).sum(run -> run.tally().heights()))
        .isEqualTo((long) SEEDS * HEIGHTS);
  }

  /** Seed 30 has a sole validator. */
  @Test
  void noFaultMakesABlockFinalWithinTheMinimumInterval() {
    Shape paced = new Shape(12, false, false, Duration.ofMillis(1_800));
    assertThat(survived(paced, 30, 4).sum(run -> run.tally().heights())).isEqualTo(4L * 12);
  }

  @Test
  void validatorsWithSignersSurvivePowerCutsAndLostDisks() {
    survived(new Shape(8, true, false, Duration.ZERO), 1, SEEDS);
  }

  /** Generated storms seldom rebuild a node in a late round, so these faults never rest. */
  @Test
  void aNodeWithASignerMayBeRebuiltAgainAndAgain() {
    Scenario scenario =
        FakeRunner.read(
            """
            network { governors = 3, remote-signers = [v1, v3], signer-distance = 10ms, delta-starts-at = never }
            load.transfers-per-second = 0
            faults = [
              { does = lost-disk, node = v1, at.signs = prevote, for = 300ms, chance = 0.3 }
              { does = lost-disk, node = v1, at.signs = precommit, for = 300ms, chance = 0.3 }
              { does = restored-disk, node = v1, at.signs = proposal, for = 1s, chance = 0.3 }
              { does = signer-kill, node = v1, at.signs = prevote, for = 3s, chance = 0.3 }
              { does = power-loss, node = v2, at.signs = prevote, for = 300ms, chance = 0.2 }
              { does = drop, chance = 0.25 }
            ]
            calm { height = 8, at-latest = 60s }
            end { height = 9, at-most = 400s }
            """);
    Runner simulator = ChaosCatalog.builtIn().engineRunner();
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(
              simulator.run(scenario.withSeed(seed), entry -> {}, () -> false).violatedProperties())
          .as("seed " + seed)
          .isEmpty();
    }
  }

  @Test
  void bothChainsWithSignersAreDeterministic() {
    Shape both = new Shape(8, true, true, Duration.ZERO);
    assertThat(survived(both, 6, 1).traceHash()).isEqualTo(survived(both, 6, 1).traceHash());
  }

  @Test
  void aNodeRestoredFromABackupNeverDoubleSigns() {
    Campaign campaign = new Campaign(Shape.plain(10));
    List<SeedRun> runs =
        LongStream.rangeClosed(1, 1_000)
            .filter(seed -> campaign.scenario(seed).network().members().size() <= 6)
            .filter(seed -> FakeRunner.has(campaign.scenario(seed), "restored-disk"))
            .limit(8)
            .mapToObj(seed -> campaign.run(seed, entry -> {}))
            .toList();
    assertThat(runs)
        .isNotEmpty()
        .allMatch(run -> run.troubles().isEmpty())
        .anyMatch(run -> run.tally().oldDisks() == 1);
  }

  @Test
  void onlyTheSeedsDecideTheTrace() {
    Locale locale = Locale.getDefault();
    TimeZone zone = TimeZone.getDefault();
    String here = survived(Shape.plain(8), 6, 3).traceHash();

    assertThat(survived(Shape.plain(8), 7, 3).traceHash()).isNotEqualTo(here);
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Apia"));
      assertThat(survived(Shape.plain(8), 6, 3).traceHash()).isEqualTo(here);

    } finally {
      Locale.setDefault(locale);
      TimeZone.setDefault(zone);
    }
  }

  @Test
  void theVerificationCacheDoesNotAffectTheTrace() {
    SeedRun run = survived(Shape.plain(10), 100, 1).runs().getFirst();
    assertThat(run.uncachedHash()).contains(run.tally().traceHash());
  }

  @Test
  void nodesThatRejectEverySignatureAreNoticed() {
    Engines deaf =
        (config, storage, verifier, names, signer) ->
            Engines.REAL.create(config, storage, (key, message, signature) -> false, names, signer);
    assertThat(new Campaign(Shape.plain(2), deaf).run(6, 1).failed()).isNotEmpty();
  }
}
