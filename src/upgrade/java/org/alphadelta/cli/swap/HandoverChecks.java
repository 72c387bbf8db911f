package org.alphadelta.cli.swap;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.api.admin.AdminTokens;
import org.alphadelta.node.api.json.AccessApi.AdminTokenJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The preflight's checks for an upgrade to mainnet. After the handover, two programs must start
 * without an operator: the mainnet build, and the archive. Only they know what they need, so each
 * is asked with {@code adn start --check}, which leaves the running node alone.
 *
 * @param launcher starts the installed builds; empty if this command was started without one
 */
record HandoverChecks(CliContext context, HomeLayout home, Optional<Launcher> launcher) {
  /** The launcher of a source checkout may first have to compile the build. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  List<Check> run() throws IOException, InterruptedException {
    List<Check> checks = new ArrayList<>();
    checks.add(askProgram("mainnet build", BuildInfo.Kind.MAINNET, List.of()));
    checks.add(askProgram("archive", BuildInfo.Kind.NETWORK_UPGRADES, List.of("--archive")));
    checks.add(listEndingTokens());
    return checks;
  }

  private Check askProgram(String name, BuildInfo.Kind build, List<String> options)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("start", "--check", "--after-handover"));
    words.addAll(options);
    words.addAll(List.of("--home", home.root().toString()));
    String typed = "'ADN_BUILD=" + build + " adn " + String.join(" ", words) + "'";
    if (launcher.isEmpty()) {
      return new Check(
          name, Answer.NOTE, "not tried, because no launcher started this command; run " + typed);
    }
    words.addFirst(launcher.get().script().toString());
    words.addAll(List.of("-o", "json"));
    return findFailure(build, words)
        .map(why -> new Check(name, Answer.FAILS, typed + " " + why))
        .orElse(new Check(name, Answer.OK, "has checked its own start on this home"));
  }

  private Optional<String> findFailure(BuildInfo.Kind build, List<String> words)
      throws IOException, InterruptedException {
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      Path out = scratch.path().resolve("out");
      Path err = scratch.path().resolve("err");
      ProcessBuilder builder =
          new ProcessBuilder(words).redirectOutput(out.toFile()).redirectError(err.toFile());
      builder.environment().clear();
      builder.environment().putAll(context.shell().environment());
      builder.environment().put("ADN_BUILD", build.label());
      Process program = builder.start();
      try {
        if (!program.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
          return Optional.of("has not ended within " + TIMEOUT.toMinutes() + " minutes");
        }
      } finally {
        program.destroyForcibly();
      }
      return program.exitValue() == ExitCode.DONE
          ? findOtherVersion(readText(out))
          : Optional.of(describeExit(program.exitValue(), readText(out), readText(err)));
    }
  }

  private static String readText(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** Another version may lack the rules, the formats or the events that this one has written. */
  private Optional<String> findOtherVersion(String out) {
    String version = readField(out, "/version").orElse("unknown");
    return version.equals(context.version())
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "is version %s, but this build is %s. Install both builds in the same version.",
                version, context.version()));
  }

  /** A program that gives no reason of its own was stopped by its launcher or by the JVM. */
  private static String describeExit(int exitCode, String out, String err) {
    return "exits with "
        + exitCode
        + ": "
        + readField(out, "/error/message")
            .map(message -> message.replace('\n', ' '))
            .orElseGet(
                () -> err.lines().findFirst().orElse("no message") + " (install this build again)");
  }

  private static Optional<String> readField(String json, String pointer) {
    try {
      return Optional.ofNullable(Json.parse(json).at(pointer).stringValue());
    } catch (Json.MalformedException noJson) {
      return Optional.empty();
    }
  }

  private Check listEndingTokens() {
    List<String> names =
        AdminTokens.ofFile(home.adminTokens()).list().tokens().stream()
            .map(AdminTokenJson::name)
            .filter(name -> !name.equals(AdminTokens.OWNER))
            .toList();
    return names.isEmpty()
        ? new Check("tokens", Answer.OK, "this node has no named admin token")
        : new Check(
            "tokens",
            Answer.NOTE,
            "these admin tokens end at the handover: "
                + String.join(", ", names)
                + ". Create those that mainnet needs with 'adn token create' afterwards.");
  }
}
