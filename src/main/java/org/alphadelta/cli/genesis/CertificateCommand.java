package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.MinHeightOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.WrongPins;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.storage.genesis.CertificateStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn verify certificate}: verifies upgrade certificates. It works offline and needs no node
 * directory.
 */
@Command(
    name = "certificate",
    description =
        "Verify upgrade certificates from a pin file. Exits with 3 if one is invalid, or 10 if two contradict each other. Without --pins, it only shows them, and exits with 4.",
    footer = "  adn verify certificate upgrade.certificate --pins genesis0/pins.json")
public final class CertificateCommand extends AdnCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Upgrade certificates, one for each upgrade, in any order.")
  private List<Path> files = List.of();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description = "Pin file with the governors that you trust.")
  private Optional<Path> pins = Optional.empty();

  @Option(
      names = "--proposal",
      paramLabel = "ID",
      description =
          "Exit with 3 unless the last upgrade is the one with this proposal id. Give all 64 digits, because a few can be forged.")
  private Optional<Hash> proposal = Optional.empty();

  @Mixin private final MinHeightOption minHeight = new MinHeightOption();

  private record Upgrade(
      String source,
      Hash proposalId,
      long activationHeight,
      Hash activationBlock,
      String target,
      int foundingGovernors,
      int attestations,
      int validatorChanges,
      int governors,
      int yesVotes,
      int stayers) {
    static Upgrade of(UpgradeCertificate certificate) {
      return new Upgrade(
          certificate.source().chain().toString(),
          certificate.proposal(),
          certificate.activation().height(),
          certificate.activation().hash(),
          UpgradeCertificates.successor(certificate.terms()).toString(),
          certificate.founders().keys(Role.GOVERNOR).size(),
          certificate.attestations().size(),
          certificate.changes().size(),
          certificate.committee().keys(Role.GOVERNOR).size(),
          certificate.yesVotes().size(),
          certificate.stayers().size());
    }

    String sentence() {
      String changes = ", after " + Quantities.formatCount(validatorChanges, "validator change");
      return lenientFormat(
          "the upgrade at height %s of %s led to %s by proposal %s%s",
          activationHeight, source, target, proposalId, validatorChanges == 0 ? "" : changes);
    }
  }

  private record Report(boolean verified, List<Upgrade> upgrades) {}

  @Override
  protected int run() throws IOException, ConfigException {
    Optional<Pins> pinned = PinFile.read(pins);
    List<UpgradeCertificate> certificates = new ArrayList<>();
    for (Path file : files) {
      certificates.add(read(file));
    }
    if (pinned.isEmpty()) {
      return printUnverified(Json.mapList(certificates, Upgrade::of));
    }
    SignatureVerifier verifier = new VerifiedSignatures(Ed25519.verifier());
    Trust trust = Trust.of(pinned.get()).withCertificates(certificates, verifier);
    if (trust.findConflictingCertificates().isPresent()) {
      Succession.Contradiction both = trust.findConflictingCertificates().get();
      throw OperatorError.safetyStop(
          lenientFormat(
              "%s, in %s and %s. %s Run 'adn genesis pin' on a node that you trust to decide between them.",
              both.sentence(),
              files.get(certificates.indexOf(both.one())),
              files.get(certificates.indexOf(both.other())),
              both.describeCulprits(verifier)));
    }
    LightClient.throwIfRejected(trust.findDispute(), pins.orElseThrow());
    return verifyAndPrint(certificates, trust);
  }

  private int printUnverified(List<Upgrade> upgrades) {
    Table table = new Table();
    upgrades.forEach(upgrade -> table.rowsFromFields(upgrade).row(""));
    print(table.row("NOT VERIFIED: add --pins FILE"), new Report(false, upgrades));
    return ExitCode.CANNOT_TELL;
  }

  private int verifyAndPrint(List<UpgradeCertificate> all, Trust trust) {
    Succession line = trust.upgradesFromPinnedGeneration();
    for (int i = 0; i < all.size(); i++) {
      if (!line.certificates().contains(all.get(i))) {
        throw OperatorError.no(
            files.get(i)
                + " is not part of the verified sequence of upgrades: "
                + describeRejection(all.get(i), trust));
      }
    }
    UpgradeCertificate last = line.certificates().getLast();
    Path file = files.get(all.indexOf(last));
    if (proposal.filter(id -> !id.equals(last.proposal())).isPresent()) {
      throw OperatorError.no(
          lenientFormat(
              "%s: found proposal %s, expected %s.", file, last.proposal(), proposal.get()));
    }
    minHeight.requireReached(last.activation().height(), file);
    List<Upgrade> upgrades = Json.mapList(line.certificates(), Upgrade::of);
    print(Json.mapList(upgrades, one -> "verified: " + one.sentence()), new Report(true, upgrades));
    return ExitCode.DONE;
  }

  /** Judges a certificate by the governors of its own generation, if the line reaches it. */
  private String describeRejection(UpgradeCertificate certificate, Trust trust) {
    Succession line = trust.upgradesFromPinnedGeneration();
    if (line.pinned().isBeforePinnedGeneration(certificate.source().chain())) {
      return "it is of a generation before the pinned one. Leave it out, or use an older pin file.";
    }
    if (line.certificates().isEmpty()) {
      Optional<String> wrong =
          WrongPins.describeMismatch(
              certificate.source().chain(),
              certificate.founders(),
              line.pinned(),
              pins.orElseThrow());
      if (wrong.isPresent()) {
        return wrong.get() + " After several upgrades, give the certificates of all of them.";
      }
    }
    Succession before =
        Optional.of(certificate)
            .filter(one -> !one.attestations().isEmpty())
            .flatMap(one -> line.findPrefixTo(UpgradeCertificates.source(one)))
            .orElse(line);
    return switch (UpgradeCertificates.verify(
        certificate,
        before.newestPins(),
        before.newestPair(),
        new VerifiedSignatures(Ed25519.verifier()))) {
      case UpgradeVerdict.Refused refused -> refused.rejection().sentence();
      case UpgradeVerdict.Verified valid ->
          trust
              .checkAgainstPinsAndOwnHistory(certificate.history())
              .map(Rejection::sentence)
              .orElse("the same upgrade was given twice");
    };
  }

  /**
   * Reads an upgrade certificate from a file. The file holds either plain canonical bytes or the
   * format in which a node stores certificates under {@code signing/certificates}.
   */
  public static UpgradeCertificate read(Path file) throws IOException {
    Bytes found = InputFile.readBytes(file, CertificateStore.MAX_FILE_BYTES);
    return UpgradeCertificate.CODEC
        .decode(CertificateStore.extractCertificateBytes(found).orElse(found))
        .orThrow(
            why ->
                file.toString().endsWith(CertificateStore.SUFFIX)
                    ? OperatorError.no(lenientFormat("%s is damaged (%s).", file, why.sentence()))
                    : OperatorError.usage(
                        lenientFormat(
                            "%s is incomplete or is not an upgrade certificate (%s).",
                            file, why.sentence())));
  }
}
