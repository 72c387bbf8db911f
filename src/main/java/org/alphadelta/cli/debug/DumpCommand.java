package org.alphadelta.cli.debug;

import static com.google.common.base.Strings.lenientFormat;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.core.log.RecentLog;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.forensics.DumpedJournal;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.Room;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * {@code adn debug dump}: writes one archive for a bug report. Each part has a time limit, and one
 * that fails is left out, because the node or its disk may hang. The only files that are copied
 * from the home are logs and the masked settings, so no secret can come along.
 */
@Command(
    name = "dump",
    description =
        "Write a ZIP archive for a bug report, from a running, stuck or stopped node. It has the version, status, "
            + "settings, recent log, thread stacks, consensus logs and the signed journal. It has no private key, passphrase, "
            + "password or token, but it shows paths, and the addresses of this machine, its peers and its signer.",
    footer = "  adn debug dump --home node1 --out dump.zip")
final class DumpCommand extends AdnCommand {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(12);
  private static final Duration JOURNAL_TIMEOUT = Duration.ofMinutes(2);
  private static final long ROOMY_BYTES = 1L << 30;
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withZone(ZoneOffset.UTC);

  @ParentCommand
  private DebugCommand parent = new DebugCommand((context, name) -> Optional.empty());

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "Home directory of the node. Without it, set ADN_ADMIN_PORT, and ADN_TOKEN_FILE or ADN_TOKEN.")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--out",
      paramLabel = StandardOutput.FILE_OR_DASH,
      description = "The archive to create, or - for standard output (default: adn-HOME-TIME.zip).")
  private Optional<Path> out = Optional.empty();

  private final List<Missing> missing = new ArrayList<>();

  record Missing(String part, String reason) {}

  private interface Contents {
    void collectIn(Path folder) throws InterruptedException;
  }

  private interface Part {
    void writeTo(Path place) throws Exception;
  }

  @Override
  protected int run() throws IOException, InterruptedException {
    if (out.filter(StandardOutput::isDash).isPresent()) {
      StandardOutput.requireRedirected(shell());
    }
    if (directory.isPresent() && !AdminAccess.hasOnlyTokenAccess(directory.get(), shell())) {
      HomeLayout home = HomeFiles.requireHome(directory.get());
      AdminAccess.authorizeCaller(home, shell(), Scope.OPERATE);
      return writeDump(
          String.valueOf(home.root().getFileName()), folder -> collectFromHome(home, folder));
    }
    NodeHttpClient admin =
        (directory.isPresent()
                ? Optional.of(AdminAccess.adminClient(directory.get(), shell()))
                : AdminAccess.findClientInEnvironment(shell()))
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "Give a --home that this user can read, or set ADN_ADMIN_PORT and ADN_TOKEN_FILE."));
    progress().showActivity("Asking the node");
    // This comes first, because the node refuses it unless the token may operate.
    AccessApi.ProcessJson process = admin.get("/v1/admin/process", AccessApi.ProcessJson.class);
    return writeDump("node", folder -> collectFromAdminPort(admin, process, folder));
  }

  private int writeDump(String node, Contents contents) throws IOException, InterruptedException {
    Instant now = InstantSource.system().instant();
    Path file = out.orElse(Path.of("adn-" + node + "-" + STAMP.format(now) + ".zip"));
    String title =
        "A dump of " + directory.map(Path::toString).orElse("a node") + ", taken at " + now + ".";
    if (StandardOutput.isDash(file)) {
      try (ScratchFolder scratch = createScratch()) {
        collectPartsAndWriteReadme(scratch.path(), title, contents);
        StandardOutput.writeBytes(shell(), bytes -> zip(scratch.path(), bytes));
      }
      progress().erase();
      addRowsForFailedParts(new Table()).lines().forEach(this::printNote);
      return ExitCode.DONE;
    }
    Files.createFile(file, SyncedFiles.mode("rw-------"));
    try (ScratchFolder scratch = ScratchFolder.createOnDiskOf(file);
        OutputStream bytes = Room.openChecked(file)) {
      collectPartsAndWriteReadme(scratch.path(), title, contents);
      zip(scratch.path(), bytes);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(file);
      throw e;
    }
    record Report(String archive, List<Missing> missing) {}
    print(
        addRowsForFailedParts(new Table().row("archive", file)),
        new Report(file.toString(), missing));
    return ExitCode.DONE;
  }

  /**
   * Prefers the home's disk, unless it is nearly full or hangs, because Kubernetes evicts a pod
   * that fills its small /tmp.
   */
  private ScratchFolder createScratch() throws IOException, InterruptedException {
    if (directory.isPresent()) {
      Path run = AtomicFile.parentOf(new HomeLayout(directory.get()).adminFile());
      try {
        if (run.toFile().getUsableSpace() > ROOMY_BYTES) {
          return callWithin(ANSWER_TIMEOUT, () -> ScratchFolder.createPreferablyIn(run));
        }
      } catch (ExecutionException | TimeoutException unusable) {
        printNote(
            "note: the home cannot be written, so the parts are collected in the temporary directory.");
      }
    }
    return new ScratchFolder(Files.createTempDirectory("adn"));
  }

  private static <T> T callWithin(Duration timeout, Callable<T> work)
      throws ExecutionException, TimeoutException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("dump").start(task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      task.cancel(true);
    }
  }

  private void collectPartsAndWriteReadme(Path folder, String title, Contents contents)
      throws IOException, InterruptedException {
    contents.collectIn(folder);
    Files.writeString(
        folder.resolve("README.txt"),
        lenientFormat(
            "%s\nRead its journal with 'adn journal show --file'.\n\n%s\n",
            title, String.join("\n", addRowsForFailedParts(new Table()).lines())));
    showStep("Writing the archive");
  }

  private Table addRowsForFailedParts(Table table) {
    missing.forEach(one -> table.row("missing", one.part() + ": " + one.reason()));
    return table;
  }

  /** A dump from a container has no terminal, but somebody waits for it. */
  private void showStep(String step) {
    if (progress().hasCapableTerminal()) {
      progress().showActivity(step);
    } else {
      printNote(step);
    }
  }

  private void collectFromAdminPort(
      NodeHttpClient admin, AccessApi.ProcessJson process, Path folder)
      throws InterruptedException {
    tryCollectPart(folder.resolve("threads.txt"), to -> Files.writeString(to, process.threads()));
    tryCollectPart(folder.resolve("version.txt"), to -> Files.writeString(to, process.version()));
    tryCollectPart(folder.resolve("settings.txt"), to -> Files.writeString(to, process.settings()));
    tryCollectPart(folder.resolve("log.txt"), to -> writeLog(process.log(), to));
    tryCollectPart(
        folder.resolve("status.json"),
        to -> Files.writeString(to, admin.get("/v1/admin/status").toPrettyString()));
    collectJournalAndNames(new DumpedJournal.Writer(admin), folder.resolve(DumpedJournal.FOLDER));
    missing.add(
        new Missing(
            "the consensus logs, the journal's signature and the checks of the home",
            "only the node's user can collect them, with --home"));
  }

  private void collectJournalAndNames(DumpedJournal.Writer journal, Path exports)
      throws InterruptedException {
    tryCollectPart("journal events", exports, JOURNAL_TIMEOUT, journal::exportEvents);
    tryCollectPart("the validators' names", exports, ANSWER_TIMEOUT, journal::writeValidatorNames);
  }

  private void collectFromHome(HomeLayout home, Path folder) throws InterruptedException {
    String at = "--home=" + home;
    tryCollectPart(folder.resolve("threads.txt"), to -> dumpThreads(home, to));
    tryCollectPart(folder.resolve("version.txt"), commandOutputPart("version", "--verbose"));
    tryCollectPart(folder.resolve("settings.txt"), to -> copySettings(home, to));
    tryCollectPart(
        folder.resolve("settings-configured.txt"), commandOutputPart("config", "--origin", at));
    if (tryCollectPart(folder.resolve("status.txt"), commandOutputPart("status", at))) {
      tryCollectPart(
          folder.resolve("status.json"), commandOutputPart("status", "--output=json", at));
    }
    if (home.validatorId().isPresent()) {
      tryCollectPart(folder.resolve("signer.txt"), commandOutputPart("signer", "status", at));
    }
    tryCollectPart(folder.resolve("log.txt"), to -> writeLog(RecentLog.read(home.recentLog()), to));
    tryCollectPart(folder.resolve("consensus"), to -> copyConsensusLogs(home, to));
    DumpedJournal.Writer journal = new DumpedJournal.Writer(home);
    Path exports = folder.resolve(DumpedJournal.FOLDER);
    if (!ConfigLoader.readOneOrDefault(home, shell().environment(), ClusterKeys.ADDRESSES)
        .isEmpty()) {
      tryCollectPart(folder.resolve("cluster.txt"), commandOutputPart("cluster", "status", at));
    }
    collectJournalAndNames(journal, exports);
    tryCollectPart(
        "the journal's signature",
        exports,
        JOURNAL_TIMEOUT,
        to -> journal.sign(to, home, context()));

    tryCollectPart(folder.resolve("verify.txt"), commandOutputPart("journal", "verify", at));
  }

  private boolean tryCollectPart(Path place, Part part) throws InterruptedException {
    return tryCollectPart(String.valueOf(place.getFileName()), place, ANSWER_TIMEOUT, part);
  }

  /** Returns false if the part has failed. */
  private boolean tryCollectPart(String name, Path place, Duration timeout, Part part)
      throws InterruptedException {
    showStep("Collecting " + name);
    try {
      return callWithin(
          timeout,
          () -> {
            part.writeTo(place);
            return true;
          });
    } catch (ExecutionException e) {
      missing.add(
          new Missing(
              name,
              String.join(
                  " ", OperatorErrors.of(Objects.requireNonNullElse(e.getCause(), e)).lines())));
    } catch (TimeoutException e) {
      missing.add(new Missing(name, "no result within " + timeout.toSeconds() + " s"));
    }
    return false;
  }

  /** Saves all that a command prints. Its errors are as useful as its results. */
  private Part commandOutputPart(String... arguments) {
    return to -> {
      StringWriter text = new StringWriter();
      PrintWriter both = new PrintWriter(text);
      CliContext own = context();
      Shell shell =
          new Shell(both, both, shell().environment(), Optional.empty(), shell().random());
      var captured = new CliContext(shell, own.build(), own.journal(), own.preflight());
      parent.commands.apply(captured, arguments[0]).orElseThrow().execute(arguments);
      Files.writeString(to, text.toString());
    };
  }

  /** Asks the node's JVM through jcmd, which needs no port and no actor of the node. */
  private static void dumpThreads(HomeLayout home, Path to)
      throws IOException, InterruptedException {
    long pid =
        HomeLock.findHolder(home)
            .orElseThrow(() -> OperatorError.no("the node is not running"))
            .pid()
            .orElse(0);
    // jcmd sends a signal, and an id from another container may name any process here.
    if (!hasOpen(pid, home.lockFile())) {
      throw OperatorError.no(
          "process "
              + pid
              + " is out of reach. Run this as the node's user, and in its container.");
    }
    Files.write(
        to.resolveSibling("process.txt"), Files.readAllBytes(Path.of("/proc/" + pid, "status")));
    Path jcmd = Path.of(ProcessHandle.current().info().command().orElse("")).resolveSibling("jcmd");
    if (!Files.isExecutable(jcmd)) {
      throw OperatorError.no(
          "this Java has no jcmd. 'kill -QUIT " + pid + "' makes the node print its stacks.");
    }
    ProcessBuilder command =
        new ProcessBuilder(jcmd.toString(), Long.toString(pid), "Thread.print");
    command.environment().clear(); // a JVM prints the options that it finds there
    Process process = command.redirectErrorStream(true).redirectOutput(to.toFile()).start();
    try {
      if (process.waitFor() != 0) {
        throw OperatorError.no("process " + pid + " does not answer jcmd");
      }
    } finally {
      process.destroy();
    }
  }

  private static boolean hasOpen(long pid, Path file) throws IOException {
    Path real = file.toRealPath();
    for (File descriptor :
        Objects.requireNonNullElse(new File("/proc/" + pid, "fd").listFiles(), new File[0])) {
      if (descriptor.getCanonicalFile().toPath().equals(real)) {
        return true;
      }
    }
    return false;
  }

  private static void copySettings(HomeLayout home, Path to) throws IOException {
    if (!isPlainFile(home.startSettings())) {
      throw OperatorError.no("no start has recorded its settings. See settings-configured.txt.");
    }
    Files.copy(home.startSettings(), to);
  }

  private static void writeLog(String log, Path to) throws IOException {
    if (log.isEmpty()) {
      throw OperatorError.no("the home has no copy of the log. Attach the node's standard error.");
    }
    Files.writeString(to, log);
  }

  private static void copyConsensusLogs(HomeLayout home, Path to) throws IOException {
    Files.createDirectory(to);
    for (GenesisSummary known : GenesisFiles.read(new ReadOnlyDisk(), home).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        Path log = home.consensusLog(known.pair(), kind);
        if (isPlainFile(log)) {
          Files.copy(log, to.resolve(known.pair().directory() + "-" + kind.label() + ".log"));
        }
      }
    }
  }

  private static boolean isPlainFile(Path path) {
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static void zip(Path folder, OutputStream bytes) throws IOException {
    try (Stream<Path> all = Files.walk(folder);
        ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(bytes))) {
      zip.setLevel(Deflater.BEST_SPEED); // A journal is half hashes, which no effort shrinks.
      for (Path part : all.filter(Files::isRegularFile).sorted().toList()) {
        zip.putNextEntry(new ZipEntry(folder.relativize(part).toString()));
        Files.copy(part, zip);
      }
    }
  }
}
