package org.alphadelta.cli.root;

import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.genesis.CertificateCommand;
import org.alphadelta.cli.node.ProofCommand;
import picocli.CommandLine.Command;

/** {@code adn verify}: checks what others claim about a network. */
@Command(
    name = "verify",
    subcommands = {ProofCommand.class, CertificateCommand.class},
    description = {
      "Verify a proof of a chain's state or of a fork, or an upgrade's certificate.",
      "See also 'adn journal verify', 'adn backup verify' and 'adn proposal show --verify'."
    },
    footer = {
      "  adn verify proof answers.json --genesis genesis.pair",
      "  adn verify certificate node1/signing/certificates/*.certificate --pins pins.json"
    })
final class VerifyCommand extends CommandGroup {}
