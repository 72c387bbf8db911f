package org.alphadelta.cli.node;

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
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.SigningFolder;
import org.alphadelta.store.signing.SigningHold;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn signer}: shows what a node's keys have signed, and raises a key's watermark. The
 * watermark is the height, round and step up to which the key refuses to sign. The command never
 * signs and never lowers a watermark.
 */
@Command(
    name = "signer",
    description =
        "Show what a validator has signed, or prevent double signing by raising its "
            + "watermark (the height, round and step up to which it refuses to sign).",
    footer = "  adn signer status --home node1")
public final class SignerCommand extends CommandGroup {
  private SignerCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new SignerCommand())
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
              + "hashes). Safe to use while the node is running.",
      footer = {"  adn signer status --home node1", "  adn signer status --home node1 -o json"})
  static final class Status extends ContextCommand {

    @Mixin private final HomeOption home = new HomeOption();

    Status(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException {
      SigningReport report =
          new SigningReport(
              SharedRecords.readSigning(home.existing(), context, SignerCommand::seen));
      SigningHold.of(HomeFiles.layout(home.existing()))
          .reason()
          .ifPresent(reason -> shell().say("note: " + reason));
      print(report.text(), report.json());
      return report.anyDamage() ? ExitCode.SAFETY_STOP : ExitCode.DONE;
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
