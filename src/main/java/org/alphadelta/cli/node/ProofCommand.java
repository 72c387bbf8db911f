package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.client.CertifiedHeader;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.tree.StateKey;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proof}: verifies saved Merkle proofs of a chain's state offline. */
@Command(
    name = "proof",
    description = "Verify Merkle proofs of a chain's state offline.",
    footer = "  adn proof verify answers.json --genesis genesis.pair")
public final class ProofCommand extends CommandGroup {
  private static final int MAX_BYTES = 16 << 20;

  private ProofCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new ProofCommand()).addSubcommand(new Verify(context.shell()));
  }

  /**
   * Verifies one Merkle proof of chain state. Exits with code 4 if the input file lacks the data
   * needed to determine which committee had to sign the block.
   */
  @Command(
      name = "verify",
      description =
          "Verify a Merkle proof that a state key has a given value, or is absent, at a "
              + "finalized block. FILE contains two JSON responses from any node: the key, "
              + "requested with ?proof=true, and the block at the proof's height. If an upgrade "
              + "has changed the validator set, add two more responses: the last block that the "
              + "genesis validator set signed, and the current validator set.",
      footer = "  adn proof verify answers.json --genesis genesis.pair")
  static final class Verify extends AdnCommand {
    @Parameters(
        paramLabel = "FILE",
        description = "File with the node's responses, or - for standard input.")
    private Path file = Path.of("");

    @Option(
        names = "--genesis",
        required = true,
        paramLabel = "FILE",
        description = "Genesis file that you trust. It names the chain's first validator set.")
    private Path genesis = Path.of("");

    Verify(Shell shell) {
      super(shell);
    }

    @Override
    protected int run() throws IOException {
      GenesisPair pair = InputFile.read(genesis, GenesisPair.CODEC);
      Failures.requireValid(genesis, GenesisGenerator.check(pair));
      List<JsonNode> responses = responses();
      JsonNode proven = one(responses, response -> response.has("proof"), "a proof");

      StateProof proof = RemoteGenesis.decoded(canonical(proven.path("proof")), StateProof.CODEC);
      ChainKind kind =
          proof.at().program().equals(Mappings.program(ChainKind.DELTA))
              ? ChainKind.DELTA
              : ChainKind.ALPHA;
      boolean hasNoBlock = proven.path("height").asText().equals("0");
      Trusted at =
          hasNoBlock ? Trusted.genesis(pair.of(kind)) : Trusted.of(header(pair, kind, responses));
      if (!proof.verify(at.stateRoot())) {
        throw no(
            lenientFormat(
                "the proof does not match the state root of block %s (%s).",
                at.height(), at.stateRoot()));
      }
      Optional<String> other = ShownProof.difference(proven, proof, at.stateRoot());
      if (other.isPresent()) {
        throw no(other.get());
      }
      printResult(proof, at);
      return ExitCode.DONE;
    }

    /**
     * The block against whose state root a Merkle proof is checked. It is either the genesis or a
     * block with a verified commit certificate.
     */
    private record Trusted(long height, Hash block, Hash stateRoot) {
      static Trusted of(Header header) {
        return new Trusted(header.height(), header.hash(), header.stateRoot());
      }

      static Trusted genesis(Genesis genesis) {
        return new Trusted(0, genesis.hash(), genesis.header().stateRoot());
      }
    }

    private Header header(GenesisPair pair, ChainKind kind, List<JsonNode> responses) {
      ChainId chain = pair.id().chain(kind);
      List<CertifiedHeader> blocks =
          responses.stream()
              .filter(response -> response.has("certificate"))
              .map(
                  block ->
                      CertifiedHeader.decode(
                          canonical(block.path("header")), canonical(block.path("certificate"))))
              .sorted(Comparator.comparingLong(block -> block.claimed().height()))
              .toList();
      if (blocks.isEmpty()) {
        throw no("none of the responses contains a certified block. See --help.");
      }
      Header claimed = blocks.getLast().claimed();
      if (claimed.committee().equals(pair.committee().hash())) {
        return certified(blocks.getLast(), chain, pair.committee());
      }
      if (blocks.size() == 1) {
        throw new OperatorError(
            ExitCode.CANNOT_TELL,
            lenientFormat(
                "%s: block %s is certified by committee %s, which is not the genesis committee."
                    + " Add that committee and the last block of the genesis committee to the"
                    + " file.",
                file, claimed.height(), claimed.committee().brief()));
      }
      Header last = certified(blocks.getFirst(), chain, pair.committee());
      return certified(blocks.getLast(), chain, remaining(last, claimed, responses));
    }

    private Committee remaining(Header last, Header later, List<JsonNode> responses) {
      JsonNode named = one(responses, response -> response.has("members"), "a committee");
      Committee remaining = RemoteGenesis.decoded(canonical(named), Committee.CODEC);
      if (!CertifiedHeader.handsOver(last, remaining, later)) {
        throw no(
            lenientFormat(
                "committee %s is not the committee that blocks %s and %s name.",
                remaining.hash().brief(), last.height(), later.height()));
      }
      return remaining;
    }

    private Header certified(CertifiedHeader block, ChainId chain, Committee committee) {
      return block.verified(block.claimed().height(), chain, committee, file);
    }

    /**
     * Returns the binary encoding of a saved node response, which the JSON holds as hex in its
     * {@code canonical} field. No other field is read, because a saved response may omit all
     * others.
     */
    private Bytes canonical(JsonNode json) {
      try {
        return Bytes.ofHex(json.path("canonical").asText(""));
      } catch (IllegalArgumentException e) {
        throw no("a 'canonical' field is not hexadecimal.");
      }
    }

    private List<JsonNode> responses() throws IOException {
      Bytes content = InputFile.bytes(file, MAX_BYTES);
      try (MappingIterator<JsonNode> values =
          new JsonMapper().readerFor(JsonNode.class).readValues(content.toArray())) {
        List<JsonNode> responses = new ArrayList<>();
        while (values.hasNextValue()) {
          responses.add(values.nextValue());
        }
        return responses;
      } catch (JsonProcessingException e) {
        throw no(
            "the content is not JSON. See --help for the responses that the file must "
                + "contain.");
      }
    }

    private JsonNode one(List<JsonNode> responses, Predicate<JsonNode> is, String expected) {
      return responses.stream()
          .filter(is)
          .findFirst()
          .orElseThrow(() -> no("none of the responses contains " + expected + ". See --help."));
    }

    private OperatorError no(String message) {
      return OperatorError.no(file + ": " + message);
    }

    private void printResult(StateProof proof, Trusted at) {
      record Report(
          boolean verified,
          String program,
          String mapping,
          String key,
          Optional<Bytes> value,
          @Json.Numeric long height,
          Hash block) {}
      StateKey key = proof.at();
      Report json =
          new Report(
              true,
              key.program(),
              key.mapping(),
              key.key(),
              proof.value(),
              at.height(),
              at.block());
      print(
          lenientFormat(
              "verified: %s is %s after block %s",
              proof.at(), proof.value().map(Bytes::hex).orElse("absent"), at.height()),
          json);
    }
  }
}
