package org.alphadelta.cli.node;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.signer.SignerAddKey;
import org.alphadelta.cli.signer.SignerApprovals;
import org.alphadelta.cli.signer.SignerApprove;
import org.alphadelta.cli.signer.SignerDismiss;
import org.alphadelta.cli.signer.SignerInit;
import org.alphadelta.cli.signer.SignerServe;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.SigningFolder;
import org.alphadelta.store.signing.SigningHold;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn signer}: runs a remote signer, shows what a validator has signed, and raises its
 * watermark. The watermark is the height, round and step up to which it refuses to sign. No command
 * lowers a watermark.
 */
@Command(
    name = "signer",
    description =
        "Run a remote signer, show what a validator has signed, or raise its "
            + "watermark (the height, round and step up to which it refuses to sign).",
    footer = "  adn signer status --home node1")
public final class SignerCommand extends CommandGroup {
  private SignerCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new SignerCommand())
        .addSubcommand(new SignerInit(context))
        .addSubcommand(new SignerServe(context))
        .addSubcommand(new SignerApprovals(context))
        .addSubcommand(new SignerApprove(context))
        .addSubcommand(new SignerDismiss(context))
        .addSubcommand(new SignerAddKey(context))
        .addSubcommand(new Status(context))
        .addSubcommand(
            new CommandLine(new Watermark())
                .addSubcommand(new Show(context))
                .addSubcommand(new WatermarkRaise(context)));
  }

  /**
   * Lists the files in the node's {@code signing} directory, which records what the keys have
   * signed. The list also has an entry for each expected file that is missing.
   */
  private static List<SigningFolder.Entry> seen(HomeLayout layout) {
    SigningFolder folder = new SigningFolder(layout);
    return Stream.concat(folder.entries().stream(), folder.lacking().stream()).toList();
  }

  @Command(
      name = "status",
      description =
          "For every key and chain, show the last signature, the mark (the height above "
              + "which the key may never sign) and the attestations (signatures over genesis "
              + "hashes). Works on a node's home and on a remote signer's directory, also while they run.",
      footer = {"  adn signer status --home node1", "  adn signer status --home node1 -o json"})
  static final class Status extends ContextCommand {

    @Mixin private final HomeOption home = new HomeOption();

    Status(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, KeyFileException {
      SignerHome remote = SignerHome.of(home.path());
      if (remote.exists()) {
        return status(remote);
      }
      SigningReport report =
          new SigningReport(
              SharedRecords.readSigning(home.existing(), context, SignerCommand::seen));
      SigningHold.of(HomeFiles.layout(home.existing()))
          .reason()
          .ifPresent(reason -> shell().say("note: " + reason));
      print(report.text(), report.json());
      return report.anyDamage() ? ExitCode.SAFETY_STOP : ExitCode.DONE;
    }

    private int status(SignerHome remote) throws KeyFileException {
      record Report(
          PublicKey linkKey,
          List<PublicKey> keys,
          int awaitingApproval,
          @JsonUnwrapped Record signed) {}
      SigningReport signed = new SigningReport(new SigningFolder(remote.layout()).entries());
      Report report =
          new Report(
              remote.linkKey().publicKey(),
              remote.settings().publicKeys(),
              new Approvals(remote).awaiting().size(),
              signed.json());
      List<String> lines = new ArrayList<>(List.of("link key    " + report.linkKey().hex()));
      report.keys().forEach(key -> lines.add("key         " + key.hex()));
      lines.add("requests    " + report.awaitingApproval() + " awaiting approval");
      lines.addAll(signed.text());
      print(lines, report);
      return signed.anyDamage() ? ExitCode.SAFETY_STOP : ExitCode.DONE;
    }
  }

  @Command(
      name = "watermark",
      description =
          "Show or raise the watermark: the height, round and step up to which a key "
              + "refuses to sign.",
      footer = "  adn signer watermark show --home node1")
  static final class Watermark extends CommandGroup {}

  @Command(
      name = "show",
      description =
          "Show the watermark (the height, round and step up to which the validator "
              + "refuses to sign) for every key and chain, or for one chain.",
      footer = {
        "  adn signer watermark show --home node1",
        "  adn signer watermark show --home node1 --chain delta -o json"
      })
  static final class Show extends ContextCommand {

    @Mixin private final HomeOption home = new HomeOption();

    @Option(
        names = "--chain",
        paramLabel = "alpha|delta",
        description = "Show only Alpha or only Delta chains.")
    private Optional<ChainKind> chain = Optional.empty();

    @Option(
        names = "--genesis",
        paramLabel = "HASH",
        description = "Show only the chain with this genesis hash.")
    private Optional<HashPrefix> genesis = Optional.empty();

    Show(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException {
      List<SigningFolder.Entry> entries =
          SharedRecords.readSigning(home.existing(), context, SignerCommand::seen).stream()
              .filter(this::wanted)
              .toList();
      List<String> lines = new ArrayList<>();
      for (SigningFolder.Entry entry : entries) {
        switch (entry) {
          case SigningFolder.State(var path, SignRecord record) ->
              lines.add(record.chain() + "  " + SigningReport.position(record.watermark()));
          case SigningFolder.Attested attested -> {}
          case SigningFolder.Damaged damaged -> lines.add("damaged  " + damaged.reason());
        }
      }
      SigningReport report = new SigningReport(entries);
      print(lines.isEmpty() ? List.of("no watermark") : lines, report.json());
      return report.anyDamage() ? ExitCode.SAFETY_STOP : ExitCode.DONE;
    }

    private boolean wanted(SigningFolder.Entry entry) {
      return switch (entry) {
        case SigningFolder.State(var path, SignRecord record) ->
            chain.filter(kind -> kind != record.chain().kind()).isEmpty()
                && genesis.filter(hash -> !hash.matches(record.chain().genesis())).isEmpty();
        case SigningFolder.Attested attested -> false;
        case SigningFolder.Damaged damaged -> true;
      };
    }
  }
}
