package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.Shell;
import org.alphadelta.config.Home;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningFolder;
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
                .addSubcommand(new Raise(context.shell())));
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
    private Optional<Hash> genesis = Optional.empty();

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
                && genesis.filter(hash -> !hash.equals(record.chain().genesis())).isEmpty();
        case SigningFolder.Attested attested -> false;
        case SigningFolder.Damaged damaged -> true;
      };
    }
  }

  @Command(
      name = "raise",
      description =
          "Raise a chain's watermark (the height, round and step up to which the "
              + "validator refuses to sign). This cannot be undone. The node must be stopped.",
      footer = {
        "  adn signer watermark raise --home node1 --chain alpha --height 120000 --yes",
        "  adn signer watermark raise --home node1 --chain delta --height 9000 --round 2 "
            + "--step prevote --yes"
      })
  static final class Raise extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Option(
        names = "--chain",
        required = true,
        paramLabel = "alpha|delta",
        description = "Chain on which the validator must not sign at or below --height.")
    private ChainKind chain = ChainKind.ALPHA;

    @Option(
        names = "--genesis",
        paramLabel = "HASH",
        description = "Genesis hash of the chain (default: the chain this home runs).")
    private Optional<Hash> genesis = Optional.empty();

    @Option(
        names = "--height",
        required = true,
        paramLabel = "HEIGHT",
        description = "Never sign at or below this height.")
    private long height;

    @Option(
        names = "--round",
        paramLabel = "ROUND",
        description =
            "At the height given by --height, refuse to sign only up to this round "
                + "(default: all rounds).")
    private Optional<Integer> round = Optional.empty();

    @Option(
        names = "--step",
        paramLabel = "STEP",
        description =
            "In the round given by --round, refuse to sign only up to this step: "
                + "proposal, prevote or precommit (default: precommit).")
    private Optional<String> step = Optional.empty();

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    Raise(Shell shell) {
      super(shell);
    }

    @Override
    protected int run() throws IOException {
      Home existing = home.existing();
      HomeLayout layout = HomeFiles.layout(existing);
      Position raised = position();
      SharedRecords.requireNone(layout);
      try (HomeLock lock = HomeFiles.lock(existing)) {
        SignRecord before = record(layout);
        if (raised.compareTo(before.watermark()) <= 0) {
          throw OperatorError.no(
              lenientFormat(
                  "The watermark of %s is already at %s. It can only be raised, so give a later"
                      + " position.",
                  before.chain(), SigningReport.position(before.watermark())));
        }
        shell()
            .confirm(
                lenientFormat(
                    "The key %s will never sign at or below %s of %s. This cannot be undone. If the"
                        + " chain needs this validator for a quorum before that point, it will"
                        + " stall.",
                    before.key().brief(), SigningReport.position(raised), before.chain()),
                yes);
        var state = new FileSignState(new FileDisk(), layout, before.chain(), before.key());
        try {
          SignRecord after = state.change(record -> record.raisedTo(raised));
          print(
              after.chain() + "  " + SigningReport.position(after.watermark()),
              SigningReport.json(after));
        } finally {
          state.close();
        }
      }
      return ExitCode.DONE;
    }

    private Position position() {
      if (height < 1) {
        throw OperatorError.usage("--height must be at least 1.");
      }
      if (step.isPresent() && round.isEmpty()) {
        throw OperatorError.usage("--step requires --round.");
      }
      int inRound = round.orElse(Integer.MAX_VALUE);
      if (inRound < 0) {
        throw OperatorError.usage("--round must not be negative.");
      }
      String named = step.orElse("precommit");
      SigningStep signed =
          SigningStep.ofLabel(named.toLowerCase(Locale.ROOT))
              .filter(s -> s != SigningStep.NONE)
              .orElseThrow(
                  () ->
                      OperatorError.usage(
                          "--step must be proposal, prevote or precommit, not '" + named + "'."));
      return new Position(height, inRound, signed);
    }

    private SignRecord record(HomeLayout layout) {
      Optional<Hash> wanted =
          genesis.or(
              () ->
                  new ChainPointer(new FileDisk(), layout)
                      .read()
                      .map((GenesisPairId pair) -> pair.hash(chain)));
      List<SignRecord> found =
          new SigningFolder(layout)
              .entries().stream()
                  .flatMap(Raise::records)
                  .filter(record -> record.chain().kind() == chain)
                  .filter(
                      record ->
                          wanted.filter(hash -> !hash.equals(record.chain().genesis())).isEmpty())
                  .toList();
      if (found.isEmpty()) {
        throw OperatorError.no(
            lenientFormat(
                "%s has no signing state for %s. 'adn signer status' lists those that exist; see"
                    + " docs/damage.md if one was lost.",
                layout.signing(),
                wanted.map(hash -> chain + " " + hash.brief()).orElse(chain.label())));
      }
      if (found.size() > 1) {
        throw OperatorError.no(
            lenientFormat(
                "%s has %s signing states for %s. Select one chain with --genesis; 'adn signer"
                    + " status -o json' lists the hashes.",
                layout.signing(),
                found.size(),
                wanted.map(hash -> chain + " " + hash.brief()).orElse(chain.label())));
      }
      return found.get(0);
    }

    private static Stream<SignRecord> records(SigningFolder.Entry entry) {
      return switch (entry) {
        case SigningFolder.State(var path, SignRecord record) -> Stream.of(record);
        case SigningFolder.Attested attested -> Stream.empty();
        case SigningFolder.Damaged damaged -> throw damaged.damage();
      };
    }
  }
}
