package org.alphadelta.cli.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.JsonText;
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
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proof}: checks what a node says of a chain's state, without a node. */
@Command(
    name = "proof",
    description = "Check proofs of a chain's state.",
    footer = {"Examples:", "  adn proof verify answers.json --genesis genesis.pair", ""})
public final class ProofCommand extends CommandGroup {
  private static final int MOST_BYTES = 16 << 20;

  private ProofCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new ProofCommand()).addSubcommand(new Verify(context.shell()));
  }

  /** Exit code 4 when nothing in the file names the committee that certified the header. */
  @Command(
      name = "verify",
      description =
          "Check that a key has a value, or none, in the state after a block that the chain's"
              + " committee certified. FILE has two answers of any node, one after the other: the"
              + " key with ?proof=true, and the block at the proof's height. After a split"
              + " it also has the last block of the genesis committee, and the committee now.",
      footer = {"Examples:", "  adn proof verify answers.json --genesis genesis.pair", ""})
  static final class Verify extends AdnCommand {
    @Parameters(paramLabel = "FILE", description = "The answers; - reads standard input.")
    private Path file = Path.of("");

    @Option(
        names = "--genesis",
        required = true,
        paramLabel = "FILE",
        description = "Genesis pair that is trusted; it names the committee.")
    private Path genesis = Path.of("");

    Verify(Shell shell) {
      super(shell);
    }

    @Override
    protected int run() throws IOException {
      GenesisPair pair = InputFile.read(genesis, GenesisPair.CODEC);
      Failures.requireValid(genesis, GenesisGenerator.check(pair));
      List<JsonNode> answers = answers();
      JsonNode proven = one(answers, answer -> answer.has("proof"), "an answer with a proof");

      StateProof proof =
          RemoteGenesis.decoded(proven.path("proof").path("canonical"), StateProof.CODEC);
      ChainKind kind =
          proof.at().program().equals(Mappings.program(ChainKind.DELTA))
              ? ChainKind.DELTA
              : ChainKind.ALPHA;
      boolean hasNoBlock = proven.path("height").asText().equals("0");
      Trusted at =
          hasNoBlock ? Trusted.genesis(pair.of(kind)) : Trusted.of(header(pair, kind, answers));
      if (!proof.verify(at.stateRoot())) {
        throw no(
            "a proof that does not lead to the state root of block " + at.height(),
            "one that leads to " + at.stateRoot());
      }
      Optional<ShownProof.Difference> other = ShownProof.difference(proven, proof, at.stateRoot());
      if (other.isPresent()) {
        throw no(other.get().found(), other.get().expected());
      }
      tell(proof, at);
      return ExitCode.DONE;
    }

    /** A certified block, or the genesis. */
    private record Trusted(long height, Hash block, Hash stateRoot) {
      static Trusted of(Header header) {
        return new Trusted(header.height(), header.hash(), header.stateRoot());
      }

      static Trusted genesis(Genesis genesis) {
        return new Trusted(0, genesis.hash(), genesis.header().stateRoot());
      }
    }

    private Header header(GenesisPair pair, ChainKind kind, List<JsonNode> answers) {
      ChainId chain = pair.id().chain(kind);
      List<JsonNode> blocks =
          answers.stream()
              .filter(answer -> answer.has("certificate"))
              .sorted(Comparator.comparingLong(block -> CertifiedHeader.claimed(block).height()))
              .toList();
      if (blocks.isEmpty()) {
        throw no(answers.size() + " answers without one", "a certified block");
      }
      Header claimed = CertifiedHeader.claimed(blocks.getLast());
      if (claimed.committee().equals(pair.committee().hash())) {
        return certified(blocks.getLast(), chain, pair.committee());
      }
      if (blocks.size() == 1) {
        throw new OperatorError(
            ExitCode.CANNOT_TELL,
            file
                + ": found block "
                + claimed.height()
                + " of committee "
                + claimed.committee().brief()
                + ", expected that committee and the last block of the genesis committee beside"
                + " it");
      }
      Header last = certified(blocks.getFirst(), chain, pair.committee());
      return certified(blocks.getLast(), chain, stayers(last, claimed, answers));
    }

    private Committee stayers(Header last, Header later, List<JsonNode> answers) {
      JsonNode named = one(answers, answer -> answer.has("members"), "a committee");
      Committee stayers = RemoteGenesis.decoded(named.path("canonical"), Committee.CODEC);
      if (!CertifiedHeader.handsOver(last, stayers, later)) {
        throw no(
            "committee " + stayers.hash().brief() + " for block " + later.height(),
            "the one that this block and block " + last.height() + " name");
      }
      return stayers;
    }

    private Header certified(JsonNode block, ChainId chain, Committee committee) {
      return CertifiedHeader.of(
          block, CertifiedHeader.claimed(block).height(), chain, committee, file);
    }

    private List<JsonNode> answers() throws IOException {
      Bytes content = InputFile.bytes(file, MOST_BYTES);
      try (MappingIterator<JsonNode> values =
          new JsonMapper().readerFor(JsonNode.class).readValues(content.toArray())) {
        List<JsonNode> answers = new ArrayList<>();
        while (values.hasNextValue()) {
          answers.add(values.nextValue());
        }
        return answers;
      } catch (JsonProcessingException e) {
        throw no("something else than JSON", "two answers of a node");
      }
    }

    private JsonNode one(List<JsonNode> answers, Predicate<JsonNode> is, String expected) {
      return answers.stream()
          .filter(is)
          .findFirst()
          .orElseThrow(() -> no(answers.size() + " answers without one", expected));
    }

    private OperatorError no(String found, String expected) {
      return OperatorError.no(file.toString(), found, expected);
    }

    private void tell(StateProof proof, Trusted at) {
      ObjectNode json = JsonText.object();
      json.put("verified", true);
      json.put("program", proof.at().program());
      json.put("mapping", proof.at().mapping());
      json.put("key", proof.at().key());
      json.put("value", proof.value().map(Bytes::hex).orElse(null));
      json.put("height", at.height());
      json.put("block", at.block().hex());
      print(
          "verified: "
              + proof.at()
              + " is "
              + proof.value().map(Bytes::hex).orElse("absent")
              + " after block "
              + at.height(),
          json);
    }
  }
}
