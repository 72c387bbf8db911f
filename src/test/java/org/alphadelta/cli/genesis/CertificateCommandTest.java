package org.alphadelta.cli.genesis;

import static org.alphadelta.node.bootstrap.Generations.FIRST;
import static org.alphadelta.node.bootstrap.Generations.ONE;
import static org.alphadelta.node.bootstrap.Generations.RIVAL;
import static org.alphadelta.node.bootstrap.Generations.SECOND;
import static org.alphadelta.node.bootstrap.Generations.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two upgrades in a row, proven from the pins of the first generation. */
class CertificateCommandTest {

  @TempDir private Path directory;
  private final Cli cli = new Cli();

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(directory.resolve("pins.json"), PinFile.format(Pairs.pins(FIRST)));
    write("one", ONE.canonical());
    write("two", TWO.canonical());
    write("other", RIVAL.canonical());
  }

  private void write(String name, Bytes content) throws IOException {
    Files.write(directory.resolve(name), content.toArray());
  }

  private Cli.Outcome verify(String... files) {
    return verify(List.of(), files);
  }

  private Cli.Outcome verify(List<String> options, String... files) {
    List<Object> words = new ArrayList<>(List.of("verify", "certificate"));
    Stream.of(files).map(directory::resolve).forEach(words::add);
    words.addAll(List.of("--pins", directory.resolve("pins.json")));
    words.addAll(options);
    return cli.run(words.toArray());
  }

  @Test
  void aLineOfUpgradesIsVerifiedFromTheFirstPinsInAnyOrder() {
    verify("one").exitsWith(0);
    Cli.Outcome both = verify("two", "one").exitsWith(0);
    assertThat(both.out().lines()).hasSize(2).last().asString().contains("testnet g2");
  }

  @Test
  void aCertificateThatDoesNotFollowIsNamedWithItsReason() {
    Cli.Outcome alone = verify("two").exitsWith(3);
    assertThat(alone.err()).contains("two").contains("generation");
  }

  @Test
  void theLastUpgradeMustHaveTheExpectedProposalAndHeight() {
    verify(List.of("--proposal", TWO.proposal().hex(), "--min-height", "40"), "one", "two")
        .exitsWith(0);
    verify(List.of("--proposal", TWO.proposal().hex()), "one").exitsWith(3);
    verify(List.of("--min-height", "41"), "one").exitsWith(3);
  }

  @Test
  void certificatesBelowThePinnedGenerationProveNothingNotEvenAFork() throws IOException {
    Files.writeString(directory.resolve("pins.json"), PinFile.format(Pairs.pins(SECOND)));
    verify("one", "other", "two").exitsWith(3);
  }

  @Test
  void contradictingCertificatesAreASafetyStop() {
    Cli.Outcome both = verify("one", "other").exitsWith(10);
    assertThat(both.err()).contains(ONE.activation().hash().hex());
    ONE.commit()
        .signatures()
        .forEach(
            signed ->
                assertThat(both.err())
                    .contains(new Address(NetworkId.TESTNET, signed.validator()).toString()));
  }

  @Test
  void theFileOfAHomeIsReadTooAndADamagedOneIsRefused() throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    new CertificateStore(new FileDisk(), home).save(ONE);
    try (var files = Files.list(home.certificates())) {
      Path file = files.findFirst().orElseThrow();
      String name = directory.relativize(file).toString();
      verify(name).exitsWith(0);
      assertThat(cli.run("verify", "certificate", file.toString()).exitsWith(4).out())
          .containsIgnoringWhitespaces(ONE.proposal().hex(), "yes_votes 3", "NOT VERIFIED");
      TestFiles.flipBit(file, Files.size(file) - 1);
      verify(name).exitsWith(3);
    }
  }
}
