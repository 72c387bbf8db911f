package org.alphadelta.cli.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.DropJson;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.ledger.pool.DropReasons;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn tx}: asks a running node on this machine to sign and send transactions. */
@Command(
    name = "tx",
    description = "Send transactions.",
    footer =
        "  adn tx transfer --home node1 --chain alpha --to "
            + "axtest1gs5expjsqj4punzg7nwszkqefsprfx7vvexdjmjqp63xnyv234gsrcaaje --amount 5")
public final class TxCommand extends CommandGroup {
  private TxCommand() {}

  public static CommandLine tree(CliContext context) {
    return new CommandLine(new TxCommand()).addSubcommand(new Transfer(context));
  }

  @Command(
      name = "transfer",
      description = {
        "Transfer credits from this validator's account.",
        "The account also pays the chain's transfer_fee, and its new_account_fee if the "
            + "recipient has no account yet. 'adn genesis show' prints both."
      },
      footer =
          "  adn tx transfer --home node1 --chain alpha --to "
              + "axtest1gs5expjsqj4punzg7nwszkqefsprfx7vvexdjmjqp63xnyv234gsrcaaje --amount 5 "
              + "--wait")
  static final class Transfer extends ContextCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Mixin private final SigningNodeOption signer = new SigningNodeOption();

    @Option(
        names = "--chain",
        required = true,
        paramLabel = "alpha|delta",
        description = "Chain on which to transfer.")
    private ChainKind chain = ChainKind.ALPHA;

    @Option(
        names = "--to",
        required = true,
        paramLabel = "ADDRESS",
        description = "Address of the recipient.")
    private Address to = new Address(NetworkId.DEVNET, PublicKey.of(new byte[PublicKey.LENGTH]));

    @Option(
        names = "--amount",
        required = true,
        paramLabel = "CREDITS",
        description = "Number of credits to transfer, at least 1.")
    private long amount;

    @Option(
        names = "--wait",
        description =
            "Wait until the transfer is in a finalized block. Exits with 3 if another transaction took its sequence number, and with 4 if the node dropped it for another reason.")
    private boolean wait;

    @Option(
        names = "--timeout",
        paramLabel = "SECONDS",
        description = "Time limit for --wait (default: 60). Exits with 4 if it is exceeded.")
    private int timeout = 60;

    Transfer(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      if (amount < 1) {
        throw OperatorError.usage("--amount must be at least 1 credit.");
      }
      TransferRequestJson request = new TransferRequestJson(chain, to.toString(), amount);
      Hash id = signer.admin().submit("/v1/admin/transfers", request);
      if (wait) {
        record Report(Hash transaction, long height) {}
        long height = included(id.hex());
        print("transaction " + id.hex() + " in block " + height, new Report(id, height));
      } else {
        print("transaction " + id.hex(), Map.of("transaction", id));
      }
      return ExitCode.DONE;
    }

    private long included(String id) throws ConfigException, IOException, InterruptedException {
      NodeHttpClient node = signer.publicPort(context);
      long rounds = Duration.ofSeconds(timeout).dividedBy(POLL_INTERVAL);
      for (long i = 0; i <= rounds; i++) {
        Optional<TransactionStatusJson> found =
            node.find(
                "/network/" + chain.label() + "/transaction/" + id, TransactionStatusJson.class);
        Optional<Long> height = found.flatMap(TransactionStatusJson::height);
        if (height.isPresent()) {
          return height.get();
        }
        Optional<DropJson> drop = found.flatMap(TransactionStatusJson::dropped);
        if (drop.isPresent()) {
          throw dropped(id, drop.get());
        }
        Thread.sleep(POLL_INTERVAL);
      }
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "Transaction "
              + id
              + " is not in a block after "
              + timeout
              + " s. It may still be included, so check before you send it again.");
    }

    /** Only a used sequence number proves that no node will include the transfer. */
    private static OperatorError dropped(String id, DropJson drop) {
      String what = "Transaction " + id + " was dropped (" + drop.reason() + "). " + drop.detail();
      return drop.reason().equals(DropReasons.SEQUENCE_USED.code())
          ? OperatorError.no(what)
          : new OperatorError(ExitCode.CANNOT_TELL, what + " " + drop.note());
    }
  }
}
