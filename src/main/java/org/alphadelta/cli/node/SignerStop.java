package org.alphadelta.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.relaunch.FinalStop;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.signer.store.SignerHome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn signer stop}: ends all signing on a network that has lost its quorum for good, and
 * then writes the {@link StopReport} that its relaunch needs (docs/design.md#relaunch). It may be
 * repeated.
 */
@Command(
    name = "stop",
    description =
        "Never sign a block of this network again, and write the report for its relaunch. Give a stopped node's home or a stopped signer's directory. The node can still fetch and serve blocks. See docs/runbooks/lost-quorum.md.",
    footer = "  adn signer stop --home node1 --out alice.stop")
final class SignerStop extends AdnCommand {

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--out",
      required = true,
      paramLabel = StandardOutput.FILE_OR_DASH,
      description =
          "New file for the report, or - for standard output. It holds no secret; send it to all founders.")
  private Path out = Path.of("");

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    if (StandardOutput.isDash(out)) {
      StandardOutput.requireRedirected(shell());
    } else if (Files.exists(out)) {
      throw OperatorError.usage(out + " exists. Give a new file with --out.");
    } else if (!Files.isWritable(out.toAbsolutePath().resolveSibling("."))) {
      throw OperatorError.usage(out + " is in no writable directory. Give another --out.");
    }
    FinalStop.Result result =
        new FinalStop(context(), warning -> confirmation.warnAndConfirm(shell(), warning))
            .stopSigningAndBuildReport(home.path());
    return writeReport(result.report(), result.heads());
  }

  private int writeReport(StopReport report, List<BlockId> heads) throws IOException {
    record Report(String file, Optional<BlockId> alpha, Optional<BlockId> delta) {}
    List<String> lines = new ArrayList<>();
    Optional<BlockId> alpha = heads.stream().findFirst();
    Optional<BlockId> delta = heads.stream().skip(1).findFirst();
    alpha.ifPresent(head -> lines.add("restart.alpha = " + head.height() + " " + head.hash()));
    delta.ifPresent(head -> lines.add("restart.delta = " + head.height() + " " + head.hash()));
    if (report.awaitsSigner()) {
      Path builtIn = SignerHome.locate(home.path()).root();
      printNote(
          builtIn.equals(home.path())
              ? "note: the remote signer can still sign. Run this command on its directory too."
              : "note: all machines have stopped signing. The founders also need the signer's report, so run this command on "
                  + builtIn
                  + " too.");
    }
    byte[] content = report.canonical().toArray();
    if (StandardOutput.isDash(out)) {
      StandardOutput.writeBytes(shell(), bytes -> bytes.write(content));
      lines.forEach(this::printNote);
    } else {
      HomeFiles.createFile(out, content, false);
      lines.addFirst("wrote " + out);
      print(lines, new Report(out.toString(), alpha, delta));
    }
    return ExitCode.DONE;
  }
}
