package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.app.Main;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that every command in {@code docs/monitoring/reading-the-journal.md} prints the output
 * shown there. Run with {@code -Dadn.docs.write=true} to regenerate the outputs.
 */
@Tag("slow")
class ReadingTheJournalTest {
  private static final Path PAGE =
      Path.of(System.getProperty("adn.basedir", "."), "docs/monitoring/reading-the-journal.md");

  /** A console block: the command after the dollar sign, and what it prints. */
  private static final Pattern BLOCK =
      Pattern.compile("```console\\n\\$ adn ([^\\n]*)\\n(.*?)```", Pattern.DOTALL);

  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

  @TempDir private Path directory;

  @Test
  void everyQuestionIsAnsweredByItsCommand() throws Exception {
    Path node1 = JournalHome.of(directory.resolve("node1"), JournalBook.upgraded());
    writeKey(node1);
    JournalHome.of(directory.resolve("node4"), JournalBook.stayed());
    JournalHome.damage(JournalHome.of(directory.resolve("broken"), JournalBook.stayed()), 4_850);
    String page = Files.readString(PAGE);
    StringBuilder told = new StringBuilder();
    Matcher blocks = BLOCK.matcher(page);
    while (blocks.find()) {
      String command = ids(blocks.group(1));
      String output = "```console\n$ adn " + command + "\n" + run(command) + "```";
      blocks.appendReplacement(told, Matcher.quoteReplacement(output));
    }
    blocks.appendTail(told);
    if (Boolean.getBoolean("adn.docs.write")) {
      Files.writeString(PAGE, told.toString());
    }
    assertThat(Files.readString(PAGE)).isEqualTo(told.toString());
    assertThat(told.toString()).as("its ids are of this book").doesNotContain("has no event");
  }

  private static void writeKey(Path home) throws Exception {
    Path keys = Files.createDirectory(home.resolve("keys"));
    Path passphrase =
        Files.createFile(
            keys.resolve("passphrase"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(passphrase, "a passphrase\n");
    KeyFile.write(
        keys.resolve("node.key"),
        JournalBook.WORLD.key(7),
        Passphrase.of("a passphrase"),
        new SecureRandom());
    new FormatFile(new HomeLayout(home)).writeIfAbsent(new FileDisk());
    Files.writeString(home.resolve("config/adn.conf"), "adn.network = testnet\n");
  }

  /** After changing the sample journal, put these placeholders into the page and regenerate it. */
  private static String ids(String command) {
    return command
        .replace("APPROVED", JournalBook.WORLD.proposal.id().hex())
        .replace("REJECTED", JournalBook.REJECTED.id().hex())
        .replace("NODEKEY", JournalBook.WORLD.key(7).publicKey().hex());
  }

  private String run(String command) throws IOException {
    String[] parts = command.split(" > ", 2);
    List<String> words = new ArrayList<>();
    for (MatchResult word : WORD.matcher(parts[0]).results().toList()) {
      String text = word.group(1) == null ? word.group() : word.group(1);
      boolean isFile = text.matches("(node[14]|broken)([.].*)?");
      words.add(isFile ? directory.resolve(text).toString() : text);
    }
    Typed typed = new Typed();
    int exitCode = Main.run(typed.shell(), words.toArray(String[]::new));
    String out = typed.out();
    if (parts.length == 2) {
      Files.writeString(directory.resolve(parts[1]), out);
      out = "";
    }
    String ended = exitCode == 0 ? "" : "exit code " + exitCode + "\n";
    return (out + typed.err()).replace(directory + "/", "") + ended;
  }
}
