package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.core.Bytes;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.home.JournalPruning;
import org.alphadelta.inspect.Histories;
import org.alphadelta.inspect.read.Forgery;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.verify.Checkpoint;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal whose beginning an operator deleted, whole and with parts of that changed. */
@Tag("slow")
class PrunedJournalTest {
  @TempDir private Path directory;

  @Test
  void bothVerifiersAgreeOnIt() throws IOException {
    assumeTrue(SecondVerifier.isPresent(), "no python3");
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    JournalHome.of(home.home(), Histories.withARejection());
    Checkpoint checkpoint =
        Checkpoint.of(RecordSource.of(Forgery.read(home.journal()))).stream()
            .filter(known -> known.stream().equals(Streams.GOVERNOR))
            .findFirst()
            .orElseThrow();
    KeyPair key = KeyPair.ofSeed(Bytes.of(new byte[KeyPair.SEED_LENGTH]));
    Path note = directory.resolve("checkpoint");
    Files.writeString(note, Checkpoint.sign(List.of(checkpoint), key).toString());
    JournalPruning pruning = new JournalPruning(new FileDisk(), home, Histories.CODECS);
    pruning.run((JournalPruning.Plan) pruning.plan(checkpoint), 1);
    assertThat(SecondVerifier.second(home.home()).verdict()).isEqualTo("ok");
    Adn.Outcome exported = Adn.run("journal", "export", "--home", home.home().toString());
    assertThat(exported.exitCode()).isZero();
    List<String> lines = exported.out().lines().toList();
    Path export = Files.write(directory.resolve("export.jsonl"), lines);
    String[] kept = {"--checkpoint", note.toString(), "--node-key", key.publicKey().hex()};
    assertThat(SecondVerifier.first(export, kept).verdict()).isEqualTo("ok");
    assertThat(SecondVerifier.second(export, kept)).isEqualTo(SecondVerifier.first(export, kept));
    int first =
        lines.indexOf(
            lines.stream().filter(line -> line.contains("pruned")).findFirst().orElseThrow());
    for (String field : List.of("sequence", "previous", "payload")) {
      List<String> changed = new ArrayList<>(lines);
      changed.set(first, SecondVerifierIT.withAnotherLastDigit(lines.get(first), field));
      SecondVerifierIT.agreeThatItIsWrong(export, changed, "a beginning with another " + field);
    }
    List<String> without = new ArrayList<>(lines);
    without.remove(first);
    SecondVerifierIT.agreeThatItIsWrong(export, without, "a pruned stream without its beginning");
  }
}
