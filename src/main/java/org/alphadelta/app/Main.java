package org.alphadelta.app;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.node.VersionCommand;
import org.alphadelta.cli.root.Commands;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.log.CapturedOutput;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.p2p.NameCache;
import org.alphadelta.node.root.JournaledActors;
import org.alphadelta.operator.access.ProcessText;
import picocli.CommandLine;

/** Entry point of the process: runs one command and exits with its code. */
public final class Main {
  private Main() {}

  public static void main(String[] decoded) {
    String[] args = ProcessText.repairArguments(decoded);
    // A check prints its errors like any other command, and not as log lines.
    boolean isNode =
        args.length > 0 && args[0].equals("start") && !List.of(args).contains("--check");
    if (isNode) {
      CapturedOutput.captureJdkLogging();
      NameCache.replaceJvmCache();
    } else if (args.length > 1 && args[0].equals("signer") && args[1].equals("serve")) {
      ProcessLog.install(LogCode.SIGNER_STOPPING);
      NameCache.replaceJvmCache();
    }
    Shell shell = Shell.ofProcess();
    if (!isNode) {
      Failures.exitOnLackOfMemory(shell);
    }
    int code =
        isNode ? runStartCommand(context(shell), NodeWiring.standard(), args) : run(shell, args);
    // In Java 25, System.exit opens every jar to look for a logger, which takes a tenth of a short
    // command's time. The last user thread can end the process by returning.
    if (code != ExitCode.DONE || hasOtherUserThreads()) {
      System.exit(code);
    }
  }

  private static boolean hasOtherUserThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()));
  }

  /** Runs one command and returns its exit code. */
  public static int run(Shell shell, String... args) {
    // Build only the named command, because building all of them takes longer than most commands
    // run.
    String name = args.length == 0 ? "" : args[0];
    if (name.equals("help")) {
      return run(
          shell,
          Stream.concat(Stream.of(args).skip(1), Stream.of("--help")).toArray(String[]::new));
    }
    if (name.equals("--version")) {
      return run(
          shell,
          Stream.concat(Stream.of("version"), Stream.of(args).skip(1)).toArray(String[]::new));
    }
    if (name.equals("version") && args.length == 1) {
      return VersionCommand.printVersionLine(shell, readBuildInfo());
    }
    CliContext context = context(shell);
    Optional<CommandLine> named =
        name.equals("start")
            ? Optional.of(node(context, NodeWiring.standard()))
            : Commands.buildTreeFor(context, args);
    return named.orElseGet(() -> fullCommandLine(context, List.of())).execute(args);
  }

  /** Returns a command of the tools jar, set up like every other command of {@code adn}. */
  public static CommandLine tool(Object command) {
    Shell shell = Shell.ofProcess();
    Failures.exitOnLackOfMemory(shell);
    return Commands.buildTool(shell, readBuildInfo(), command);
  }

  private static BuildInfo readBuildInfo() {
    return BuildInfo.ofJar(List.of(new BuildInfo.Module("upgrades", Upgrades.present())));
  }

  /** Returns the context that the commands of this build share. */
  public static CliContext context(Shell shell) {
    return new CliContext(
        shell, readBuildInfo(), Suppliers.memoize(Main::journalTypes), Upgrades.votePreflight());
  }

  private static CliContext.JournalTypes journalTypes() {
    return new CliContext.JournalTypes(
        NodeEvents.codecs(),
        Upgrades.journalChecks(),
        Stream.concat(
                JournaledActors.initialStates().stream(), Upgrades.initialActorStates().stream())
            .toList());
  }

  /**
   * Runs {@code adn start} as the only command of this process, and returns its exit code.
   *
   * @param args the command line, which begins with "start"
   */
  public static int runStartCommand(CliContext context, NodeWiring wiring, String... args) {
    return ProcessLog.executeWithOutputLogged(node(context, wiring), args);
  }

  /** Returns a command-line parser whose only command is {@code adn start}. */
  public static CommandLine node(CliContext context, NodeWiring wiring) {
    return Commands.of(context, List.of(new StartCommand(wiring)));
  }

  /**
   * Returns all commands of this build.
   *
   * @param tools additional commands from the tools jar
   */
  public static CommandLine fullCommandLine(CliContext context, List<Object> tools) {
    List<Object> commands = new ArrayList<>(Upgrades.commands());
    commands.add(new StartCommand(NodeWiring.standard()));
    commands.addAll(tools);
    return Commands.buildFullTree(context, commands);
  }
}
