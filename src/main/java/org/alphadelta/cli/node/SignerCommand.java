package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.signer.SignerAdd;
import org.alphadelta.cli.signer.SignerAddKey;
import org.alphadelta.cli.signer.SignerApprovals;
import org.alphadelta.cli.signer.SignerApprove;
import org.alphadelta.cli.signer.SignerInit;
import org.alphadelta.cli.signer.SignerLeave;
import org.alphadelta.cli.signer.SignerLogCommand;
import org.alphadelta.cli.signer.SignerServe;
import org.alphadelta.cli.signer.SignerWithdraw;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHistory;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;
import org.alphadelta.storage.signing.StateClaim;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code adn signer}: runs a remote signer, shows what a validator has signed, and recovers a lost
 * signing state.
 */
@Command(
    name = "signer",
    subcommands = {
      SignerInit.class,
      SignerServe.class,
      SignerApprovals.class,
      SignerApprove.class,
      SignerWithdraw.class,
      SignerLogCommand.class,
      SignerAddKey.class,
      SignerAdd.class,
      SignerLeave.class,
      SignerCommand.Status.class,
      SignerRecover.class,
      SignerAdopt.class,
      SignerStop.class
    },
    description =
        "Run a remote signer, show what a validator has signed, or recover a lost signing state.",
    footer = "  adn signer status --home node1")
public final class SignerCommand extends CommandGroup {

  @Command(
      name = "status",
      description =
          "For every key and chain, show the last signature, the mark (the height above "
              + "which the key may never sign) and the attestations (signatures over genesis "
              + "hashes). Works on a node's home and on a remote signer's directory, also while they run.",
      footer = {"  adn signer status --home node1", "  adn signer status --home node1 -o json"})
  static final class Status extends AdnCommand {

    @Mixin private final HomeOption home = new HomeOption();

    @Override
    protected int run() throws IOException, ConfigException, KeyFileException {
      SignerHome remote = SignerHome.locate(home.path());
      if (remote.exists()) {
        return printSignerStatus(remote);
      }
      record Report(String owner, @JsonUnwrapped Record signed) {}
      NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
      HomeLayout layout = config.home();
      SigningReport report =
          new SigningReport(new SigningFolder(layout).readEntriesAndMissingStates());
      SigningHold.of(layout).reason().ifPresent(reason -> printNote("note: " + reason));
      HomeFiles.findHomeSigning(config)
          .ifPresent(state -> printRecoveryAdviceIfNeeded(layout, state.readHistory()));
      String owner = config.hasSeparateSigner() ? "signer" : "home";
      Table table = new Table().row("owner", "the " + owner + " has the signing state");
      print(report.addRowsTo(table), new Report(owner, report.toJson()));
      return report.hasDamage() ? ExitCode.SAFETY_STOP : ExitCode.DONE;
    }

    private void printRecoveryAdviceIfNeeded(HomeLayout layout, SigningHistory history) {
      StateClaim claim = new StateClaim(new ReadOnlyDisk(), layout);
      if (!history.knowsAllSignatures()) {
        printNote("note: " + SigningOrigin.recoveryAdvice(layout));
      } else if (claim.isCopy()) {
        printNote("note: " + claim.describeCopy());
      } else if (history.recoveryCutoffMillis() > 0) {
        printNote(
            "note: the chains of "
                + (history.recoveryCutoffMillis() == Recovery.UNDATED
                    ? "every later upgrade"
                    : "an upgrade that activated before "
                        + Instant.ofEpochMilli(history.recoveryCutoffMillis()))
                + " have signing disabled, unless they are listed below. To sign there, run 'adn signer recover' with one of their nodes.");
      }
    }

    private int printSignerStatus(SignerHome remote) throws KeyFileException {
      Optional<String> name = remote.readSettings().sharedAs();
      Optional<StateSharing.Status> seen =
          name.isPresent() ? Optional.of(new StateSharing(remote).inspect()) : Optional.empty();
      Optional<SignerHome.View> shared = seen.map(StateSharing.Status::view);
      ValidatorState state = shared.map(SignerHome.View::validator).orElseGet(remote::readState);
      Optional<String> obstacle = shared.flatMap(SignerHome.View::obstacle);
      if (obstacle.isPresent()) {
        printNote(
            "note: " + obstacle.get() + " Below is the last state that this signer has seen.");
      } else if (state.hasMovedAway()) {
        printNote("note: " + state.suspension().orElseThrow().message());
      } else {
        printRecoveryAdviceIfNeeded(remote.layout(), state.history());
      }
      record EtcdMembers(
          int total,
          int healthy,
          long usedBytes,
          long quotaBytes,
          List<MemberStates.Member> each) {}
      record Etcd(
          String signer,
          List<ValidatorState.ListedSigner> signers,
          EtcdMembers members,
          Optional<String> obstacle) {}
      record Report(
          PublicKey linkKey,
          List<PublicKey> keys,
          int awaitingApproval,
          @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Etcd> etcd,
          @JsonUnwrapped Record signed) {}
      List<SigningFolder.Entry> entries =
          new ArrayList<>(new SigningFolder(remote.layout()).readEntries());
      shared.stream()
          .flatMap(view -> view.chains().stream())
          .forEach(one -> entries.add(new SigningFolder.State(remote.root(), one.record())));
      entries.removeIf(SigningFolder.Attested.class::isInstance); // the state has them all
      state
          .attestations()
          .forEach(one -> entries.add(new SigningFolder.Attested(remote.root(), one)));
      SigningReport signed = new SigningReport(entries);
      Optional<MemberStates> members = seen.map(StateSharing.Status::members);
      Report report =
          new Report(
              remote.readLinkKey().publicKey(),
              remote.readSettings().publicKeys(),
              state.requests().size(),
              members.map(
                  all ->
                      new Etcd(
                          name.orElseThrow(),
                          state.signers(),
                          new EtcdMembers(
                              all.total(),
                              all.healthy(),
                              all.usedBytes(),
                              all.quotaBytes(),
                              all.each()),
                          obstacle)),
              signed.toJson());
      Table table =
          new Table()
              .row("link key", report.linkKey().hex())
              .rows("key", Json.mapList(report.keys(), PublicKey::hex))
              .row("requests", report.awaitingApproval() + " awaiting approval");
      members.ifPresent(all -> addEtcdRows(table, name.orElseThrow(), state.signers(), all));
      print(signed.addRowsTo(table), report);
      if (signed.hasDamage()) {
        return ExitCode.SAFETY_STOP;
      }
      return obstacle.isPresent() ? ExitCode.NOT_READY : ExitCode.DONE;
    }

    private static void addEtcdRows(
        Table table, String own, List<ValidatorState.ListedSigner> signers, MemberStates etcd) {
      table.row(
          "etcd",
          lenientFormat(
              "%s of %s members work; %s of %s MiB are used",
              etcd.healthy(), etcd.total(), etcd.usedBytes() >> 20, etcd.quotaBytes() >> 20));
      for (MemberStates.Member one : etcd.each()) {
        table.row(
            "member",
            one.name() + " " + one.state().phrase() + (one.isLeader() ? ", and leads" : ""));
      }
      for (ValidatorState.ListedSigner one : signers) {
        table.row(
            "signer",
            one.name()
                + (one.name().equals(own) ? " (this)" : "")
                + one.keys().reversed().stream()
                    .findFirst()
                    .map(key -> ", newest key " + key.brief())
                    .orElse(""));
      }
    }
  }
}
