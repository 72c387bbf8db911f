package org.alphadelta.app.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.OtherBuilds;

/**
 * An installation of one build, whose sources a test may have changed. It has its own copy of the
 * jar, so no shipped jar holds a rule of a test.
 */
public record Release(OtherBuilds installed) {
  private static final Path ROOT = Path.of(System.getProperty("adn.basedir", ""));
  private static final Path SOURCES = ROOT.resolve("src/main/java/org/alphadelta");

  /** Most of the time goes into starts, and a class-data archive would cost more than it saves. */
  private static final String JAVA_OPTIONS =
      "-Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  private static final Map<String, Path> BUILT = new ConcurrentHashMap<>();

  private static final Pattern DIFF = Pattern.compile("(?s)```diff\n(.*?)```");
  private static final Pattern FILE = Pattern.compile("(?m)^--- (.*)\n((?:(?!--- ).*\n)*)");

  /** Returns the {@code diff} blocks of a page. */
  public static String diffIn(Path page) throws IOException {
    return DIFF.matcher(Files.readString(page))
        .results()
        .map(block -> block.group(1))
        .collect(Collectors.joining());
  }

  /**
   * Installs the mainnet build of this checkout in a new directory.
   *
   * @param diff for each changed source, a line such as {@code ---
   *     protocol/ledger/state/Account.java} and one hunk
   */
  static Release install(Path directory, String diff) throws IOException {
    return install(directory, "mainnet", diff);
  }

  /** Installs any build. Its launcher picks that build unless {@code ADN_BUILD} is set. */
  static Release install(Path directory, String build, String diff) throws IOException {
    Path built = BUILT.computeIfAbsent(build, Release::build);
    Path jars = Files.createDirectories(directory.resolve(build));
    Directories.copy(built.resolve("lib").toRealPath(), jars.resolve("lib"));
    Directories.copy(ROOT.resolve("conf"), directory.resolve("conf"));
    Path jar = Files.copy(built.resolve("adn.jar"), jars.resolve("adn.jar"));
    if (!diff.isEmpty()) {
      replaceClasses(jar, compile(directory, jar, diff));
    }
    Path launcher = Files.copy(ROOT.resolve("deploy/packaging/adn"), directory.resolve("adn"));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    return new Release(new OtherBuilds(launcher, JAVA_OPTIONS));
  }

  /** The checkout's launcher builds the jar, unless it is up to date. */
  private static Path build(String build) {
    try {
      run(
          List.of(
              "env",
              "JAVA_HOME=" + System.getProperty("java.home"),
              "ADN_BUILD=" + build,
              ROOT.resolve("adn").toString(),
              "version"));
      return ROOT.resolve("target").resolve(build);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the changed text of one file of a diff. */
  public static String patched(MatchResult file) throws IOException {
    String source = Files.readString(SOURCES.resolve(file.group(1)));
    String before = side(file.group(2), '+');
    assertThat(source).as(file.group(1)).containsOnlyOnce(before);
    return source.replace(before, side(file.group(2), '-'));
  }

  /** Returns the files of a diff, each with its name and its hunk as groups. */
  public static List<MatchResult> files(String diff) {
    return FILE.matcher(diff).results().toList();
  }

  private static String side(String hunk, char without) {
    return hunk.lines()
        .filter(line -> line.charAt(0) != without)
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining());
  }

  private static Path compile(Path directory, Path jar, String diff) throws IOException {
    Path classes = Files.createDirectory(directory.resolve("classes"));
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-parameters", "-cp", jar.toString(), "-d", classes.toString()));
    for (MatchResult file : files(diff)) {
      Path copy = directory.resolve(Path.of(file.group(1)).getFileName());
      arguments.add(Files.writeString(copy, patched(file)).toString());
    }
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, said, said, arguments.toArray(String[]::new));
    assertThat(result).as(said.toString(UTF_8)).isZero();
    return classes;
  }

  private static void replaceClasses(Path jar, Path classes) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(jar);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(
            file,
            zip.getPath(classes.relativize(file).toString()),
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  public List<String> command(String... arguments) {
    List<String> command = new ArrayList<>(installed.mainnetCommand(arguments));
    command.add(1, "JAVA_HOME=" + System.getProperty("java.home"));
    return command;
  }

  /** Runs a command in a process of its own. It must succeed, and its stdout is returned. */
  String run(String... arguments) throws IOException {
    return run(command(arguments));
  }

  private static String run(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().keySet().removeIf(name -> name.startsWith("ADN_"));
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as("%s: %s", command, out).isZero();
    return out;
  }
}
