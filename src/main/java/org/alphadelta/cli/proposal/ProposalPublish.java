package org.alphadelta.cli.proposal;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.ipfs.KuboClient;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.proposal.ParameterFiles;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal publish}: puts both parameter files on the operator's IPFS node. */
@Command(
    name = "publish",
    description =
        "Store and pin the two parameter files of an upgrade on your IPFS node, through Kubo's "
            + "RPC API. Nodes with adn.ipfs.gateways can then fetch them. Exits with 5 if the API "
            + "cannot be reached, or 3 if it refuses.",
    footer = {
      "  adn proposal publish --params next",
      "  adn proposal publish 5f0c93ab --home node1 --api http://127.0.0.1:5001"
    })
final class ProposalPublish extends AdnCommand {
  private static final int MAX_SECRET_BYTES = 16 * 1024;

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "Proposal id, or its first digits. Needs --home.")
  private Optional<HashPrefix> id = Optional.empty();

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = "Home directory of a running or stopped node that knows the proposal.")
  private Optional<Path> home = Optional.empty();

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description =
          "Directory with alpha.params and delta.params, as written by 'adn genesis create' "
              + "(default with ID: the home's params directory).")
  private Optional<Path> params = Optional.empty();

  @Option(
      names = "--api",
      paramLabel = "URL",
      description = "URL of Kubo's RPC API (default: http://127.0.0.1:5001).")
  private URI api = URI.create("http://127.0.0.1:5001");

  @Option(
      names = "--api-secret-file",
      paramLabel = "FILE",
      description =
          "File whose first line is an AuthSecret from Kubo's API.Authorizations, such as "
              + "bearer:TOKEN or basic:USER:PASSWORD.")
  private Optional<Path> secretFile = Optional.empty();

  @Override
  protected int run() throws IOException, InterruptedException {
    KuboClient kubo =
        new KuboClient(
            GatewayOption.parseUrl("--api", api), readApiSecret(), shell().environment());
    List<GenesisParameters> files =
        id.isPresent() ? readProposalParameters(id.get()) : readDirectoryParameters();
    progress().showActivity("Publishing");
    record Published(ChainKind chain, Cid cid, int bytes, boolean accountsFromPeers) {}
    record Report(List<Published> files) {}
    List<Published> published = new ArrayList<>();
    for (GenesisParameters file : files) {
      Cid cid = kubo.put(file.canonical());
      published.add(
          new Published(file.kind(), cid, file.canonical().length(), file.stored().isPresent()));
    }
    print(
        Json.mapList(
            published,
            one -> lenientFormat("pinned %s %s (%s bytes)", one.chain(), one.cid(), one.bytes())),
        new Report(published));
    if (published.stream().anyMatch(Published::accountsFromPeers)) {
      printNote(
          "note: the accounts of this genesis are stored separately, and are not published."
              + " Nodes fetch them from their peers.");
    }
    return ExitCode.DONE;
  }

  private Optional<String> readApiSecret() throws IOException {
    if (secretFile.isEmpty()) {
      return Optional.empty();
    }
    String text = InputFile.readText(secretFile.get(), MAX_SECRET_BYTES);
    return Optional.of(text.lines().findFirst().orElse("").strip());
  }

  /** Decodes the files, so that nothing else is made public by mistake. */
  private List<GenesisParameters> readDirectoryParameters() throws IOException {
    Path directory = params.orElseThrow(ProposalPublish::missingSourceError);
    List<GenesisParameters> files = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      Path file = directory.resolve(kind + ".params");
      if (!Files.exists(file)) {
        throw OperatorError.usage(
            file + " does not exist. Give --params the directory that 'adn genesis create' wrote.");
      }
      files.add(ParameterFiles.read(file));
    }
    return files;
  }

  private List<GenesisParameters> readProposalParameters(HashPrefix typed) throws IOException {
    Path root = home.orElseThrow(ProposalPublish::missingSourceError);
    List<Proposal> known =
        Json.mapList(
            Journal.ofHome(root, context())
                .readEvents(Streams.GOVERNOR, ProposalRecorded.class, context().codecs()),
            ProposalRecorded::proposal);
    Optional<Hash> wanted = typed.findUniqueMatch(Json.mapList(known, Proposal::id));
    Proposal proposal =
        known.stream()
            .filter(one -> wanted.equals(Optional.of(one.id())))
            .findFirst()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        lenientFormat(
                            "unknown-proposal: the journal of %s has no proposal %s. A new"
                                + " proposal appears with the next block.",
                            root, typed)));
    Path directory = params.orElseGet(() -> HomeFiles.requireHome(root).parameters());
    List<GenesisParameters> files = new ArrayList<>();
    for (Cid cid : proposal.terms().parameterFiles()) {
      files.add(ParameterFiles.readByCid(directory, cid));
    }
    return files;
  }

  private static OperatorError missingSourceError() {
    return OperatorError.usage("Give either --params DIR, or a proposal id and --home DIR.");
  }
}
