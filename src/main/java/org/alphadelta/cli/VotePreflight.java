package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.home.PreflightResult;
import org.alphadelta.protocol.governance.Proposal;

/** Checks, before a Yes vote, that this machine can carry out an upgrade. */
public interface VotePreflight {
  /** For the mainnet build, which carries out no upgrade. */
  VotePreflight NONE = (context, home, proposal) -> new PreflightResult(List.of());

  /** Blocks while the checks run, but waits for no block, so that it also works in a stall. */
  PreflightResult run(CliContext context, Path home, Proposal proposal)
      throws IOException, ConfigException, InterruptedException;
}
