package org.alphadelta.harness;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Builds command lines that start a node without the {@code adn} launcher script. The node uses the
 * same Java installation, JVM options and class path as this process, except for the tools jar.
 *
 * @param archive the path of a class-data archive, which halves the start time of later nodes
 */
public record Launch(
    String launcher, Path java, List<String> options, String classPath, Optional<Path> archive) {
  private static final String MAIN = "org.alphadelta.app.Main";
  private static final String TOOLS = "adn-tools.jar";
  private static final String LOGGING = "logback.configurationFile";
  private static final int FEATURE_WITH_WARNINGS = 24;

  /**
   * Limits the JIT to the C1 compiler. A test network runs only for minutes, and C2 would take CPU
   * time from the chains.
   */
  private static final String QUICK = "-XX:TieredStopAtLevel=1";

  public Launch {
    options = List.copyOf(options);
  }

  /**
   * Creates the settings for launching nodes from this JVM's system properties: the Java
   * installation, the class path and the JVM options. The {@code adn} launcher script sets some of
   * these properties.
   */
  public static Launch of(Properties properties, int javaFeature) {
    String classPath = withoutTools(properties.getProperty("java.class.path", ""));
    List<String> options = new ArrayList<>();
    options.add(QUICK);
    options.addAll(nodeOptions(properties.getProperty("adn.java.opts", ""), javaFeature));
    String logging = properties.getProperty(LOGGING, "");
    if (!logging.isEmpty()) {
      options.add("-D" + LOGGING + "=" + logging);
    }
    return new Launch(
        properties.getProperty("adn.launcher", "adn"),
        Path.of(properties.getProperty("java.home", ""), "bin", "java"),
        options,
        classPath,
        archive(classPath, properties.getProperty("java.version", "unknown")));
  }

  /**
   * Returns launch settings that use the built jar, even if this process runs from class
   * directories, as tests do. Nodes start faster from the jar, because the JVM's class-data sharing
   * works only with jars.
   */
  public static Launch ofBuiltJar() {
    Properties properties = new Properties();
    Properties all = System.getProperties();
    all.stringPropertyNames()
        .forEach(name -> properties.setProperty(name, all.getProperty(name, "")));
    String built = all.getProperty("adn.jar", "");
    if (!built.isEmpty() && Files.exists(Path.of(built))) {
      properties.setProperty("java.class.path", built);
    }
    return of(properties, Runtime.version().feature());
  }

  /**
   * Returns a copy with these classes first on the class path, where they replace classes of the
   * same name.
   */
  public Launch withFirst(Path classes) {
    return new Launch(
        launcher, java, options, classes + File.pathSeparator + classPath, Optional.empty());
  }

  /**
   * Returns a copy with more entries at the end of the class path. Appending entries keeps the
   * JVM's class-data archive valid.
   */
  public Launch withLast(String more) {
    return new Launch(launcher, java, options, classPath + File.pathSeparator + more, archive);
  }

  /**
   * Removes {@code adn-tools.jar} from a class path. That jar must never be on the class path of a
   * node.
   */
  private static String withoutTools(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator, -1))
        .filter(entry -> !entry.endsWith(TOOLS))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static List<String> nodeOptions(String given, int javaFeature) {
    if (!given.isBlank()) {
      return Arrays.asList(given.trim().split("\\s+"));
    }
    List<String> standard = new ArrayList<>(List.of("-XX:+UseSerialGC", "-Xmx160m"));
    if (javaFeature >= FEATURE_WITH_WARNINGS) {
      standard.add("--enable-native-access=ALL-UNNAMED");
      standard.add("--sun-misc-unsafe-memory-access=allow");
    }
    return standard;
  }

  /**
   * Returns the path of the JVM's class-data archive, which lies next to the node's jar. Returns
   * empty if the class path does not begin with a jar, because the JVM cannot archive class
   * directories.
   */
  private static Optional<Path> archive(String classPath, String version) {
    Path first = Path.of(classPath.split(File.pathSeparator, -1)[0]).toAbsolutePath();
    if (!first.toString().endsWith(".jar")) {
      return Optional.empty();
    }
    return Optional.ofNullable(first.getParent())
        .filter(Files::isWritable)
        .map(folder -> folder.resolve("cds-node-" + version + ".jsa"))
        .filter(archive -> isUsable(archive.toFile(), first.toFile()));
  }

  /**
   * Returns whether the JVM can use this path for its class-data archive. An archive that is older
   * than the jar is deleted first, because the JVM would neither use nor replace it.
   */
  private static boolean isUsable(File archive, File jar) {
    return !archive.exists() || archive.lastModified() >= jar.lastModified() || archive.delete();
  }

  /**
   * Returns the command line that starts a node.
   *
   * @param archivist whether this node writes the JVM's class-data archive when it exits, unless a
   *     valid archive exists. The archive speeds up later node starts.
   */
  public List<String> node(Path home, boolean archivist) {
    return adn(List.of("start", "--home", home.toString()), archivist);
  }

  /** Returns the command line of any adn command, like {@link #node}. */
  public List<String> adn(List<String> arguments, boolean archivist) {
    List<String> command = new ArrayList<>();
    command.add(java.toString());
    command.addAll(options);
    archive.ifPresent(
        file -> {
          if (archivist) {
            command.add("-XX:+AutoCreateSharedArchive");
          }
          if (archivist || Files.exists(file)) {
            command.addAll(
                List.of(
                    "-XX:SharedArchiveFile=" + file,
                    "-Xshare:auto",
                    "-Xlog:cds=off",
                    "-Xlog:cds+dynamic=off",
                    "-Xlog:class+path=off"));
          }
        });
    command.addAll(List.of("-Dadn.launcher=" + launcher, "-cp", classPath, MAIN));
    command.addAll(arguments);
    return List.copyOf(command);
  }

  /**
   * Returns the command line of a node that starts through another main class. The jar or directory
   * that contains that class is appended to the class path.
   *
   * @param more additional JVM options
   */
  public List<String> node(Path home, Class<?> main, List<String> more) {
    List<String> command = new ArrayList<>(node(home, false));
    command.set(command.indexOf(MAIN), main.getName());
    int place = command.indexOf("-cp") + 1;
    command.set(place, classPath + File.pathSeparator + code(main));
    command.addAll(place - 1, more);
    return List.copyOf(command);
  }

  /** Starts a process with exactly this environment and appends its output to a log file. */
  public static Process start(List<String> command, Map<String, String> environment, Path log) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(Redirect.from(new File("/dev/null")))
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(log.toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path code(Class<?> main) {
    try {
      return Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate the code of " + main, e);
    }
  }
}
