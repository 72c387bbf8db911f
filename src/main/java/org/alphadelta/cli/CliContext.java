package org.alphadelta.cli;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.actor.Journaled;
import org.alphadelta.config.BuildInfo;
import org.alphadelta.config.Setting;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.inspect.verify.SemanticCheck;
import org.alphadelta.journal.EventCodecs;

/**
 * Supplied by the composition root: the shell, the build, and its additional configuration keys,
 * event codecs, journal checks, and event-sourced actors before their first event.
 */
public record CliContext(
    Shell shell,
    BuildInfo build,
    List<Setting<?>> settings,
    EventCodecs codecs,
    List<Supplier<SemanticCheck>> checks,
    List<Journaled<?, ?>> actors) {
  public CliContext {
    settings = List.copyOf(settings);
    checks = List.copyOf(checks);
    actors = List.copyOf(actors);
  }

  /** Whether this build runs a network. */
  public boolean runs(NetworkId network) {
    return build.kind().runs(network);
  }

  /** The same context in another shell. */
  public CliContext in(Shell other) {
    return new CliContext(other, build, settings, codecs, checks, actors);
  }
}
