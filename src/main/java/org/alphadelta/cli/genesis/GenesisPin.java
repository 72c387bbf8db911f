package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.BlockPin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn genesis pin}: writes a pin file with the newest blocks of a trusted node. */
@Command(
    name = "pin",
    description =
        "Write a pin file that also names the newest Alpha and Delta blocks of a node that you "
            + "trust. Nodes and commands with that file refuse every history without those "
            + "blocks, so validator keys that left earlier cannot deceive them.",
    footer = "  adn genesis pin recent.json --node http://127.0.0.1:4180 --pins pins.json")
final class GenesisPin extends AdnCommand {
  @Parameters(paramLabel = "FILE", description = "Output file. Must not exist.")
  private Path file = Path.of("");

  @Option(
      names = "--node",
      required = true,
      paramLabel = "URL",
      description = "URL of the public port of a node that you trust, such as your own.")
  private URI node = URI.create("http://127.0.0.1");

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description = "Your present pin file. The node's history must follow from it.")
  private Optional<Path> pins = Optional.empty();

  private record PinnedJson(
      ChainKind chain, @Json.Numeric long height, Hash hash, Optional<Long> timeMillis) {}

  private record Report(String file, List<PinnedJson> blocks) {}

  @Override
  protected int run() throws IOException, ConfigException {
    NodeHttpClient client = NodeHttpClient.at(node);

    progress().showActivity("Asking the node");
    RemoteProofs proofs = RemoteProofs.of(client, pins);
    if (pins.isEmpty()) {
      printNote(RemoteGenesis.UNVERIFIED);
    }
    GenesisPair pair = proofs.client().pair();
    // Neither chain may be behind, or the pin would leave it to keys that have left the other.
    List<ProvenEntry> heads =
        isUpgradeWithoutBlocks(client, pair)
            ? List.of()
            : proofs
                .client()
                .repeatUntilNoNewHistory(
                    () -> Stream.of(ChainKind.values()).map(proofs::fetchProvenHead).toList());
    Map<ChainKind, BlockPin> blocks = new EnumMap<>(ChainKind.class);
    List<PinnedJson> shown = new ArrayList<>();
    for (ProvenEntry latest : heads) {
      ChainKind kind = latest.trust().chain().kind();
      BlockPin pin = latest.toBlockPin();
      blocks.put(kind, pin);
      shown.add(
          new PinnedJson(kind, pin.height(), pin.hash(), latest.header().map(Header::timeMillis)));
    }
    Pins recent = Pins.of(pair).withBlocks(blocks);
    HomeFiles.createFile(file, PinFile.format(recent), false);
    List<String> lines = new ArrayList<>(Json.mapList(shown, GenesisPin::formatPin));
    if (shown.isEmpty()) {
      lines.add("pinned the genesis of " + pair.id() + ", which has no block yet");
      printNote("note: to take a validator to these chains, run 'adn upgrade follow' on its home.");
    }
    lines.add("wrote " + file);
    print(lines, new Report(file.toString(), shown));
    return ExitCode.DONE;
  }

  /** The chains of an upgrade can prove no state, and have no Delta, before they have blocks. */
  private static boolean isUpgradeWithoutBlocks(NodeHttpClient client, GenesisPair pair) {
    return pair.alpha().header().predecessor().isPresent()
        && client.get("/network/alpha/height/latest", HeadJson.class).height() == 0;
  }

  private static String formatPin(PinnedJson block) {
    return lenientFormat(
        "pinned %s block %s of %s: %s",
        block.chain(),
        block.height(),
        block.timeMillis().map(at -> Instant.ofEpochMilli(at).toString()).orElse("the genesis"),
        block.hash().hex());
  }
}
