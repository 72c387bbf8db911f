import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The launcher of the image, which has no shell. Like the script {@code adn}, it chooses the build
 * that the home needs and the options of the JVM. Then it replaces its own process with that JVM,
 * so that signals and the exit code need no forwarding.
 */
final class Entry {
  private static final Path INSTALLATION = Path.of("/usr/lib/adn");
  private static final Pattern NETWORK = Pattern.compile("(?m)(?:^|[.{,])network[=:]([a-z]+)");
  private static final int MAX_CONFIG_BYTES = 1 << 20;

  private static final Pattern INTACT_POINTER = Pattern.compile("(mainnet|testnet|devnet) ");

  /** A smaller class-data archive comes from a start that failed early. */
  private static final long WHOLE_ARCHIVE_BYTES = 24_000 * 1024;

  private final List<String> arguments;
  private final Path home;

  private Entry(List<String> arguments) {
    this.arguments = arguments;
    this.home = Path.of(option("--home", variable("ADN_HOME")));
  }

  /** The kernel passes the path of {@code /usr/bin/adn} first, then the user's arguments. */
  public static void main(String[] args) throws Throwable {
    exec(new Entry(List.of(args).subList(1, args.length)).command());
  }

  private List<String> command() throws IOException {
    Path build = build();
    boolean node = !arguments.isEmpty() && arguments.getFirst().equals("start");
    String chosen = variable("ADN_JAVA_OPTS").strip();
    List<String> command = new ArrayList<>();
    command.add(INSTALLATION + "/runtime/bin/java");
    boolean signer = Collections.indexOfSubList(arguments, List.of("signer", "serve")) == 0;
    String bulk = "(?s)(backup|journal|genesis (create|import)|account export|debug dump) .*";
    String kind = String.join(" ", arguments).matches(bulk) ? "command|bulk" : "command";
    command.addAll(options("all|" + (node || signer ? "node" : kind)));
    if (node
        && !arguments.contains("--check")
        && !chosen.matches("(?s).*(-Xshare:|SharedArchiveFile=|-XX:AOT).*")) {
      command.addAll(classData(build));
    }
    command.add("-Dadn.launcher=" + INSTALLATION + "/adn");
    command.add("-Dadn.build.chosen=" + variable("ADN_BUILD").isEmpty());
    command.add("-Djava.library.path=" + INSTALLATION + "/native");
    if (!chosen.isEmpty()) {
      add(command, chosen);
    }
    command.add("-Dlogback.configurationFile=" + INSTALLATION + "/conf/logback.xml");
    command.addAll(List.of("-cp", build + "/adn.jar", "org.alphadelta.app.Main"));
    command.addAll(arguments);
    return command;
  }

  private Path build() {
    String name = variable("ADN_BUILD");
    if (name.isEmpty()) {
      boolean upgrades = Files.isDirectory(INSTALLATION.resolve("network-upgrades"));
      name = upgrades && !needsMainnet() ? "network-upgrades" : "mainnet";
    }
    Path build = INSTALLATION.resolve(name);
    if (!Files.exists(build.resolve("adn.jar"))) {
      System.err.println("adn: this image has no build '" + name + "'. Unset ADN_BUILD.");
      System.exit(11);
    }
    return build;
  }

  private boolean needsMainnet() {
    if (arguments.indexOf("upgrade") == 0) {
      return false;
    }
    if (arguments.contains("--archive")) {
      String[] pairs = home.resolve("chains").toFile().list();
      if (pairs != null && Stream.of(pairs).anyMatch(name -> name.matches("(dev|test)net-g.*"))) {
        return false;
      }
    } else if (arguments.contains("--after-handover") || arguments.contains("--as-mainnet")) {
      return true;
    }
    String current = textOf(home.resolve("chains/current"));
    if (INTACT_POINTER.matcher(current).lookingAt()) {
      return current.startsWith("mainnet ");
    }
    String network = variable("ADN_NETWORK");
    if (arguments.indexOf("init") == 0) {
      network = option("--network", network);
    }
    return (network.isEmpty() ? readNetwork() : network).equals("mainnet");
  }

