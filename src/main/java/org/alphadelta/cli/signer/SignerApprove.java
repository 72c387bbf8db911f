package org.alphadelta.cli.signer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.genesis.CertificateCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.access.SignerNames;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.ChainAdmission;
import org.alphadelta.signer.store.SignerHome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn signer approve}: allows a remote signer to sign one thing. */
@Command(
    name = "approve",
    description =
        "Allow a remote signer to sign a request, or to sign on the chains of a genesis or an upgrade certificate. Safe to use while the signer is running.",
    footer = {
      "  adn signer approve ID --home signer1",
      "  adn signer approve --genesis genesis.pair --home signer1",
      "  adn signer approve --certificate upgrade.certificate --home signer1"
    })
@ShowsAddresses
public final class SignerApprove extends AdnCommand {
  private static final Duration MAX_VALIDITY = Duration.ofDays(30);

  @Mixin private final SignerHomeOption directory = new SignerHomeOption();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "Id of a request, from 'adn signer approvals'.")
  private Optional<String> id = Optional.empty();

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "Approve attesting this genesis, and signing blocks on its two chains. For a signer's first chains.")
  private Optional<Path> genesis = Optional.empty();

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description = "Approve the same for the chains that this upgrade certificate leads to.")
  private Optional<Path> certificateFile = Optional.empty();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      description =
          "The approval expires after this time (default: 24h). A signed Yes does not expire.")
  private Duration validity = Duration.ofDays(1);

  @Override
  protected int run() throws IOException {
    if (Stream.of(id, genesis, certificateFile).filter(Optional::isPresent).count() != 1) {
      throw OperatorError.usage(
          "Give one of these: the ID of a request, --genesis FILE, or --certificate FILE.");
    }
    if (validity.isZero() || validity.compareTo(MAX_VALIDITY) > 0) {
      throw OperatorError.usage("--for must be more than 0 and at most 30d.");
    }
    SignerHome home = directory.requireHome();
    try (Approvals approvals = new Approvals(home)) {
      return reviewAndApprove(home, approvals);
    }
  }

  private int reviewAndApprove(SignerHome home, Approvals approvals) throws IOException {
    Optional<UpgradeCertificate> certificate =
        certificateFile.isPresent()
            ? Optional.of(readVerifiedCertificate(home, certificateFile.get()))
            : Optional.empty();
    Permission permission =
        genesis.isPresent()
            ? permissionForGenesis(home, genesis.get())
            : certificate
                .map(Permission::forCertificate)
                .orElseGet(
                    () -> SignerApprovals.requirePendingRequest(approvals, id.orElseThrow()));
    // The signer has checked this for its own requests, with the certificate that the node showed.
    if (permission.chains().isPresent() && id.isEmpty()) {
      ChainAdmission.requireSigningHistoryKnown(
          home, permission.chains().get(), certificate.stream().toList());
    }
    ValidatorNames known = SignerNames.readValidatorNames(home);
    permission
        .upgrade()
        .ifPresent(
            upgrade ->
                UpgradeReview.describe(home, upgrade)
                    .forEach(line -> printNote(known.nameFullAddressesIn(line))));
    confirmation.warnAndConfirm(
        shell(), "You are approving: " + known.nameFullAddressesIn(permission.sentence()));
    String expires = SignerApprovals.formatTime(approvals.approve(permission, validity));
    certificate.ifPresent(approvals::storeCertificate);
    print(
        "approved " + permission.id().hex() + " until " + expires,
        new SignerApprovals.InForce(
            permission.id(), permission.sentence(), false, Optional.of(expires)));
    return ExitCode.DONE;
  }

  private static Permission permissionForGenesis(SignerHome home, Path file) throws IOException {
    GenesisPair pair = InputFile.read(file, GenesisPair.CODEC);
    throwIfRejected(
        file,
        ChainAdmission.whyCannotServeGenesis(
                pair.id(), home.readSettings().network(), home.readChains())
            .or(() -> GenesisGenerator.check(pair)));
    return Permission.forGenesis(pair.id());
  }

  private static UpgradeCertificate readVerifiedCertificate(SignerHome home, Path file)
      throws IOException {
    UpgradeCertificate certificate = CertificateCommand.read(file);
    throwIfRejected(
        file,
        ChainAdmission.whyCannotFollowUpgrade(
                certificate, home.readSettings().network(), home.readChains())
            .or(() -> ChainAdmission.verify(certificate)));
    return certificate;
  }

  private static void throwIfRejected(Path file, Optional<Rejection> why) {
    if (why.isPresent()) {
      throw OperatorError.no(file + ": " + why.get().message());
    }
  }
}
