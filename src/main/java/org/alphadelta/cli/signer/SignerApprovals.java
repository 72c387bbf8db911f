package org.alphadelta.cli.signer;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.Permission;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn signer approvals}: lists the requests that await the signer's operator. */
@Command(
    name = "approvals",
    description = "List what a remote signer has refused to sign until its operator approves.",
    footer = "  adn signer approvals --home signer1")
public final class SignerApprovals extends ContextCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  /** A permission as the commands print it. */
  record Request(Hash id, String text) {
    static Request of(Permission permission) {
      return new Request(permission.id(), permission.sentence());
    }
  }

  public SignerApprovals(CliContext context) {
    super(context);
  }

  @Override
  protected boolean showsNames() {
    return false;
  }

  @Override
  protected int run() {
    record Report(List<Request> requests) {}
    List<Request> requests =
        new Approvals(directory.home()).awaiting().stream().map(Request::of).toList();
    List<String> lines =
        requests.stream().flatMap(one -> Stream.of(one.id().hex(), "  " + one.text())).toList();
    print(lines.isEmpty() ? List.of("no request awaits approval") : lines, new Report(requests));
    return ExitCode.DONE;
  }

  /** Finds a request by its whole id. A hostile node could make another request match a part. */
  static Permission find(Approvals approvals, String id) {
    if (!id.matches("[0-9a-fA-F]{64}")) {
      throw OperatorError.usage(
          "ID", "'" + id + "'", "all 64 digits of an id from 'adn signer approvals'");
    }
    return approvals
        .awaiting(Hash.ofHex(id))
        .orElseThrow(
            () ->
                OperatorError.no(
                    "No request with this id awaits approval. List the requests with 'adn signer approvals'."));
  }
}