  /** Returns the last value of adn.network, also from a block. Of UTF-16, ASCII is enough. */
  private String readNetwork() {
    try (InputStream in = Files.newInputStream(home.resolve("config/adn.conf"))) {
      String text =
          new String(in.readNBytes(MAX_CONFIG_BYTES), StandardCharsets.US_ASCII)
              .replaceAll("[^\n\r!#-~]", "")
              .replaceAll("(#|//).*", "");
      return NETWORK.matcher(text).results().map(one -> one.group(1)).reduce("", (a, last) -> last);
    } catch (IOException unreadable) {
      return "";
    }
  }

  /**
   * Returns the options with which the JVM uses the home's class-data archive, or writes it when
   * the node stops. The archive is named after the code, and those of other images are deleted.
   */
  private List<String> classData(Path build) throws IOException {
    if (!Files.exists(home.resolve("config/adn.conf"))) {
      return List.of(); // a home that is about to be created must stay empty
    }
    Path folder = home.resolve("run/class-data");
    Path archive = folder.resolve(textOf(build.resolve("id")).strip() + ".jsa");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Files.createDirectories(folder))) {
      for (Path file : files) {
        if (!file.equals(archive) || Files.size(file) < WHOLE_ARCHIVE_BYTES) {
          Files.delete(file);
        }
      }
    } catch (IOException unwritable) {
      return List.of();
    }
    List<String> options = options("own-archive");
    options.add("-XX:SharedArchiveFile=" + archive);
    return options;
  }

  /** Returns the options of {@code conf/jvm.options} for kinds of process such as "all|node". */
  private static List<String> options(String kinds) throws IOException {
    String table = Files.readString(INSTALLATION.resolve("conf/jvm.options"));
    String when = "always|image";
    if (!variable("ADN_JAVA_OPTS").matches("(?s).*-XX:\\+Use\\w+GC\\b.*")) {
      when += "|default-gc";
    }
    if (isHeapElastic(table)) {
      when += "|elastic";
    }
    if (textOf(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[madvise]")) {
      when += "|madvise";
    }
    Matcher line =
        Pattern.compile("(?m)^([a-z,-]*,)?(" + kinds + ")(,\\S*)? +(" + when + ") +(?<options>.*)")
            .matcher(table);
    List<String> options = new ArrayList<>();
    while (line.find()) {
      add(options, line.group("options"));
    }
    return options;
  }

  private static boolean isHeapElastic(String table) {
    Matcher rule = Pattern.compile("(?m)^not-elastic +(.*)").matcher(table);
    while (rule.find()) {
      for (String word : variable("ADN_JAVA_OPTS").split("\\s+")) {
        if (word.matches(rule.group(1))) {
          return false;
        }
      }
    }
    return true;
  }

  private String option(String name, String otherwise) {
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i).startsWith(name + "=")) {
        return arguments.get(i).substring(name.length() + 1);
      }
      if (arguments.get(i).equals(name) && i + 1 < arguments.size()) {
        return arguments.get(i + 1);
      }
    }
    return otherwise;
  }

  private static String variable(String name) {
    return System.getenv().getOrDefault(name, "");
  }

  /** Returns "" for a file that cannot be read. The node reports such a file itself. */
  private static String textOf(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      return "";
    }
  }

  private static void add(List<String> command, String words) {
    command.addAll(List.of(words.split("\\s+")));
  }

  private static void exec(List<String> command) throws Throwable {
    Arena arena = Arena.global();
    MemorySegment argv = arena.allocate(ADDRESS, command.size() + 1); // ends with a null pointer
    for (int i = 0; i < command.size(); i++) {
      argv.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
    }
    Linker linker = Linker.nativeLinker();
    int result =
        (int)
            linker
                .downcallHandle(
                    linker.defaultLookup().findOrThrow("execv"),
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS))
                .invokeExact(argv.getAtIndex(ADDRESS, 0), argv);
    throw new IOException("execv of " + command.getFirst() + " returned " + result);
  }
}
