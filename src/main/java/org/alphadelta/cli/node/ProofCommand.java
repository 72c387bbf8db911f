package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.MinHeightOption;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.ProofJson;
import org.alphadelta.node.api.json.StateApi.StateValueJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.WrongPins;
import org.alphadelta.operator.forensics.ForkSearch;
import org.alphadelta.operator.forensics.SavedResponses;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.proof.Fork;
import org.alphadelta.protocol.ledger.tree.StateKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * {@code adn verify proof}: verifies a saved Merkle proof of a chain's state offline. Exits with
 * code 4 if the input file lacks the data needed to determine which committee had to sign the
 * block.
 */
@Command(
    name = "proof",
    description =
        "Verify a Merkle proof that a state key has a given value, or is absent, at a "
            + "finalized block, and print the value and its height. FILE contains two JSON "
            + "responses from any node: the key, requested with ?proof=true, and the block at "
            + "the proof's height. If the validators have changed, add the pages of "
            + "committee-changes. Exits with 3 if any field in FILE is not proven.",
    footer = {
      "  adn verify proof answers.json --genesis genesis.pair --min-height 1200",
      "  adn verify proof --fork node1 http://10.0.0.2:4180 --genesis genesis.pair --save both.fork"
    })
public final class ProofCommand extends AdnCommand {
  @Parameters(
      paramLabel = "FILE",
      arity = "1..2",
      description =
          "File with the node's responses, or - for standard input. With --fork, one or two sources: a node's URL, a home, such a file, an upgrade certificate, a stop report or a saved fork.")
  private List<String> sources = List.of();

