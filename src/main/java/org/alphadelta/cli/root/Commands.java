package org.alphadelta.cli.root;

import com.google.common.primitives.Primitives;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.HelpSections;
import org.alphadelta.cli.HomeDefault;
import org.alphadelta.cli.RootCommand;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.cli.backup.BackupCommand;
import org.alphadelta.cli.cluster.ClusterCommand;
import org.alphadelta.cli.debug.DebugCommand;
import org.alphadelta.cli.genesis.GenesisCommandGroup;
import org.alphadelta.cli.journal.JournalCommand;
import org.alphadelta.cli.node.BlockDrop;
import org.alphadelta.cli.node.ConfigCommand;
import org.alphadelta.cli.node.InitCommand;
import org.alphadelta.cli.node.KeysCommand;
import org.alphadelta.cli.node.SignerCommand;
import org.alphadelta.cli.node.StatusCommand;
import org.alphadelta.cli.node.TokenCommand;
import org.alphadelta.cli.node.VersionCommand;
import org.alphadelta.cli.node.WatchCommand;
import org.alphadelta.cli.proposal.ProposalCommand;
import org.alphadelta.cli.validator.ValidatorCommand;
import org.alphadelta.cli.wallet.AccountCommand;
import org.alphadelta.cli.wallet.BlockCommand;
import org.alphadelta.cli.wallet.TxCommand;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.DerivationPath;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.ProcessText;
import org.alphadelta.operator.founding.BlockPeriod;
import org.alphadelta.protocol.governance.Ballot;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.TypeConversionException;

/**
 * Builds the picocli command tree of {@code adn}. The application adds the commands of other
 * packages.
 */
public final class Commands {
  private Commands() {}

  /**
   * Returns the whole command tree.
   *
   * @param extra picocli commands from other packages
   */
  public static CommandLine buildFullTree(CliContext context, List<Object> extra) {
    return of(
        context,
        Stream.of(
                factoriesByName("").values().stream().map(Supplier::get),
                extra.stream(),
                Stream.<Object>of(new CompletionCommand()))
            .<Object>flatMap(some -> some)
            .toList());
  }

  /**
   * Returns a picocli command tree with only the subcommand that a command line names, which is
   * faster to build than the whole tree. Returns empty if this class does not know the name.
   */
  public static Optional<CommandLine> buildTreeFor(CliContext context, String... words) {
    String name = words.length > 0 ? words[0] : "";
    String verb = words.length > 1 ? words[1] : "";
    return Optional.ofNullable(factoriesByName(verb).get(name))
        .map(command -> of(context, List.of(command.get())));
  }

  /** Returns a tree with only the given commands. */
  public static CommandLine of(CliContext context, List<Object> commands) {
    CommandLine root = new CommandLine(new RootCommand(context));
    commands.forEach(command -> addOrMergeSubcommand(root, command));
    addVersionOptionRecursively(root, VersionCommand.formatVersionLine(context.build()));
    return configure(root, context.shell());
  }

  /** Adds a command. A second group of the same name gives its verbs to the first. */
  private static void addOrMergeSubcommand(CommandLine root, Object command) {
    if (command instanceof CommandLine group
        && root.getSubcommands().get(group.getCommandName()) instanceof CommandLine first) {
      group.getSubcommands().forEach(first::addSubcommand);
    } else {
      root.addSubcommand(command);
    }
  }

  /** Returns a command whose arguments lack its own name, because the launcher has removed it. */
  public static CommandLine buildTool(Shell shell, BuildInfo build, Object command) {
    CommandLine tool = new CommandLine(command);
    tool.setCommandName("adn " + tool.getCommandName());
    addVersionOptionRecursively(tool, VersionCommand.formatVersionLine(build));
    return configure(tool, shell);
  }

  /** Gives every command the option {@code --version}. Only the top-level help lists it. */
  private static void addVersionOptionRecursively(CommandLine command, String version) {
    CommandSpec spec = command.getCommandSpec().version(version);
    if (spec.findOption("--version") == null) {
      spec.addOption(
          OptionSpec.builder("--version")
              .versionHelp(true)
              .hidden(spec.parent() != null)
              .description("Show the version and exit.")
              .build());
    }
    command.getSubcommands().values().forEach(below -> addVersionOptionRecursively(below, version));
  }

