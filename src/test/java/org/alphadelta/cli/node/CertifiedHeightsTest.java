package org.alphadelta.cli.node;

import static org.alphadelta.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.StubServer;
import org.alphadelta.cli.client.ProofCase;
import org.alphadelta.cli.client.ProofCase.Node;
import org.alphadelta.config.PinFile;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.Trust;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heights for a watermark, from an honest node and from one with keys that have left. */
@Tag("slow")
class CertifiedHeightsTest {
  @Test
  void theHeightOfDepartedKeysIsDroppedAlthoughTheyAnswerFirst(@TempDir Path directory)
      throws Exception {
    Path pins = Files.writeString(directory.resolve("pins.json"), PinFile.text(Pins.of(PAIR)));
    StringWriter notes = new StringWriter();
    PrintWriter out = new PrintWriter(notes, true);
    Shell shell = new Shell(out, out, Map.of(), Optional.empty(), new SecureRandom());
    try (StubServer liar = new StubServer();
        StubServer honest = new StubServer()) {
      var heights =
          new CertifiedHeights(
              List.of(
                  Node.at(99, same -> same).serve(liar),
                  Node.at(25, ProofCase::real).serve(honest)),
              pins,
              PAIR.committee().keys().subList(0, 1),
              shell);

      assertThat(heights.watch(Duration.ZERO, 0)).map(ChainTip::height).containsExactly(25L, 25L);
      assertThat(notes.toString()).contains(liar.url(), Trust.REPLACED);
    }
  }
}
