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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.storage.leveldb.NativeLibrary;

/**
 * Builds command lines that start a node without the {@code adn} launcher script. The node uses the
 * same Java installation, JVM options and class path as this process, except for the tools jar.
 *
 * @param archive the trained AOT cache if it is current, or else the path of a class-data archive.
 *     Both shorten the start of a node.
 */
public record Launch(
    String launcher, Path java, List<String> options, String classPath, Optional<Path> archive) {
  private static final String MAIN = "org.alphadelta.app.Main";

  /** The names of the tools' jars in a package, and in a Maven repository. */
  private static final Pattern TOOLS = Pattern.compile("adn-(tools|training|chaos-[^/]+)\\.jar$");

  private static final String LOGGING = "logback.configurationFile";
  private static final String OWN_ARCHIVE = "cds-node-";
  private static final String CACHE_SUFFIX = ".aot";

  /** Options that choose an archive or a cache. The JVM does not start with two such choices. */
  private static final Pattern OWN_CHOICE =
      Pattern.compile("-Xshare:|SharedArchiveFile=|AOTCache|AOTMode=(off|record)");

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
  public static Launch of(Properties properties) {
    String classPath = withoutTools(properties.getProperty("java.class.path", ""));
    List<String> options = new ArrayList<>();
    options.add(QUICK);
    options.addAll(nodeOptions(properties.getProperty("adn.java.opts", "")));
    if (NativeLibrary.findInstalledDirectory().isPresent()) {
      options.add("-Djava.library.path=" + System.getProperty("java.library.path"));
    }
    String logging = properties.getProperty(LOGGING, "");
    if (!logging.isEmpty()) {
      options.add("-D" + LOGGING + "=" + logging);
    }
    return new Launch(
        properties.getProperty("adn.launcher", "adn"),
        Path.of(properties.getProperty("java.home", ""), "bin", "java"),
        options,
        classPath,
        aotCache(properties)
            .filter(cache -> isCurrent(cache, classPath))
            .or(() -> installedArchive(classPath))
            .or(
                () ->
                    prepareArchivePath(
                        classPath, properties.getProperty("java.version", "unknown"))));
  }

  /**
   * Returns the path at which the launcher script expects the trained AOT cache. Returns empty if
   * this JVM cannot use a cache, or if the script did not start it.
   */
  public static Optional<Path> aotCache(Properties properties) {
    return Optional.ofNullable(properties.getProperty("adn.aot.cache")).map(Path::of);
  }

  /** Returns whether an AOT cache exists and is not older than the node's jar. */
  public boolean isCurrent(Path cache) {
    return isCurrent(cache, classPath);
  }

  private static boolean isCurrent(Path cache, String classPath) {
    return Files.exists(cache)
        && cache.toFile().lastModified() >= firstEntry(classPath).toFile().lastModified();
  }

  /**
   * Returns the class-data archive that {@code deploy/adn-class-data} has written for a package.
   */
  private static Optional<Path> installedArchive(String classPath) {
    Path id = firstEntry(classPath).resolveSibling("id");
    try {
      return Optional.of(id.resolveSibling("cds-" + Files.readString(id).strip() + ".jsa"))
          .filter(Files::exists);
    } catch (IOException notAPackage) {
      return Optional.empty();
    }
  }

  private static Path firstEntry(String classPath) {
    return Path.of(classPath.split(File.pathSeparator, -1)[0]).toAbsolutePath();
  }

  /**
   * Returns launch settings that use the built jar, even if this process runs from class
   * directories, as tests do. Nodes start faster from the jar, because the JVM's class-data sharing
   * works only with jars.
   */
  public static Launch ofBuiltJar() {
    Properties properties = (Properties) System.getProperties().clone();
    String built = properties.getProperty("adn.jar", "");
    if (!built.isEmpty() && Files.exists(Path.of(built))) {
      properties.setProperty("java.class.path", built);
    }
    return of(properties);
  }

  /**
   * Returns a copy with these classes first on the class path, where they replace classes of the
   * same name.
   */
  public Launch withClassPathPrefix(Path classes) {
    return new Launch(
        launcher, java, options, classes + File.pathSeparator + classPath, Optional.empty());
  }

  /**
   * Returns a copy with more entries at the end of the class path. Appending entries keeps the
   * JVM's class-data archive valid.
   */
  public Launch withClassPathSuffix(String more) {
    return new Launch(launcher, java, options, classPath + File.pathSeparator + more, archive);
  }

  /** Returns a copy with more JVM options, which override the earlier ones. */
  public Launch withOptions(List<String> more) {
    List<String> all = new ArrayList<>(options);
    all.addAll(more);
    return new Launch(launcher, java, all, classPath, archive);
  }

  /**
   * Removes the tools jar from a class path. That jar must never be on the class path of a node.
   */
  private static String withoutTools(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator, -1))
        .filter(TOOLS.asPredicate().negate())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static List<String> nodeOptions(String given) {
    if (!given.isBlank()) {
      return Arrays.asList(given.trim().split("\\s+"));
    }
    return JvmOptionsFile.options("all", "test-node");
  }

  /**
   * Returns the path of the JVM's class-data archive, which lies next to the node's jar. Returns
   * empty if the class path does not begin with a jar, because the JVM cannot archive class
   * directories.
   */
  private static Optional<Path> prepareArchivePath(String classPath, String version) {
    Path first = firstEntry(classPath);
    if (!first.toString().endsWith(".jar")) {
      return Optional.empty();
    }
    return Optional.ofNullable(first.getParent())
        .filter(Files::isWritable)
        .map(folder -> folder.resolve(OWN_ARCHIVE + version + ".jsa"))
        .filter(archive -> tryClearStaleArchive(archive.toFile(), first.toFile()));
  }

  /**
   * Returns whether the JVM can use this path for its class-data archive. An archive that is older
   * than the jar is deleted first, because the JVM would neither use nor replace it.
   */
  private static boolean tryClearStaleArchive(File archive, File jar) {
    return !archive.exists() || archive.lastModified() >= jar.lastModified() || archive.delete();
  }

  /**
   * Returns the command line that starts a node.
   *
   * @param archiveWriter whether this node writes the JVM's class-data archive when it exits,
   *     unless a valid archive exists. The archive speeds up later node starts.
   */
  public List<String> node(Path home, boolean archiveWriter) {
    return adn(List.of("start", "--home", home.toString()), archiveWriter);
  }

  /** Returns the command line of any adn command, like {@link #node}. */
  public List<String> adn(List<String> arguments, boolean archiveWriter) {
    List<String> command = new ArrayList<>();
    command.add(java.toString());
    if (options.stream().noneMatch(OWN_CHOICE.asPredicate())) {
      archive.ifPresent(file -> command.addAll(classSharingOptions(file, archiveWriter)));
    }
    command.addAll(options);
    command.addAll(List.of("-Dadn.launcher=" + launcher, "-cp", classPath, MAIN));
    command.addAll(arguments);
    return List.copyOf(command);
  }

  /**
   * Returns the command line of a node that starts through another main class. The jar or directory
   * that contains that class is appended to the class path, unless it is the node's own.
   *
   * @param more additional JVM options
   */
  public List<String> nodeCommand(Path home, Class<?> main, List<String> more) {
    Launch launch =
        main.getName().equals(MAIN) ? this : withClassPathSuffix(codeLocation(main).toString());
    List<String> command = new ArrayList<>(launch.withOptions(more).node(home, false));
    command.set(command.indexOf(MAIN), main.getName());
    return List.copyOf(command);
  }

  /** Returns the command line for another installation, which brings its own JVM options. */
  List<String> launcherCommand(Path otherLauncher, List<String> arguments) {
    String given = System.getenv().getOrDefault("ADN_JAVA_OPTS", "");
    return Terminal.words(
        "env %s %s %s %s",
        "JAVA_HOME=" + System.getProperty("java.home"),
        "ADN_JAVA_OPTS=" + QUICK + " " + given,
        otherLauncher,
        arguments);
  }

  /** Returns the options with which the launcher script uses an AOT cache or an archive. */
  private static List<String> classSharingOptions(Path file, boolean archiveWriter) {
    List<String> sharing = new ArrayList<>();
    if (file.toString().endsWith(CACHE_SUFFIX)) {
      sharing.add("-XX:AOTCache=" + file);
      sharing.addAll(JvmOptionsFile.options("aot-cache"));
    } else if (archiveWriter || Files.exists(file)) {
      boolean writes = archiveWriter && String.valueOf(file.getFileName()).startsWith(OWN_ARCHIVE);
      sharing.add("-XX:SharedArchiveFile=" + file);
      sharing.addAll(JvmOptionsFile.options(writes ? "own-archive" : "archive"));
    }
    return sharing;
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

  private static Path codeLocation(Class<?> main) {
    try {
      return Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate the code of " + main, e);
    }
  }
}
