package org.alphadelta.cli.debug;

import static com.google.common.base.Strings.lenientFormat;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.alphadelta.api.json.AccessApi.Scope;
import org.alphadelta.cli.AdminAccess;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.ScratchFolder;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.journal.DumpedJournal;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.SyncedFiles;
import org.alphadelta.log.RecentLog;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * {@code adn debug dump}: writes one archive for a bug report. Each part has a time limit, and one
 * that fails is left out, because the node, its disk or its database may hang. The only files that
 * are copied from the home are logs, so no secret can come along.
 */
@Command(
    name = "dump",
    description =
        "Write a ZIP archive for a bug report, from a running, stuck or stopped node. It has the version, status, "
            + "settings, recent log, thread stacks, consensus logs and the signed journal. It has no private key, passphrase, "
            + "password or token, but it shows paths, and the addresses of this machine, its peers, its signer and its database.",
    footer = "  adn debug dump --home node1 --out dump.zip")
final class DumpCommand extends AdnCommand {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(12);
  private static final Duration JOURNAL_TIMEOUT = Duration.ofMinutes(2);
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withZone(ZoneOffset.UTC);

  @ParentCommand
  private DebugCommand parent = new DebugCommand((context, name) -> Optional.empty());

  @Mixin private final HomeOption homeOption = new HomeOption();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The archive to create (default: adn-HOME-TIME.zip).")
  private Optional<Path> out = Optional.empty();

  private final List<Missing> missing = new ArrayList<>();

  record Missing(String part, String reason) {}

  private interface Part {
    void writeTo(Path place) throws Exception;
  }

  @Override
  protected int run() throws IOException, InterruptedException {
    HomeLayout home = homeOption.existing();
    AdminAccess.caller(home, shell(), Scope.OPERATE);
    Instant now = InstantSource.system().instant();
    Path file =
        out.orElse(Path.of("adn-" + home.root().getFileName() + "-" + STAMP.format(now) + ".zip"));
    Files.createFile(file, SyncedFiles.mode("rw-------"));
    Table table = new Table().row("archive", file);
    try (ScratchFolder scratch = ScratchFolder.onTheDiskOf(file)) {
      collect(home, scratch.path());
      missing.forEach(one -> table.row("missing", one.part() + ": " + one.reason()));
      Files.writeString(
          scratch.path().resolve("README.txt"),
          lenientFormat(
              "A dump of %s, taken at %s.\nRead its journal with 'adn journal show --file'.\n\n%s\n",
              home, now, String.join("\n", table.lines())));
      zip(scratch.path(), file);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(file);
      throw e;
    }
    record Report(String archive, List<Missing> missing) {}
    print(table, new Report(file.toString(), missing));
    return ExitCode.DONE;
  }

  private void collect(HomeLayout home, Path folder) throws InterruptedException {
    boolean isMachine = SharedRecords.isMachine(home);
    String at = "--home=" + home;
    add(folder.resolve("threads.txt"), to -> threads(home, to));
    add(folder.resolve("version.txt"), output("version", "--verbose"));
    add(folder.resolve("settings.txt"), output("config", "show", "--origin", at));
    if (add(folder.resolve("status.txt"), output("status", at))) {
      add(folder.resolve("status.json"), output("status", "--output=json", at));
    }
    if (home.validatorId().isPresent()) {
      add(folder.resolve("signer.txt"), output("signer", "status", at));
    }
    add(folder.resolve("log.txt"), to -> log(home, to));
    add(folder.resolve("consensus"), to -> consensusLogs(home, to));
    DumpedJournal.Writer journal = new DumpedJournal.Writer(home, context());
    Path exports = folder.resolve(DumpedJournal.FOLDER);
    if (isMachine) {
      add(folder.resolve("cluster.txt"), output("cluster", "status", at));
      add("the database's journal", exports, JOURNAL_TIMEOUT, journal::exportShared);
    }
    add("the journal", exports, JOURNAL_TIMEOUT, journal::exportLocal);
    add("the journal's signature", exports, JOURNAL_TIMEOUT, journal::sign);
    add("the validators' names", exports, ANSWER_TIMEOUT, journal::writeNames);
    add(folder.resolve("archive.jsonl"), journal::exportArchive);
    add(folder.resolve("verify.txt"), output("journal", "verify", at));
  }

  private boolean add(Path place, Part part) throws InterruptedException {
    return add(String.valueOf(place.getFileName()), place, ANSWER_TIMEOUT, part);
  }

  /** Returns false if the part has failed. */
  private boolean add(String name, Path place, Duration timeout, Part part)
      throws InterruptedException {
    progress().busy("Collecting " + name);
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              part.writeTo(place);
              return true;
            });
    Thread.ofPlatform().daemon().name("dump").start(task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      missing.add(
          new Missing(
              name,
              String.join(
                  " ", Failures.told(Objects.requireNonNullElse(e.getCause(), e)).lines())));
    } catch (TimeoutException e) {
      task.cancel(true);
      missing.add(new Missing(name, "no result within " + timeout.toSeconds() + " s"));
    }
    return false;
  }

  /** Saves all that a command prints. Its errors are as useful as its results. */
  private Part output(String... arguments) {
    return to -> {
      StringWriter text = new StringWriter();
      PrintWriter both = new PrintWriter(text);
      CliContext own = context();
      Shell shell =
          new Shell(both, both, shell().environment(), Optional.empty(), shell().random());
      var captured = new CliContext(shell, own.build(), own.settings(), own.journal());
      parent.commands.apply(captured, arguments[0]).orElseThrow().execute(arguments);
      Files.writeString(to, text.toString());
    };
  }

  /** Asks the node's JVM through jcmd, which needs no port and no actor of the node. */
  private static void threads(HomeLayout home, Path to) throws IOException, InterruptedException {
    long pid =
        HomeLock.heldBy(home)
            .orElseThrow(() -> OperatorError.no("the node is not running"))
            .pid()
            .orElse(0);
    // jcmd sends a signal, and an id from another container may name any process here.
    if (!hasOpen(pid, home.lock())) {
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

  private static void log(HomeLayout home, Path to) throws IOException {
    for (Path part : RecentLog.files(home.recentLog())) {
      if (isPlainFile(part)) {
        Files.write(
            to, Files.readAllBytes(part), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      }
    }
    if (!Files.exists(to)) {
      throw OperatorError.no("the home has no copy of the log. Attach the node's standard error.");
    }
  }

  private static void consensusLogs(HomeLayout home, Path to) throws IOException {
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

  private static void zip(Path folder, Path file) throws IOException {
    try (Stream<Path> all = Files.walk(folder);
        ZipOutputStream zip =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (Path part : all.filter(Files::isRegularFile).sorted().toList()) {
        zip.putNextEntry(new ZipEntry(folder.relativize(part).toString()));
        Files.copy(part, zip);
      }
    }
  }
}
