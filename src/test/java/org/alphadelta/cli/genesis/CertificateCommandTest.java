package org.alphadelta.cli.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.Pairs;
import org.alphadelta.cli.Cli;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.Bytes;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Actors;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.CertificateStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two upgrades in a row, proven from the pins of the first generation. */
class CertificateCommandTest {
  private static final GenesisPair FIRST = Pairs.testnet(Actors.committee(4, 0), 1000);
  private static final GenesisPair SECOND = next(FIRST, 1, 1000);
  private static final UpgradeCertificate ONE =
      Pairs.certificate(FIRST, SECOND, 40, List.of(1, 2, 3));
  private static final UpgradeCertificate TWO =
      Pairs.certificate(SECOND, next(SECOND, 2, 1000), 40, List.of(1, 2, 3));
  private static final UpgradeCertificate OTHER =
      Pairs.certificate(FIRST, next(FIRST, 1, 999), 40, List.of(1, 2, 3));

  @TempDir private Path directory;
  private final Cli cli = new Cli();

  private static GenesisPair next(GenesisPair source, int generation, long balance) {
    return Pairs.pair(
        generation, Actors.committee(3, 0), balance, Optional.of(source.alpha().hash()));
  }

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(directory.resolve("pins.json"), PinFile.text(Pairs.pins(FIRST)));
    write("one", ONE.canonical());
    write("two", TWO.canonical());
    write("other", OTHER.canonical());
  }

  private void write(String name, Bytes content) throws IOException {
    Files.write(directory.resolve(name), content.toArray());
  }

  private Cli.Outcome verify(String... files) {
    String[] arguments = new String[files.length + 4];
    arguments[0] = "certificate";
    arguments[1] = "verify";
    for (int i = 0; i < files.length; i++) {
      arguments[i + 2] = directory.resolve(files[i]).toString();
    }
    arguments[files.length + 2] = "--pins";
    arguments[files.length + 3] = directory.resolve("pins.json").toString();
    return cli.run((Object[]) arguments);
  }

  @Test
  void aLineOfUpgradesIsVerifiedFromTheFirstPinsInAnyOrder() {
    assertThat(verify("one").exitCode()).isZero();
    Cli.Outcome both = verify("two", "one");
    assertThat(both.exitCode()).as(both.err()).isZero();
    assertThat(both.out().lines()).hasSize(2).last().asString().contains("testnet g2");
  }

  @Test
  void aCertificateThatDoesNotFollowIsNamedWithItsReason() {
    Cli.Outcome alone = verify("two");
    assertThat(alone.exitCode()).isEqualTo(3);
    assertThat(alone.err()).contains("two").contains("generation");
  }

  @Test
  void contradictingCertificatesAreASafetyStop() {
    Cli.Outcome both = verify("one", "other");
    assertThat(both.exitCode()).isEqualTo(10);
    assertThat(both.err()).contains(ONE.activation().hash().hex());
  }

  @Test
  void theFileOfAHomeIsReadTooAndADamagedOneIsRefused() throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    new CertificateStore(new FileDisk(), home).keep(ONE);
    try (var files = Files.list(home.certificates())) {
      Path file = files.findFirst().orElseThrow();
      String name = directory.relativize(file).toString();
      assertThat(verify(name).exitCode()).isZero();
      assertThat(cli.run("certificate", "show", file.toString()).out())
          .contains(ONE.proposal().hex(), "yes_votes          3");
      byte[] content = Files.readAllBytes(file);
      content[content.length - 1] ^= 1;
      Files.write(file, content);
      assertThat(verify(name).exitCode()).isEqualTo(3);
    }
  }
}
