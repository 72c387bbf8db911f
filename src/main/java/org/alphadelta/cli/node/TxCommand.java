package org.alphadelta.cli.node;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.Quantities;
import org.alphadelta.cli.client.InclusionOption;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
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

    @Mixin private final InclusionOption inclusion = new InclusionOption();

    Transfer(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      if (amount < 1) {
        throw OperatorError.usage("--amount must be at least 1 credit.");
      }
      TransferRequestJson request = new TransferRequestJson(chain, to.toString(), amount);
      progress().busy("Waiting for the node");
      Hash id = signer.admin().submit("/v1/admin/transfers", request);
      Optional<Long> height =
          inclusion.isWanted()
              ? inclusion.await(signer.publicPort(context), chain, id).height()
              : Optional.empty();
      progress().erase();
      record Report(Hash transaction, Optional<Long> height) {}
      shell().say("sent " + Quantities.credits(amount) + " to " + names().of(to) + " on " + chain);
      print(
          "transaction " + id + height.map(block -> " in block " + block).orElse(""),
          new Report(id, height));
      return ExitCode.DONE;
    }
  }
}
