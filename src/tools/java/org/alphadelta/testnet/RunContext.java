package org.alphadelta.testnet;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.SystemCommand;

/** The plan, directory, processes and log that all steps of a run share. */
record RunContext(
    Plan plan,
    RunDirectory directory,
    Launch launch,
    Processes processes,
    CommandRunner runner,
    RunLog runLog,
    Random choice,
    LongSupplier nanos,
    Archives archives) {

  /**
   * The timeout of a system command. It is long because a Maven build on a busy machine takes
   * minutes.
   */
  private static final Duration COMMAND_PATIENCE = Duration.ofMinutes(15);

  Watch watch(Collection<Participant> participants) {
    long planned = plan.numbers().activationHeight(0, plan.scenario().size());
    return new Watch(participants, processes, nanos, planned);
  }

  /** Picks an element at random, using the run's seed. */
  <T> T one(List<T> several) {
    return several.get(choice.nextInt(several.size()));
  }

  /** Announces a step of the test run, both in the log and as a comment in {@code commands.sh}. */
  void begin(String step, String sentence) {
    runLog.step(step, sentence);
    runner.comment(sentence);
  }

  /**
   * Starts a node with the build of adn that supports its network. If the scenario upgrades to
   * mainnet, the node runs under the supervisor script, which later starts the mainnet build.
   */
  void start(Participant participant, boolean archivist) {
    Path home = participant.home();
    OtherBuilds others = OtherBuilds.of(launch);
    if (participant.network() == NetworkId.MAINNET) {
      start(participant, others.mainnet("start", "--home", home.toString()));
    } else if (plan.scenario().endsInMainnet()) {
      start(participant, others.supervised(home, archives.of(participant)));
    } else {
      start(
          participant,
          launch.node(home, archivist),
          Script.line(List.of("start", "--home", home.toString())));
    }
  }

  /** Launches {@code command} and tracks the resulting process as the node {@code participant}. */
  void start(Participant participant, List<String> command) {
    start(participant, command, SystemCommand.quoted(command));
  }

  /**
   * Launches {@code command} and tracks the resulting process as the node {@code participant}. The
   * log shows the text {@code typed} instead of the real command line.
   */
  void start(Participant participant, List<String> command, String typed) {
    Path log = directory.log(participant.name());
    runner.shell(typed + " >>" + SystemCommand.quoted(log.toString()) + " 2>&1 &");
    processes.start(participant.name(), command, log);
  }

  /** Runs a system command, which must succeed. */
  void command(String step, List<String> words) {
    runner.shell(SystemCommand.quoted(words));
    processes.start(step, words, directory.log(step));
    int exitCode = processes.awaitEnd(step, COMMAND_PATIENCE);
    if (exitCode != 0) {
      throw new MissionFailed(
          step,
          "'"
              + SystemCommand.quoted(words)
              + "' exited with code "
              + exitCode
              + ": "
              + directory.log(step));
    }
  }

  /** Stops a node and waits for its exit. Returns false if it had to be killed. */
  boolean stop(Participant participant) {
    runner.shell(
        "kill "
            + processes.pid(participant.name()).map(String::valueOf).orElse("?")
            + "   # "
            + participant.name());
    return processes.stop(participant.name());
  }
}