  @Option(
      names = "--fork",
      description =
          "Instead, look for certified histories that contradict each other, and name the keys whose signatures prove misconduct. Exits with 10 for a fork, 0 if two nodes or homes agree, and otherwise 4.")
  private boolean isFork;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description =
          "With --fork: write the proof of a fork to a new file, which anybody can verify.")
  private Optional<Path> save = Optional.empty();

  @Option(
      names = "--genesis",
      required = true,
      paramLabel = "FILE",
      description = "Genesis file that you trust. It names the chain's first validator set.")
  private Path genesis = Path.of("");

  @Option(
      names = "--key",
      paramLabel = "PROGRAM/MAPPING/KEY",
      description =
          "Exit with 3 if the proof is for another key. Example: "
              + "credits.alpha/account/ADDRESS.")
  private Optional<String> key = Optional.empty();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Pin file from 'adn genesis pin'. Exit with 3 unless the proof continues the "
              + "history of the pinned block.")
  private Optional<Path> pins = Optional.empty();

  @Mixin private final MinHeightOption minHeight = new MinHeightOption();

  @Override
  protected int run() throws IOException, ConfigException {
    if (isFork
        ? key.isPresent() || pins.isPresent() || minHeight.isGiven()
        : sources.size() > 1 || save.isPresent()) {
      throw OperatorError.usage(
          "A second source and --save need --fork, which takes no --key, --pins or --min-height.");
    }
    Optional<StateKey> expected = key.map(ProofCommand::parseStateKey);
    GenesisPair pair = InputFile.readValidGenesis(genesis);
    if (isFork) {
      return searchForForks(pair);
    }
    Path file = Path.of(sources.getFirst());
    Optional<Pins> pinned = PinFile.read(pins);
    pinned.ifPresent(all -> WrongPins.requireMatch(genesis, pair, all, pins.orElseThrow()));
    ProvenEntry proven = SavedResponses.read(file).verify(LightClient.of(pair, pinned));
    expected.ifPresent(at -> proven.requireKey(at, file));
    minHeight.requireReached(proven.height(), file);
    printResult(proven);
    return ExitCode.DONE;
  }

  private int searchForForks(GenesisPair pair) throws IOException {
    progress().showActivity("Comparing the histories");
    ForkSearch.Result found = ForkSearch.compareSources(pair, sources, context());
    SignatureVerifier verifier = new VerifiedSignatures(Ed25519.verifier());
    List<Fork> forks =
        Stream.of(ChainKind.values())
            .flatMap(
                kind ->
                    found
                        .proof()
                        .findFork(pair.id().chain(kind), pair.committee(), verifier)
                        .stream())
            .toList();
    if (forks.isEmpty() && !found.agree()) {
      throw OperatorError.cannotTell(
          "No fork of "
              + pair.id()
              + " is proven. Give two nodes or homes that have certified blocks of both chains at the same heights. The chains after an upgrade or a relaunch have another genesis, and contradict nothing.");
    }
    printForks(forks);
    if (!forks.isEmpty() && save.isPresent()) {
      HomeFiles.createFile(save.get(), found.proof().canonical().toArray(), false);
    }
    return forks.isEmpty() ? ExitCode.DONE : ExitCode.SAFETY_STOP;
  }

  private void printForks(List<Fork> forks) {
    record Named(Address address, Fork.Misconduct misconduct, long height, int round) {}
    record Found(
        ChainIdJson chain, BlockId one, BlockId other, List<Named> culprits, boolean namesEnough) {}
    record Report(List<Found> forks) {}
    List<String> lines = new ArrayList<>();
    List<Found> all = new ArrayList<>();
    for (Fork fork : forks) {
      ChainId chain = fork.one().chain();
      BlockId one = BlockId.of(fork.one());
      BlockId other = BlockId.of(fork.other());
      List<Named> named =
          Json.mapList(
              fork.culprits(),
              by ->
                  new Named(
                      new Address(chain.network(), by.key()),
                      by.misconduct(),
                      by.height(),
                      by.round()));
      lines.add(
          lenientFormat(
              "fork of %s: block %s (%s) contradicts block %s (%s)",
              chain, one.height(), one.hash().brief(), other.height(), other.hash().brief()));
      named.forEach(
          by ->
              lines.add(
                  lenientFormat(
                      "  %s  %s at height %s, round %s",
                      by.address(), by.misconduct(), by.height(), by.round())));
      lines.add(fork.describeWhetherCulpritsSuffice());
      all.add(new Found(ChainIdJson.of(chain), one, other, named, fork.namesEnough()));
    }
    print(
        forks.isEmpty()
            ? List.of("no fork: both show the same blocks, up to the lower height of each chain")
            : lines,
        new Report(all));
  }

  private static StateKey parseStateKey(String text) {
    String[] parts = text.split("/", -1);
    if (parts.length != 3) {
      throw OperatorError.usage(
          "--key needs the program, the mapping and the key, as in"
              + " credits.alpha/account/ADDRESS.");
    }
    return new StateKey(parts[0], parts[1], parts[2]);
  }

  private void printResult(ProvenEntry proven) {
    record Report(
        boolean verified,
        ChainIdJson chain,
        String program,
        String mapping,
        String key,
        Optional<StateValueJson> value,
        Optional<Bytes> canonical,
        @Json.Numeric long height,
        Hash block,
        Optional<Long> timeMillis,
        Optional<Long> splitHeight) {}
    StateKey at = proven.proof().at();
    ProofJson proof = proven.json().proof().orElseThrow();
    Optional<StateValueJson> value = proven.json().value();
    Optional<Long> time = proven.header().map(Header::timeMillis);
    Optional<Long> split =
        proven.split().map(one -> one.header().height()).filter(last -> last < proven.height());
    List<String> lines = new ArrayList<>();
    lines.add(
        lenientFormat(
            "verified: %s is %s at height %s of %s",
            at, value.isPresent() ? "present" : "absent", proven.height(), proven.trust().chain()));
    value.ifPresent(decoded -> flattenJson("value", Json.toTree(decoded)).forEach(lines::add));
    lines.add(
        time.map(millis -> "block " + proof.block() + " of " + Instant.ofEpochMilli(millis))
            .orElse("this is the genesis state, before the first block"));
    split.ifPresent(
        last ->
            lines.add(
                lenientFormat(
                    "certified by the %s of %s validators that remained after the upgrade at"
                        + " height %s",
                    proven.split().orElseThrow().stayers().size(),
                    proven.trust().committees().current().size(),
                    last)));
    print(
        lines,
        new Report(
            true,
            proof.chain(),
            at.program(),
            at.mapping(),
            at.key(),
            value,
            proof.value(),
            proven.height(),
            proof.block(),
            time,
            split));
  }

  /** Returns one line for each scalar in a JSON tree: its dotted path and its value. */
  private static Stream<String> flattenJson(String path, JsonNode json) {
    if (json.isArray()) {
      return Stream.iterate(0, i -> i < json.size(), i -> i + 1)
          .flatMap(i -> flattenJson(path + "." + i, json.path(i)));
    }
    return json.isObject()
        ? json.properties().stream()
            .flatMap(f -> flattenJson(path + "." + f.getKey(), f.getValue()))
        : Stream.of(path + " " + json.asString("null"));
  }
}
