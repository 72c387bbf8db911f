package org.alphadelta.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.alphadelta.chaos.ChaosMain;
import org.alphadelta.cli.Cli;
import org.alphadelta.node.api.json.Json;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Types {@code adn chaos} commands in this process, and builds a jar as a user would. */
final class ChaosTerminal {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final CommandLine chaos =
      ChaosMain.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));

  Cli.Outcome type(Object... words) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    int exitCode = chaos.execute(Stream.of(words).map(String::valueOf).toArray(String[]::new));
    return new Cli.Outcome(exitCode, out.toString(), err.toString());
  }

  /** Runs a command with {@code -o json}, and requires an exit code and exactly one object. */
  JsonNode json(int exitCode, Object... words) {
    Object[] all = Stream.concat(Stream.of(words), Stream.of("-o", "json")).toArray();
    return Json.parse(type(all).exitsWith(exitCode).out());
  }

  /** Compiles the behaviour {@code slow-prevotes} into a jar that is not on the class path. */
  static Path usersJar(Path directory) throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("SlowPrevotes.java"),
            """
            package example;

            import org.alphadelta.chaos.behavior.*;

            public final class SlowPrevotes implements Behavior {
              @Override
              public void sending(Message message, Context context) {
                if (message.kind() == org.alphadelta.chaos.history.MessageKind.PREVOTE) {
                  message.delay(java.time.Duration.ofMillis(50));
                }
              }
            }
            """);
    String classes = directory.resolve("classes").toString();
    String jar = directory.resolve("mine.jar").toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes, source.toString()))
        .isZero();
    assertThat(
            java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--create", "--file", jar, "-C", classes, "."))
        .isZero();
    return Path.of(jar);
  }
}
