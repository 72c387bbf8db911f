package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransferJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn block}: reads blocks from a node, and drops old ones. */
@Command(
    name = "block",
    subcommands = BlockCommand.Show.class,
    description = "Show blocks, and drop those of chains that the node has left.",
    footer = "  adn block show" + Examples.NODE)
public final class BlockCommand extends CommandGroup {

  @Command(
      name = "show",
      description =
          "Show a block with its transactions. Exits with 3 if the block is after the split of an upgrade.",
      footer = {
        "  adn block show" + Examples.NODE,
        "  adn block show 1 --chain delta --home node1 -o json"
      })
  static final class Show extends AdnCommand {
    @Parameters(
        paramLabel = "HEIGHT|HASH|latest",
        arity = "0..1",
        description = "The block (default: latest).")
    private String block = "latest";

    @Mixin private final NodeOption node = new NodeOption();

    @Option(names = "--chain", paramLabel = "alpha|delta", description = "Chain (default: alpha).")
    private ChainKind chain = ChainKind.ALPHA;

    @Option(
        names = "--generation",
        paramLabel = "NUMBER",
        description = "Generation of the chain, for a block from before an upgrade.")
    private Optional<Integer> generation = Optional.empty();

    @Option(
        names = "--pins",
        paramLabel = "FILE",
        description = "Verify the block from this pin file. Without it, the node is believed.")
    private Optional<Path> pins = Optional.empty();

    @Override
    protected int run() throws IOException, ConfigException {
      if (!block.matches("latest|[1-9][0-9]{0,17}|[0-9a-f]{64}")) {
        throw OperatorError.usage(
            "'" + block + "' names no block. Give a height from 1, a whole hash, or 'latest'.");
      }
      NodeLink link = new NodeLink(() -> node.publicClient(context()), OperatorErrors::of);
      String query = generation.map(number -> "?generation=" + number).orElse("");
      BlockJson claimed =
          link.client().get("/network/" + chain + "/block/" + block + query, BlockJson.class);
      BlockJson json =
          pins.isPresent() ? fetchProvenBlock(claimed, new ProvenChains(link, pins)) : claimed;
      print(toTable(json), json);
      return json.afterSplit().orElse(false) ? ExitCode.NO : ExitCode.DONE;
    }

    /** Takes only the block's place from the node's JSON. */
    private BlockJson fetchProvenBlock(BlockJson claimed, ProvenChains chains) {
      progress().showActivity("Verifying the block");
      ChainId running = chains.runningChain(chain);
      ProvenChain proven =
          chains.fetchProvenHead(
              generation
                  .filter(number -> number != running.generation())
                  .map(
                      number ->
                          new ChainId(
                              running.network(),
                              number,
                              chain,
                              claimed.header().chain().genesisHash()))
                  .orElse(running));
      long height = block.equals("latest") ? proven.head().height() : claimed.header().height();
      CommittedBlock found = proven.fetchProvenBlock(height);
      if (!List.of("latest", Long.toString(height), found.block().hash().hex()).contains(block)) {
        throw proven
            .reader()
            .falseAnswerError("wrong-block", "The answer is not block " + block + ".");
      }
      return BlockJson.of(found, proven.isAfterSplit(height));
    }

    private Table toTable(BlockJson block) {
      Header header = RemoteGenesis.decode(block.header().canonical(), Header.CODEC);
      Table table = new Table().row("block", header.height() + " of " + header.chain());
      if (block.afterSplit().orElse(false)) {
        table.row("status", "after the split, so its transfers do not count on the new chain");
      }
      String signatures =
          block
              .certificate()
              .map(own -> own.signatures().size() + ", in round " + own.round())
              .orElse("none on this node; a later block certifies this one");
      table
          .row("hash", header.hash())
          .row("time", Instant.ofEpochMilli(header.timeMillis()))
          .row("previous", header.previous())
          .row("state root", header.stateRoot())
          .rowIfPresent("inherits", header.inherited().map(root -> "accounts with root " + root))
          .rowIfPresent("anchor", header.anchor().map(at -> "alpha block " + at.height()))
          .rowIfPresent("upgrade", header.upgrade().map(id -> "activates proposal " + id))
          .row("proposer", block.header().proposer())
          .row("signatures", signatures)
          .row(
              "proof",
              pins.isPresent()
                  ? "verified from the pin file"
                  : "none; add --pins FILE to verify the node's answer")
          .row("transactions", block.transactions().size());
      block.transactions().forEach(one -> table.row("  " + one.id() + "  " + summary(one)));
      return table;
    }

    private static String summary(TransactionJson transaction) {
      return transaction.payload() instanceof TransferJson transfer
          ? lenientFormat(
              "%s from %s to %s",
              Quantities.formatCredits(transfer.amount()),
              transaction.sender(),
              transfer.recipient())
          : Json.toTree(transaction.payload()).path("type").asString("")
              + " by "
              + transaction.sender();
    }
  }
}
