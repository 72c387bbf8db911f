package org.alphadelta.node.swap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.config.IpfsKeys;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * Checks whether this machine could carry out an upgrade now. It leaves no files behind.
 *
 * @param freeSpaceMib the free disk space that the operator requires for the new chains, in MiB
 * @param isRunning whether the node runs
 */
public record Preflight(NodeEnvironment environment, int freeSpaceMib, boolean isRunning) {
  private static final long MIB = 1024 * 1024;

  public List<Check> runMachineChecks() {
    List<Check> checks = new ArrayList<>();
    HomeLayout home = environment.home();
    checks.add(checkWritable(home));
    for (Path volume : findVolumesOfNewChains(home)) {
      long free = Volumes.freeBytes(volume) / MIB;
      checks.add(
          new Check(
              volume.equals(home.root())
                  ? "disk"
                  : "disk of " + home.root().toAbsolutePath().relativize(volume),
              free >= freeSpaceMib ? Answer.OK : Answer.FAILS,
              "found " + free + " MiB free, expected at least " + freeSpaceMib));
    }
    return checks;
  }

  /**
   * The other folders, such as {@code signing/}, grow by kilobytes, and may be on a small volume.
   */
  private static List<Path> findVolumesOfNewChains(HomeLayout home) {
    return Stream.of(home.chains(), home.state())
        .map(Volumes::nearestExisting)
        .map(
            folder ->
                Volumes.volumeId(folder).equals(Volumes.volumeId(home.root()))
                    ? home.root()
                    : folder)
        .distinct()
        .toList();
  }

  /** After an upgrade to mainnet the old chains move to the archive, which may need a copy. */
  private Optional<Check> findArchiveProblem() {
    List<GenesisPairId> pairs =
        GenesisFiles.read(environment.disk(), environment.home()).pairs().stream()
            .map(GenesisSummary::pair)
            .toList();
    return MainnetHandover.findArchiveProblem(environment.disk(), environment.home(), pairs)
        .map(
            problem ->
                new Check("archive folder", Answer.FAILS, String.join(" ", problem.lines())));
  }

  private Check checkWritable(HomeLayout home) {
    WriteProbe probe = new WriteProbe(environment.disk(), home, WriteProbe.OF_COMMAND);
    try {
      probe.deleteLeftovers();
      probe.run(1);
      return new Check("home", Answer.OK, "every folder of " + home.root() + " can be written");
    } catch (DiskFailure failure) {
      return new Check(
          "home", Answer.FAILS, Obstacle.Kind.DISK_FAILED.label() + " at " + failure.getMessage());
    }
  }

  /** Checks that this build can run the network of an upgrade that needs no handover. */
  public static Check checkBuild(Predicate<NetworkId> runs, ProposalTerms terms) {
    return Obstacles.checkRunningBuild(runs, UpgradeCertificates.successor(terms))
        .map(obstacle -> new Check("build", Answer.FAILS, obstacle.sentence()))
        .orElseGet(() -> new Check("build", Answer.OK, "runs " + terms.targetNetwork()));
  }

  /**
   * Checks that this node has the two parameter files from which a proposal's Alpha and Delta
   * genesis blocks are generated. A missing file is fetched from the IPFS gateways, but not stored.
   * With both files, it rebuilds the genesis and checks the disk space.
   */
  public List<Check> runGenesisChecks(GenesisPairId source, ProposalTerms terms)
      throws IOException, InterruptedException {
    List<Check> checks = new ArrayList<>();
    if (Upgrade.isMainnetHandover(UpgradeCertificates.successor(terms))) {
      findArchiveProblem().ifPresent(checks::add);
    }
    Map<Cid, ParameterStore.Reading> found = new HashMap<>();
    checks.add(checkParameterFile("alpha parameters", terms.alphaParams(), found));
    checks.add(checkParameterFile("delta parameters", terms.deltaParams(), found));
    if (!found.keySet().containsAll(terms.parameterFiles())
        || checks.stream().anyMatch(c -> c.answer() == Answer.FAILS)) {
      checks.add(
          new Check(
              "genesis",
              Answer.NOT_YET,
              "cannot be rebuilt until both parameter files are present"));
      return checks;
    }
    SwapFiles files = new SwapFiles(environment);
    Rebuild rebuild =
        new Rebuild(environment, cid -> found.getOrDefault(cid, new ParameterStore.Absent()));
    switch (rebuild.rebuildAndVerify(source, terms)) {
      case RebuiltPair.Ready ready -> {
        checks.add(new Check("genesis", Answer.OK, "rebuilt as expected: " + ready.pair().id()));

        files
            .checkDiskSpace(source, ready.pair())
            .ifPresent(full -> checks.add(new Check("accounts", Answer.FAILS, full.sentence())));
      }
      case RebuiltPair.Obstructed(Obstacle obstacle) ->
          checks.add(
              new Check(
                  "genesis",
                  Obstacles.findMissingFile(obstacle).isPresent() ? Answer.NOT_YET : Answer.FAILS,
                  obstacle.sentence()));
    }
    return checks;
  }

  /** Checks a parameter file, and adds it to {@code found} if it matches its content id. */
  private Check checkParameterFile(String name, Cid cid, Map<Cid, ParameterStore.Reading> found)
      throws IOException, InterruptedException {
    Path file = environment.home().parameters(cid);
    if (!Files.exists(file)) {
      return fetchFromGateways(name, cid, found);
    }
    if (Files.size(file) > GenesisParameters.MAX_FILE_BYTES) {
      return new Check(name, Answer.FAILS, "found " + Files.size(file) + " bytes, expected " + cid);
    }
    Bytes content = Bytes.of(Files.readAllBytes(file));
    if (!cid.matches(content)) {
      return new Check(name, Answer.FAILS, "found " + Cid.ofContent(content) + ", expected " + cid);
    }
    found.put(cid, new ParameterStore.Found(content));
    return new Check(name, Answer.OK, cid.toString());
  }

  private Check fetchFromGateways(String name, Cid cid, Map<Cid, ParameterStore.Reading> found)
      throws InterruptedException {
    List<String> details = new ArrayList<>(List.of("found no file, expected " + cid));
    Optional<Gateways.Fetched> file =
        environment
            .gateways()
            .fetch(
                cid,
                failure -> details.add(failure.gateway() + " " + failure.fault().description()));
    if (file.isEmpty()) {
      details.add(
          "the node asks its peers, and then the IPFS gateways in " + IpfsKeys.GATEWAYS.key());
      return new Check(name, Answer.NOT_YET, String.join("; ", details));
    }
    found.put(cid, new ParameterStore.Found(file.get().content()));
    // A running node refuses a Yes until it has stored the file itself.
    return new Check(
        name,
        isRunning ? Answer.NOT_YET : Answer.OK,
        cid + " is on the IPFS gateway " + file.get().gateway() + ", but not yet in the home");
  }
}
