package org.alphadelta.cli.proposal;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.BlockPeriod;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.RationaleOptions;
import org.alphadelta.cli.genesis.AccountCounts;
import org.alphadelta.cli.genesis.ParameterFiles;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.ProposalRules;
import org.alphadelta.governance.ProposalTerms;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The subcommands of {@code adn proposal} that create and check a file with a proposal's terms.
 * They sign and submit nothing.
 */
final class ProposalFileCommands {
  private ProposalFileCommands() {}

  /**
   * Returns a proposal's terms as JSON for printing. The format is that of the node's API, except
   * that the genesis headers are omitted and the new committee is a plain list of addresses and
   * roles.
   */
  private static ObjectNode json(TermsJson terms) {
    record Member(Address address, Role role, Optional<DisplayName> name) {}
    ObjectNode json =
        ((ObjectNode) Json.tree(terms)).remove(List.of("alpha_header", "delta_header"));
    List<Member> members =
        Json.list(terms.successor().members(), m -> new Member(m.address(), m.role(), m.name()));
    return json.set("successor", Json.tree(members));
  }

  private static List<String> text(TermsJson terms, SourceChain.Source source) {
    long interval = source.chains().parameters(ChainKind.ALPHA).blockIntervalMillis();
    return ProposalText.fields(
        terms,
        terms.successor(),
        source.height().orElse(Long.MAX_VALUE),
        OptionalLong.of(interval));
  }

  /**
   * Fails with exit code 3 if a proposal's terms break a rule of the chain that is to be upgraded.
   * The activation height is checked only if that chain's current height is known.
   */
  private static void requirePossible(String what, ProposalTerms terms, SourceChain.Source source) {
    GenesisPair pair = source.pair();
    Committee committee = source.chains().members();
    Optional<Rejection> rejection =
        ProposalRules.checkTerms(terms, pair.id().chain(ChainKind.ALPHA), committee);
    if (rejection.isEmpty() && source.height().isPresent()) {
      rejection =
          ProposalRules.checkHeights(
                  terms.activationHeight(),
                  source.height().getAsLong() + 1,
                  source.chains().parameters(ChainKind.ALPHA),
                  committee.size())
              .or(() -> ProposalRules.checkIdentities(terms, committee));
    }
    Failures.requireValid(
        source.node().isPresent()
            ? what
            : what + " (judged by the founders; after a validator change, use --node)",
        rejection);
  }

  @Command(
      name = "draft",
      description =
          "Write an upgrade proposal to a file, for 'adn proposal submit'. The proposal "
              + "is built from alpha.params and delta.params, which define the genesis of the "
              + "new chains.",
      footer = {
        "  adn proposal draft upgrade.terms --params next --home node1",
        "  adn proposal draft upgrade.terms --params next --source genesis0/genesis.pair "
            + "--activation-height 500 --min-governors 3"
      })
  static final class Draft extends ReviewingCommand {

    @Parameters(
        paramLabel = "FILE",
        description = "Output file. A readable copy is written to FILE.json.")
    private Path file = Path.of("");

    @Option(
        names = "--params",
        required = true,
        paramLabel = "DIR",
        description =
            "Directory with alpha.params and delta.params, as written by 'adn genesis "
                + "create'.")
    private Path params = Path.of("");

    @Option(
        names = "--activation-height",
        paramLabel = "H",
        description =
            "Height of the Alpha chain at which the upgrade activates (default: the earliest that leaves time to submit the draft).")
    private Optional<Long> activationHeight = Optional.empty();

    @Option(
        names = "--activate-in",
        paramLabel = "PERIOD",
        description = "Instead of a height, the period from now, such as 7d or 300000blocks.")
    private Optional<BlockPeriod> activateIn = Optional.empty();

    @Option(
        names = "--min-governors",
        paramLabel = "N",
        description =
            "Minimum number of governors (validators that approve upgrades) that must "
                + "vote Yes and be validators of the new chains (default: 1). With "
                + "--readiness-required, they must also report that they are ready.")
    private int minGovernors = 1;

    @Option(
        names = "--min-public",
        paramLabel = "N",
        description =
            "Minimum number of public validators (validators without the governor role) "
                + "that must vote Yes and be validators of the new chains (default: 0). With "
                + "--readiness-required, they must also report that they are ready.")
    private int minPublic;

    @Option(
        names = "--readiness-required",
        description =
            "Require each Yes voter to report on chain that it computed the expected "
                + "genesis hashes of the new chains. A voter without this report does not count "
                + "toward --min-governors or --min-public.")
    private boolean readinessRequired;

    @Mixin private final RationaleOptions words = new RationaleOptions();

    @Mixin private final SourceChain source = new SourceChain();

