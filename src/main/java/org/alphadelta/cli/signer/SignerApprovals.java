package org.alphadelta.cli.signer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.access.SignerNames;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.Approvals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code adn signer approvals}: lists the requests that await the signer's operator, and the
 * approvals.
 */
@Command(
    name = "approvals",
    description =
        "List the requests that await a remote signer's operator, and the approvals in force.",
    footer = "  adn signer approvals --home signer1")
@ShowsAddresses
public final class SignerApprovals extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  /** A permission as the commands print it. */
  record Request(Hash id, String text) {
    static Request of(Permission permission) {
      return new Request(permission.id(), permission.sentence());
    }
  }

  /** An approval as the commands print it. A signed Yes has no expiry. */
  record InForce(Hash id, String text, boolean used, Optional<String> expires) {
    static InForce of(Approved approval) {
      return new InForce(
          approval.permission().id(),
          approval.permission().sentence(),
          approval.isUsed(),
          approval.expires().map(SignerApprovals::formatTime));
    }

    String heading() {
      return "approved "
          + id.hex()
          + " until "
          + expires.orElse("its proposal closes")
          + (used ? " (used)" : "");
    }
  }

  @Override
  protected int run() {
    record Report(List<Request> requests, List<InForce> approvals) {}
    Report report;
    try (Approvals approvals = new Approvals(directory.requireHome())) {
      report =
          new Report(
              approvals.listPending().stream().map(Request::of).toList(),
              approvals.listApproved().stream().map(InForce::of).toList());
    }
    List<String> lines = new ArrayList<>();
    report.requests().forEach(one -> lines.addAll(List.of(one.id().hex(), "  " + one.text())));
    if (lines.isEmpty()) {
      lines.add("no request awaits approval");
    }
    report.approvals().forEach(one -> lines.addAll(List.of(one.heading(), "  " + one.text())));
    lines.replaceAll(SignerNames.readValidatorNames(directory.requireHome())::nameFullAddressesIn);
    print(lines, report);
    return ExitCode.DONE;
  }

  static String formatTime(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Parses a whole id. A hostile node could make another request match a part. */
  static Hash parseId(String id) {
    if (!id.matches("[0-9a-fA-F]{64}")) {
      throw OperatorError.usage(
          "ID", "'" + id + "'", "all 64 digits of an id from 'adn signer approvals'");
    }
    return Hash.ofHex(id);
  }

  static Permission requirePendingRequest(Approvals approvals, String id) {
    return approvals
        .findPending(parseId(id))
        .orElseThrow(
            () ->
                OperatorError.no(
                    "No request with this id awaits approval. List the requests with 'adn signer approvals'."));
  }
}