  private static Map<String, Supplier<Object>> factoriesByName(String verb) {
    Map<String, Supplier<Object>> all = new LinkedHashMap<>();
    all.put("init", () -> new InitCommand());
    all.put("status", () -> new StatusCommand());
    all.put("watch", () -> new WatchCommand());
    all.put("version", () -> new VersionCommand());
    all.put("debug", () -> new DebugCommand(Commands::buildTreeFor));
    all.put("config", () -> new ConfigCommand());
    all.put("keys", () -> new KeysCommand());
    all.put("genesis", () -> new GenesisCommandGroup());
    all.put("proposal", () -> ProposalCommand.buildFor(verb));
    all.put("validator", () -> new ValidatorCommand());
    all.put("verify", () -> new VerifyCommand());
    all.put("account", () -> new AccountCommand());
    all.put("tx", () -> new TxCommand());
    all.put("block", () -> new CommandLine(new BlockCommand()).addSubcommand(new BlockDrop()));
    all.put("journal", () -> new JournalCommand());
    all.put("signer", () -> new SignerCommand());
    all.put("token", () -> new TokenCommand());
    all.put("backup", () -> new BackupCommand());
    all.put("cluster", () -> new ClusterCommand());
    return all;
  }

  private static CommandLine configure(CommandLine root, Shell shell) {
    registerConverters(root);
    root.setExpandAtFiles(false)
        .setTrimQuotes(false)
        .setParameterExceptionHandler(new Failures())
        .setExecutionStrategy(Commands::execute)
        .setDefaultValueProvider(new HomeDefault(shell.environment()))
        .setOut(shell.out())
        .setErr(shell.err())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setUsageHelpAutoWidth(false)
        .setUsageHelpWidth(100)
        .setColorScheme(
            CommandLine.Help.defaultColorScheme(shell.supportsColour() ? Ansi.ON : Ansi.OFF))
        .setExecutionExceptionHandler(new Failures());
    HelpSections.installLayout(root);
    return root;
  }

  /** Runs a parsed command. No number on the command line may be negative, except a seed. */
  private static int execute(ParseResult parsed) {
    for (ParseResult at = parsed; at != null; at = at.subcommand()) {
      for (OptionSpec option : at.matchedOptions()) {
        throwIfOutDashUnsupported(at.commandSpec(), option);
        Class<?> type = Primitives.wrap(option.auxiliaryTypes()[0]);
        if (Number.class.isAssignableFrom(type) && !option.longestName().endsWith("-seed")) {
          requireNotNegative(at.commandSpec(), option);
        }
      }
    }
    CommandLine root = parsed.commandSpec().commandLine();
    return StandardOutput.exitCodeAfterOutputCheck(
        new RunLast().execute(parsed), root.getOut(), root.getErr());
  }

  /** Keeps {@code --out -} from creating a directory of that name. */
  private static void throwIfOutDashUnsupported(CommandSpec command, OptionSpec option) {
    if (option.longestName().equals("--out")
        && option.stringValues().contains("-")
        && !option.paramLabel().equals(StandardOutput.FILE_OR_DASH)) {
      String result = option.paramLabel().equals("DIR") ? "a directory" : "a file in place";
      throw new ParameterException(
          command.commandLine(),
          "--out - means standard output, but this command writes " + result + ". Give its path");
    }
  }

  private static void requireNotNegative(CommandSpec command, OptionSpec option) {
    for (String value : option.stringValues()) {
      if (value.startsWith("-")) {
        throw new ParameterException(
            command.commandLine(), option.longestName() + " must not be negative, but is " + value);
      }
    }
  }

