package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.QuickKeys;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCheckpointTest {
  /**
   * Go's {@code sumdb/note} has opened this note with this key: see {@code .ci/campaign once
   * breadth:signed-note}.
   */
  private static final String NOTE =
      """
      adn/node/7b0b0b090964af8343190d4f0d37868a138e28e5217a47ed9b452cb4fa0eafac
      1
      cg4Ch+hAWl55Ql1YlyzH2m+gBDHgUtCWjaYnHtXjqKE=
      adn/governor/65148f3e7b198da87e3a9cc39e194b75b3b43a4854db448e5d7d48be84564722 1 wXu9TZccpf7gLeG6ViAPBlUwa02fzKGJv/XgAcfLdoU=

      \u2014 adn/node/7b0b0b090964af8343190d4f0d37868a138e28e5217a47ed9b452cb4fa0eafac +FsuqXZcQx9oRsh+vaVwuJuGr63joMK1ZOYk0blhojXCe5yfzhDmTUTCdtT/lUsArfzjVv6BPhNM2A9FrWHYsho3xA8=
      """;

  private static final String VERIFIER_KEY =
      "adn/node/7b0b0b090964af8343190d4f0d37868a138e28e5217a47ed9b452cb4fa0eafac+f85b2ea9+ATtqJ7zOtqQtYqOo0CpvDXNlMhV3HeJDpjrASKGLWdop";

  @TempDir private Path directory;

  @Test
  void anExportMayHaveBlankLines() throws IOException {
    String export =
        new Cli().type("journal export --home %s", home("node1", began(Streams.NODE))).out();
    Path file = Files.writeString(directory.resolve("export"), export);
    Cli.Outcome clean = new Cli().type("journal verify --file %s", file).exitsWith(0);

    Files.writeString(file, "\n" + export + " \r\n\n");

    assertThat(new Cli().type("journal verify --file %s", file)).isEqualTo(clean);
  }

  @Test
  void printsOneSignedNoteForAllStreamsAndItsVerifierKey() throws IOException {
    List<JournalRecord> records = new ArrayList<>(began(Streams.NODE));
    records.addAll(began(Streams.GOVERNOR));
    Path home = home("node1", records);

    Cli.Outcome printed = new Cli().run("journal", "checkpoint", "--home", home).exitsWith(0);

    Path forGo = Files.createDirectories(Path.of("target/signed-note"));
    String key = printed.err().substring(printed.err().lastIndexOf(' ')).strip();
    Files.writeString(forGo.resolve("verifier-key"), key);
    Path note = Files.writeString(forGo.resolve("checkpoint"), printed.out());
    assertThat(printed.out()).isEqualTo(NOTE);
    assertThat(key).isEqualTo(VERIFIER_KEY);
    String verify = "journal verify --home %s --checkpoint %s --node-key %s";
    new Cli()
        .type(verify, home, note, key)
        .exitsWith(4); // nothing is wrong, but the pins are missing
    new Cli().type(verify, home, note, key.replace("node", "edon")).isRefused(2, "--node-key");
    new Cli().type(verify, home("shorter", began(Streams.NODE)), note, key).exitsWith(3);

    Path saved = directory.resolve("saved");
    Files.writeString(
        saved, "\uFEFF" + NOTE.replace("\n", "\r\n") + "\r\n", StandardCharsets.UTF_16LE);
    assertThat(new Cli().type(verify, home, saved, key))
        .isEqualTo(new Cli().type(verify, home, note, key));
    new Cli()
        .type(verify, home, Files.writeString(saved, "notes"), key)
        .isRefused(2, "not a checkpoint");
  }

  /** Returns a stream of one record, which does not depend on any shared sample. */
  private static List<JournalRecord> began(String stream) {
    Canonical event =
        stream.equals(Streams.NODE)
            ? new NodeEvent.JournalBegan(List.of())
            : new GovernorEvent.ParametersPinned(
                Histories.hash("chain"), Cid.ofContent(Bytes.utf8("x")), 1);
    return List.of(Histories.linked(stream, List.of(event), 1).getFirst().record());
  }

  private Path home(String name, List<JournalRecord> records) throws IOException {
    Path home = JournalHome.of(directory.resolve(name), records);
    new FormatFile(new HomeLayout(home)).writeIfAbsent(new FileDisk());
    Files.writeString(home.resolve("config/adn.conf"), "adn.network = testnet\n");
    QuickKeys.nodeKey(home, KeyPair.ofSeed(Bytes.of(new byte[KeyPair.SEED_LENGTH])));
    return home;
  }
}
