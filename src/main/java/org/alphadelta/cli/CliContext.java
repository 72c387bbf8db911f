package org.alphadelta.cli;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.operator.access.CommandContext;

/**
 * The dependencies of the commands, supplied by the application at start-up.
 *
 * @param journal is asked only by commands that read a journal, because it loads every event's
 *     class
 */
public record CliContext(
    Shell shell, BuildInfo build, Supplier<JournalTypes> journal, VotePreflight preflight)
    implements CommandContext {
  /**
   * What this build knows about journals.
   *
   * @param checks the checks with which {@code adn journal verify} tests that the recorded events
   *     are consistent with each other
   * @param actors the initial state of each event-sourced actor, for {@code adn journal replay}
   */
  public record JournalTypes(
      EventCodecs codecs, List<Supplier<SemanticCheck>> checks, List<Journaled<?, ?>> actors) {}

  CliContext with(SuggestedCommands suggestions) {
    return new CliContext(shell.with(suggestions), build, journal, preflight);
  }

  @Override
  public EventCodecs codecs() {
    return journal.get().codecs();
  }

  @Override
  public List<Supplier<SemanticCheck>> checks() {
    return journal.get().checks();
  }

  public List<Journaled<?, ?>> initialActorStates() {
    return journal.get().actors();
  }

  @Override
  public boolean canRun(NetworkId network) {
    return build.kind().canRun(network);
  }

  /** Returns the version of adn, such as {@code 0.5.0}. */
  public String version() {
    return build.version();
  }

  /** Fails with exit code 11 if this build cannot run the network. */
  public void requireBuildSupports(NetworkId network) {
    if (!build.kind().canRun(network)) {
      throw new OperatorError(
          ExitCode.WRONG_BUILD,
          lenientFormat(
              "refused by this build (%s): it runs %s, but not %s. Use a build for %s.",
              build.kind(), build.kind().describeNetworks(), network, network));
    }
  }
}
