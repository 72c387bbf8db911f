package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The limits on skipping a silent proposer. See {@link RemovedDefence}. */
final class PaceDefences {
  private static final String TEST = "consensus.engine.SilentProposerTest#";
  private static final String SILENT = "consensus.engine.SilentMembers";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "SKIP_FIRST_ROUNDS_ONLY",
              TEST + "laterRoundsKeepTheirTimeouts",
              edit(SILENT, "round < height.committee.tolerates()", "true")),
          row(
              "SKIP_DESPITE_FORGERY",
              TEST + "aForgedVoteIsNoSignOfLife",
              edit(SILENT, "proofs.genuine(late.vote())", "true")),
          row(
              "SKIP_DESPITE_REPLAY",
              TEST + "aReplayedVoteIsNoSignOfLife",
              edit(SILENT, "named <= signs.named", "false")));

  private PaceDefences() {}
}