    Draft(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      if (activationHeight.isPresent() && activateIn.isPresent()) {
        throw OperatorError.usage("Give only one of --activation-height and --activate-in.");
      }
      GenesisParameters alpha = ParameterFiles.read(params.resolve("alpha.params"));
      GenesisParameters delta = ParameterFiles.read(params.resolve("delta.params"));
      requireKind(alpha, ChainKind.ALPHA);
      requireKind(delta, ChainKind.DELTA);
      SourceChain.Source from = source.source(context);
      GenesisPair next = GenesisGenerator.pair(alpha, delta, Optional.of(from.pair().id().alpha()));
      Failures.requireValid(params, GenesisGenerator.check(next));
      ProposalTerms terms =
          terms(from.pair(), next, activationHeight.orElseGet(() -> proposedHeight(from)));
      requirePossible(params.toString(), terms, from);
      TermsJson shown = TermsJson.of(terms);
      AccountCounts counts = ProposedFiles.in(params).counts(from.node(), AccountCounts.BRIEF);
      ProposalReview review = ProposalReview.of(shown, from.chains(), next, counts);
      ObjectNode json = review.in(json(shown));
      Path copy = file.resolveSibling(file.getFileName() + ".json");
      if (Files.exists(copy) && !Files.exists(file)) {
        throw new FileAlreadyExistsException(copy.toString()); // before half of the output exists
      }
      HomeFiles.write(file, terms.canonical().toArray(), false);
      HomeFiles.write(copy, json.toPrettyString() + "\n", false);
      warnFirst(shown);
      print(review.after(text(shown, from)), json);
      return ExitCode.DONE;
    }

    private long proposedHeight(SourceChain.Source from) {
      long now =
          from.height()
              .orElseThrow(
                  () ->
                      OperatorError.usage(
                          "A genesis file does not tell the chain's height. Add --activation-height, or use --node or --home."));
      ChainParameters chain = from.chains().parameters(ChainKind.ALPHA);
      if (activateIn.isPresent()) {
        return now + activateIn.get().blocks(chain.blockIntervalMillis());
      }
      DefaultActivation proposed = DefaultActivation.of(now, chain, from.chains().members().size());
      shell()
          .say(
              lenientFormat(
                  "note: chose the activation height %s. Submit the draft before height %s.",
                  proposed.height(),
                  Quantities.height(
                      proposed.submitBy(), now, OptionalLong.of(chain.blockIntervalMillis()))));
      return proposed.height();
    }

    private void requireKind(GenesisParameters parameters, ChainKind kind) {
      if (parameters.kind() != kind) {
        throw OperatorError.no(
            lenientFormat(
                "%s contains the parameters of %s instead of %s.",
                params.resolve(kind + ".params"), parameters.kind(), kind));
      }
    }

    private ProposalTerms terms(GenesisPair from, GenesisPair next, long activation) {
      try {
        return new ProposalTerms(
            from.id().network(),
            next.id().network(),
            next.id().generation(),
            activation,
            next.alpha().hash(),
            next.alpha().parameters().cid(),
            next.delta().hash(),
            next.delta().parameters().cid(),
            next.alpha().parameters().deltaMinAlphaBlocks(),
            minGovernors,
            minPublic,
            readinessRequired,
            next.alpha().header(),
            next.delta().header(),
            next.committee(),
            words.rationale());
      } catch (IllegalArgumentException e) {
        throw new OperatorError(ExitCode.USAGE, "terms: " + e.getMessage());
      }
    }
  }

  @Command(
      name = "check",
      description =
          "Check a proposal file against the rules of the chain that is to be upgraded. "
              + "Exits with 3 if the proposal breaks a rule.",
      footer = "  adn proposal check upgrade.terms --home node1")
  static final class Check extends ReviewingCommand {

    @Parameters(paramLabel = "FILE", description = "Proposal file written by 'adn proposal draft'.")
    private Path file = Path.of("");

    @Option(
        names = "--params",
        paramLabel = "DIR",
        description =
            "Directory with the proposal's parameter files, to compare them with the chain's "
                + "(default: the directory of FILE).")
    private Optional<Path> params = Optional.empty();

    @Mixin private final SourceChain source = new SourceChain();

    Check(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      ProposalTerms terms = InputFile.read(file, ProposalTerms.CODEC);
      SourceChain.Source from = source.source(context);
      requirePossible(file.toString(), terms, from);
      TermsJson shown = TermsJson.of(terms);
      warnFirst(shown);
      if (from.height().isEmpty()) {
        shell()
            .say(
                "note: the activation height was not checked. Use --node or --home to "
                    + "check it against the chain's current height.");
      }
      ProposedFiles files =
          ProposedFiles.in(params.orElse(file.toAbsolutePath().resolveSibling("")));
      ProposalReview review =
          ProposalReview.of(
              shown, from.chains(), files, files.counts(from.node(), AccountCounts.BRIEF));
      print(review.after(text(shown, from)), review.in(json(shown)));
      return ExitCode.DONE;
    }
  }
}
