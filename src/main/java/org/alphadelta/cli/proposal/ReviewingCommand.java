package org.alphadelta.cli.proposal;

import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.OutputFormat;
import picocli.CommandLine.Command;

/** Base class of the commands that print a {@link ProposalReview}. */
@Command
abstract class ReviewingCommand extends AdnCommand {
  /**
   * Says that a proposal drops the balances, if it does. Call this before any other output. The
   * line is part of a text result, and goes to stderr beside a JSON result.
   */
  final void warnIfBalancesDropped(TermsJson terms) {
    progress().erase();
    ProposalReview.droppedBalancesWarning(terms)
        .ifPresent(format() == OutputFormat.TEXT ? line -> print(line, line) : this::printNote);
  }
}
