package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.chain.Address;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens, verifies and continues further homes, beside those of {@link ReleaseFixturesIT}. A failure
 * means that a change has broken a stable format (docs/reference/formats.md). Repair the code then,
 * and never the home of a published release.
 *
 * <p>Each home belongs to the only validator of a devnet, whose keys protect nothing. It has paid
 * on both chains, before and after an upgrade. The converted home has the journal, the signing
 * state and the blocks of an earlier release. Another ran as a cluster on PostgreSQL, was killed
 * and stopped there, and has left it with {@code adn cluster leave}.
 */
@NotInMainnetBuild
class ReleasedHomeIT {
  private static final Path HOMES = Path.of("src/test/resources/released-homes");

  private static final List<String> CHAINS = List.of("alpha", "delta");
  private static final Address PAYEE = new Address(SoleValidator.NETWORK, Actors.v(2));

  static List<String> releases() {
    return new FileDisk().list(HOMES);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aHomeOfAReleaseVerifiesAndContinues(String release, @TempDir Path home) throws IOException {
    PackedHome.unpack(Files.readString(HOMES.resolve(release)), home);
    type("journal verify --home %s", home);
    continueChains(home);
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("full")
  void aBackupHasTheFormatOfItsHomeAndRestores(String release, @TempDir Path directory)
      throws IOException {
    Path home = directory.resolve("home");
    Path backup = directory.resolve("backup");
    PackedHome.unpack(Files.readString(HOMES.resolve(release)), home);
    int format = new FormatFile(new HomeLayout(home)).requireReadable();
    Set<String> files = HomeTree.of(home).files().keySet();

    type("backup create %s --home %s", backup, home);
    type("backup verify %s", backup);
    assertThat(StoredBackup.openAndVerify(backup).manifest().format()).isEqualTo(format);
    assertThat(HomeTree.of(backup.resolve("home")).files().keySet())
        .filteredOn(name -> !name.equals("restoring"))
        .isSubsetOf(files);

    type("backup restore %s --home %s --yes", backup, home);
    type("signer recover --home %s --accept-double-signing --yes", home);
    continueChains(home);
  }

  private static void continueChains(Path home) {
    try (SoleValidator sole = SoleValidator.of(home)) {
      sole.start();
      pay(sole, 20); // The release has used this idempotency key, so nothing is paid.
      pay(sole, 3);
      for (String chain : CHAINS) {
        assertThat(balance(sole, chain, 0)).isEqualTo(100);
        assertThat(balance(sole, chain, 1)).isEqualTo(123);
      }
      assertThat(sole.node().log()).doesNotContain("storage.recovered");
    }
    assertThat(new FormatFile(new HomeLayout(home)).requireReadable())
        .isEqualTo(FormatFile.CURRENT);
    assertThat(new HomeView(new HomeLayout(home)).stores())
        .filteredOn(store -> Files.exists(store.directory()))
        .hasSize(2 * CHAINS.size())
        .allSatisfy(store -> assertThat(store.segments()).isNotEmptyDirectory());
    type("journal verify --home %s", home);
  }

  private static void pay(SoleValidator sole, long amount) {
    for (String chain : CHAINS) {
      type(
          "tx transfer --home %s --chain %s --to %s --amount %s --memo rent --idempotency-key %s --wait",
          sole.home(), chain, PAYEE, amount, chain + amount);
    }
  }

  private static long balance(SoleValidator sole, String chain, int generation) {
    String path = "/devnet/program/credits." + chain + "/mapping/account/" + PAYEE;
    return sole.get(path + "?generation=" + generation).body().at("/value/balance").asLong();
  }

  private static void type(String line, Object... values) {
    Adn.Outcome outcome = Adn.run(Typed.words(line, values));
    assertThat(outcome.exitCode()).as("%s%n%s", line, outcome).isZero();
  }
}
