package org.alphadelta.app;

import java.util.Optional;
import org.alphadelta.cli.Failures;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.CapturedOutput;
import org.alphadelta.core.log.LogAppender;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.protocol.wire.ListenAddress;
import picocli.CommandLine;

/** Logs the start and the end of a node's process, and the signal that stops a signer. */
final class ProcessLog {
  private ProcessLog() {}

  /**
   * Runs {@code adn start} as the only command of this process, and returns its exit code. All
   * output becomes log lines, including the reason why a start is refused.
   */
  static int executeWithOutputLogged(CommandLine start, String... args) {
    start.setExecutionExceptionHandler((failure, failed, parsed) -> logFailure(failure, failed));
    CapturedOutput.install();
    install(LogCode.NODE_STOPPING);
    return start.execute(args);
  }

  /** Lets only a {@link StopSignal} stop this process, and logs it with this code. */
  static void install(LogCode stopping) {
    StopSignal.installHandlers();
    Runnable hook = () -> StopSignal.received().ifPresent(signal -> logSignal(stopping, signal));
    Runtime.getRuntime().addShutdownHook(new Thread(hook, "log-signal"));
  }

  private static void logSignal(LogCode stopping, StopSignal signal) {
    stopping
        .with("signal", signal.name())
        .log("stopping, because the process received {}", signal.name());
    LogAppender.flush();
  }

  private static int logFailure(Exception failure, CommandLine start) {
    OperatorError told = Failures.explain(failure, start);
    if (told.exitCode() == ExitCode.FAILURE && !(failure instanceof OperatorError)) {
      LogCode.NODE_FAILED.with("exit_code", told.exitCode()).log("{}", told.getMessage(), failure);
    } else {
      told.lines().forEach(line -> logExit(told.exitCode(), line));
    }
    return told.exitCode();
  }

  /** {@code validator} is the validator that the node belongs to, even if it does not sign. */
  static void logStarting(
      BuildInfo build,
      NodeConfig config,
      NetworkId network,
      PublicKey nodeKey,
      Optional<Address> validator) {
    LogCode.NODE_STARTING
        .with("version", build.version())
        .with("build", build.kind())
        .with("network", network)
        .with("role", config.role().label())
        .with("validator", validator.map(Address::toString).orElse(""))
        .with("node_key", nodeKey.hex())
        .with("home", config.home().root())
        .with("pid", ProcessHandle.current().pid())
        .log(
            "adn {} ({} build) starts on {} as {}{}, with node key {} and home {}",
            build.version(),
            build.kind(),
            network,
            config.role().label(),
            validator.map(address -> " " + address).orElse(""),
            nodeKey.brief(),
            config.home().root());
  }

  static void logListening(NetworkId network, ListenAddress p2p, String rest, boolean hasConsole) {
    String console = hasConsole ? ", web console " + rest + "/" : "";
    LogCode.NODE_LISTENING
        .with("network", network)
        .with("p2p", p2p)
        .with("rest", rest)
        .log("listening on {}{}, p2p {}, rest {}", network, console, p2p, rest);
  }

  /** Logs why the node has ended, after any pending counts. */
  static void logExit(int exitCode, String reason) {
    LogAppender.reportSuppressedCounts();
    boolean isPlanned = exitCode == ExitCode.DONE || exitCode == ExitCode.OTHER_BUILD;
    (isPlanned ? LogCode.NODE_STOPPED : LogCode.NODE_FAILED)
        .with("exit_code", exitCode)
        .log(isPlanned ? "stopped: {}" : "{}", reason);
  }

  /** Logs why the process is about to halt, and waits briefly until the line is written. */
  static void logExitAndFlush(int exitCode, String reason) {
    logExit(exitCode, reason);
    LogAppender.flush();
  }
}