  private static void registerConverters(CommandLine root) {
    root.registerConverter(
        NetworkId.class, text -> parseChoice(text, NetworkId::ofLabel, NetworkId.labels()));
    root.registerConverter(
        ChainKind.class, text -> parseChoice(text, ChainKind::ofLabel, "alpha, delta"));
    root.registerConverter(
        Ballot.class, text -> parseChoice(text, Ballot::ofLabel, "yes, no, abstain"));
    root.registerConverter(
        Hash.class, text -> parseValue(text, Hash::ofHex, "a whole hash of 64 hexadecimal digits"));
    root.registerConverter(
        HashPrefix.class,
        text -> parseValue(text, HashPrefix::parse, "4 to 64 hexadecimal digits"));
    root.registerConverter(
        Topic.class,
        text -> parseChoice(text, name -> Labeled.of(Topic.class, name), Topic.labels()));
    root.registerConverter(Address.class, Commands::parseAddress);
    root.registerConverter(DisplayName.class, Commands::parseDisplayName);
    for (Class<Integer> type : List.of(Integer.class, int.class)) {
      root.registerConverter(type, text -> parseValue(text, Digits::toInt, "a whole number"));
    }
    for (Class<Long> type : List.of(Long.class, long.class)) {
      root.registerConverter(
          type, text -> parseValue(text, Digits::toLong, "a whole number up to " + Long.MAX_VALUE));
    }
    root.registerConverter(Duration.class, TimeInput::parseDuration);
    root.registerConverter(
        BlockPeriod.class,
        text ->
            BlockPeriod.parse(text)
                .orElseThrow(
                    () ->
                        new TypeConversionException(
                            "'" + text + "' is not " + BlockPeriod.EXPECTED)));
    root.registerConverter(URI.class, Commands::parseUrl);
    root.registerConverter(Path.class, Commands::parsePath);
    root.registerConverter(String.class, Commands::requireValidEncoding);
    root.registerConverter(
        DerivationPath.class,
        text ->
            parseValue(
                text,
                DerivationPath::parse,
                "a path of hardened indexes below 2^31, such as m/44h/1h/0h/0h/0h"));
  }

  private static DisplayName parseDisplayName(String text) {
    try {
      return new DisplayName(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  /** Refuses text that may not be what the user gave. Every option that takes text passes here. */
  private static String requireValidEncoding(String text) {
    Optional<String> problem = ProcessText.findEncodingProblem(text);
    if (problem.isPresent()) {
      throw new TypeConversionException(problem.get());
    }
    return text;
  }

  /** Parses a URL. A password in it would be visible to every user of the machine. */
  private static URI parseUrl(String text) {
    if (text.matches("[^/]*//[^/]*@.*")) {
      throw new TypeConversionException("a URL must not contain a user name or password");
    }
    return parseValue(text, URI::create, "a URL such as http://127.0.0.1:4180");
  }

  /** Parses a path. Fails if the character set of the process's locale cannot encode it. */
  private static Path parsePath(String text) {
    if (ProcessText.hasEncodingLoss(text)) {
      throw new TypeConversionException(ProcessText.findEncodingProblem(text).orElseThrow());
    }
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new TypeConversionException(
          "the character set of this locale ("
              + System.getProperty("sun.jnu.encoding", "unknown")
              + ") cannot encode this file name. Use a UTF-8 locale, such as LC_ALL=C.UTF-8");
    }
  }

  /** Parses an account address. The prefix of the address determines its network. */
  private static Address parseAddress(String text) {
    return Address.ofAnyNetwork(text)
        .orElseThrow(
            () ->
                new TypeConversionException(
                    "'"
                        + text
                        + "' is not a valid address on any network ("
                        + NetworkId.labels()
                        + "). Check it for a mistyped or missing character"));
  }

  private static <T> T parseChoice(
      String text, Function<String, Optional<T>> reader, String expected) {
    return reader
        .apply(text.toLowerCase(Locale.ROOT))
        .orElseThrow(() -> new TypeConversionException("'" + text + "' is not one of " + expected));
  }

  private static <T> T parseValue(String text, Function<String, T> reader, String expected) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException("'" + text + "' is not " + expected);
    }
  }
}
