package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The chains of one untrusted node, followed through its restarts and upgrades. Trust begins at a
 * pin file, or else at the genesis that the node runs at first. It moves only forwards, and only
 * through upgrade certificates. Not thread-safe.
 */
public final class ProvenChains {
  private static final PublicKey ANYBODY = PublicKey.of(new byte[PublicKey.LENGTH]);

  private final NodeLink link;
  private final Optional<Pins> pins;
  private final Map<Hash, RemoteProofs> earlier = new HashMap<>();
  private RemoteProofs running;

  /** Fetches the node's genesis. Fails with exit code 3 if the pin file does not lead to it. */
  public ProvenChains(NodeLink link, Optional<Path> pinFile) throws ConfigException {
    this.link = link;
    this.pins = PinFile.read(pinFile);
    this.running = RemoteProofs.of(link.client(), pinFile);
  }

  public NodeHttpClient node() {
    return link.client();
  }

  public boolean hasPinFile() {
    return pins.isPresent();
  }

  /** Returns the pair that the node ran at the last {@link #reconnectAndFollowUpgrade}. */
  public GenesisPair pair() {
    return running.client().pair();
  }

  public ChainId runningChain(ChainKind kind) {
    return pair().id().chain(kind);
  }

  public boolean isRunning(ChainId chain) {
    return runningChain(chain.kind()).equals(chain);
  }

  public ChainReader reader(ChainId chain) {
    return new ChainReader(node(), chain);
  }

  /**
   * Follows a restart or an upgrade. Fails with exit code 3 if no certificate leads to the new
   * pair.
   */
  public void reconnectAndFollowUpgrade() {
    PairJson now = link.sendRequest(node -> node.get("/network/genesis/hash", PairJson.class));
    if (!running.node().equals(node())) {
      running = new RemoteProofs(node(), running.client());
      earlier.clear();
    }
    if (!now.equals(PairJson.of(pair().id()))) {
      GenesisPair next = RemoteGenesis.fetchPair(node());
      Optional<String> relaunch = WrongPins.explainRelaunch(next, Pins.of(pair()));
      if (relaunch.isPresent()) {
        throw OperatorError.no(node() + ": " + relaunch.get());
      }
      running.client().addCertificates(RemoteGenesis.fetchUpgradeCertificates(node()));
      LightClient client =
          running
              .client()
              .forSuccessor(next)
              .orElseThrow(
                  () ->
                      OperatorError.no(
                          lenientFormat(
                              "%s: unproven-upgrade: No certificate leads from %s to %s.",
                              node(), pair().id(), next.id())));
      running = new RemoteProofs(node(), client);
    }
  }

  /**
   * Proves the newest block of the running chain or of an earlier one. Fails like {@link
   * RemoteProofs#fetchProvenEntry}.
   */
  public ProvenChain fetchProvenHead(ChainId chain) {
    return fetchProvenHead(chain, ANYBODY);
  }

  /** Like {@link #fetchProvenHead(ChainId)}, and proves an account too. */
  public ProvenChain fetchProvenHead(ChainId chain, PublicKey owner) {
    RemoteProofs proofs =
        isRunning(chain)
            ? running
            : earlier.computeIfAbsent(
                chain.genesis(), hash -> running.forPredecessor(fetchEarlierPair(chain)));
    ChainReader reader = reader(chain);
    return new ProvenChain(
        reader, proofs.client(), owner, proofs.fetchProvenEntry(reader.accountKey(owner)));
  }

  private GenesisPair fetchEarlierPair(ChainId chain) {
    if (pins.filter(known -> known.isBeforePinnedGeneration(chain)).isPresent()) {
      throw OperatorError.cannotTell(
          "The pin file is newer than "
              + chain
              + ", and proves nothing about it. Use a pin file of that generation.");
    }
    return RemoteGenesis.fetchEarlierPair(node(), chain.network(), chain.generation())
        .filter(pair -> pair.id().chain(chain.kind()).equals(chain))
        .filter(pair -> fetchGenesisLineage().contains(pair.alpha().header()))
        .orElseThrow(() -> reader(chain).missingDataError("the blocks"));
  }

  /**
   * Returns the running Alpha's genesis and then its predecessors, as far as the node shows them.
   * Hashes link them.
   */
  public List<GenesisHeader> fetchGenesisLineage() {
    List<GenesisHeader> line = new ArrayList<>(List.of(pair().alpha().header()));
    for (UpgradeCertificate upgrade :
        Succession.oldestFirst(RemoteGenesis.fetchUpgradeCertificates(node())).reversed()) {
      if (line.getLast().predecessor().equals(Optional.of(upgrade.source().hash()))) {
        line.add(upgrade.source());
      }
    }
    return line;
  }

  /** Returns whether a chain is of an earlier generation than the running one. */
  public boolean isSuccessorOf(ChainId chain) {
    return chain.network() == pair().id().network()
        ? chain.generation() < pair().id().generation()
        : fetchGenesisLineage().stream().anyMatch(genesis -> isSameGeneration(genesis, chain));
  }

  /**
   * Returns whether every upgrade from a chain to the running one is known to have kept the
   * accounts.
   */
  public boolean inheritsAccountsFrom(ChainId chain) {
    return fetchGenesisLineage().stream()
        .filter(genesis -> isSameGeneration(genesis, chain) || !genesis.inheritsAccounts())
        .limit(1)
        .anyMatch(genesis -> isInPair(chain, genesis));
  }

  /** Two networks can have the same name, so only a genesis hash shows that a chain is ours. */
  private boolean isInPair(ChainId chain, GenesisHeader alpha) {
    return chain.equals(alpha.chain())
        || RemoteGenesis.fetchUpgradeCertificates(node()).stream()
            .flatMap(upgrade -> upgrade.attestations().stream())
            .map(signed -> signed.attestation().pair())
            .anyMatch(
                pair ->
                    pair.alpha().equals(alpha.hash()) && pair.chain(chain.kind()).equals(chain));
  }

  private static boolean isSameGeneration(GenesisHeader alpha, ChainId chain) {
    return alpha.network() == chain.network() && alpha.generation() == chain.generation();
  }
}
