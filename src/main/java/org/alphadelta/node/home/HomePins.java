package org.alphadelta.node.home;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * Relates a pin file to the chains that a home has. The pin file is the root of trust, but it never
 * chooses the chains: it must name a genesis on the home's own line of upgrades.
 *
 * <ul>
 *   <li>If it names the home's chains or earlier ones, it is used as it is. The node follows the
 *       upgrade certificates from there.
 *   <li>If it names later chains, it vouches for the home's chains too, because each genesis holds
 *       the hash of its predecessor. The node then runs as if its present genesis were pinned.
 * </ul>
 *
 * <p>This class only reads, so the node may be running.
 */
public final class HomePins {
  private static final Disk DISK = new ReadOnlyDisk();

  private final HomeLayout home;
  private final Pins pinned;

  /** {@code pinned} is the content of the home's pin file. */
  public HomePins(HomeLayout home, Pins pinned) {
    this.home = home;
    this.pinned = pinned;
  }

  /**
   * Returns the chains by which a start judges the pin file, or empty if the home has none. Without
   * {@code chains/current}, these are its newest chains. Mainnet chains count only if it has no
   * others, because the old build must first repeat the handover from the journal.
   */
  public static Optional<GenesisPairId> findPairToStart(HomeLayout home) {
    GenesisFiles files = GenesisFiles.read(DISK, home);
    return files
        .current()
        .or(
            () ->
                files.pairs().stream()
                    .map(GenesisSummary::pair)
                    .max(
                        Comparator.comparing(
                                (GenesisPairId pair) -> pair.network() != MainnetHandover.TARGET)
                            .thenComparing(GenesisPairId.BY_SUCCESSION)));
  }

  /**
   * Returns the pins with which the home runs or serves a pair of its chains, or empty if the pin
   * file is for other chains. They are never for a later generation than that pair.
   */
  public Optional<Pins> findFor(GenesisPairId pair) {
    Optional<GenesisSummary> held = findHeld(pair);
    if (pinned.isBeforePinnedGeneration(pair)) {
      return held.filter(any -> isPredecessorOfPinnedGenesis(pair))
          .map(genesis -> Pins.of(pair, genesis.committee()));
    }
    boolean fits =
        pinned.matchesGeneration(pair)
            ? pinned.isCompatibleWithPinnedGenesis(pair) && held.stream().allMatch(this::isPinned)
            : knownGeneses().anyMatch(this::isPinned);
    return fits ? Optional.of(pinned) : Optional.empty();
  }

  /** Like {@link #findFor}, but fails with exit code 2 if the pin file is for other chains. */
  public Pins resolveFor(GenesisPairId pair) {
    return findFor(pair).orElseThrow(() -> otherChainsError(pair));
  }

  /** Is empty for a damaged genesis, which the node fetches again. */
  private Optional<GenesisSummary> findHeld(GenesisPairId pair) {
    return knownGeneses().filter(known -> known.pair().equals(pair)).findFirst();
  }

  private boolean isPinned(GenesisSummary known) {
    return pinned.matchesGeneration(known.pair())
        && pinned.isCompatibleWithPinnedGenesis(known.pair())
        && pinned.governors().equals(known.committee().keys(Role.GOVERNOR));
  }

  /** Returns the geneses of the home's chains, and both sides of the upgrades that it knows. */
  private Stream<GenesisSummary> knownGeneses() {
    return Stream.concat(
        GenesisFiles.read(DISK, home).pairs().stream(),
        certificates()
            .flatMap(
                upgrade ->
                    Stream.of(
                        new GenesisSummary(UpgradeCertificates.source(upgrade), upgrade.founders()),
                        new GenesisSummary(
                            UpgradeCertificates.successor(upgrade.terms()),
                            upgrade.terms().successor()))));
  }

  private Stream<UpgradeCertificate> certificates() {
    return Stream.of(home, home.archive())
        .flatMap(layout -> new CertificateStore(DISK, layout).readAll().stream());
  }

  /**
   * Follows the hashes from the pinned genesis back to a pair. A header counts only by its own
   * hash, so it does not matter who has supplied it.
   */
  private boolean isPredecessorOfPinnedGenesis(GenesisPairId pair) {
    Map<Hash, GenesisHeader> headers = new HashMap<>();
    Stream.concat(
            certificates().map(upgrade -> upgrade.terms().alphaHeader()), proposedHeaders(pair))
        .forEach(header -> headers.put(header.hash(), header));
    Optional<Hash> link = pinned.genesis().map(GenesisPairId::alpha);
    while (link.isPresent() && !link.get().equals(pair.alpha())) {
      link = Optional.ofNullable(headers.get(link.get())).flatMap(GenesisHeader::predecessor);
    }
    return link.isPresent();
  }

  /** Rebuilds the Alpha headers of the upgrades that have been proposed for a pair. */
  private Stream<GenesisHeader> proposedHeaders(GenesisPairId source) {
    return new ParameterStore(DISK, home)
        .list().stream()
            .flatMap(
                cid -> DISK.read(home.parameters(cid), GenesisParameters.MAX_FILE_BYTES).stream())
            .flatMap(content -> GenesisParameters.CODEC.decode(content).toOptional().stream())
            .filter(parameters -> parameters.kind() == ChainKind.ALPHA)
            .map(
                parameters ->
                    GenesisGenerator.generateAlpha(parameters, Optional.of(source.alpha()))
                        .header());
  }

  private OperatorError otherChainsError(GenesisPairId pair) {
    String named =
        pinned
            .genesis()
            .filter(id -> !id.equals(pair))
            .map(GenesisPairId::toString)
            .orElse("other governors of " + pinned.network() + " g" + pinned.generation());
    return OperatorError.usage(
        lenientFormat(
            "%s runs %s, but %s names %s, and no upgrade in this home links the two. Put the"
                + " earlier pin file back, or get one with 'adn genesis pin' from a node of these"
                + " chains that you trust. To reach upgraded chains, then start the node and run"
                + " 'adn upgrade follow'. For any other chains, create a new home.",
            home.root(), pair, home.pins(), named));
  }
}
