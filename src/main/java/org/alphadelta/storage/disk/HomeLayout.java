package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeyFiles;

/** The paths of a node's files in its home directory. */
public record HomeLayout(Path root) {

  public HomeLayout {
    root = root.toAbsolutePath().normalize();
  }

  /** Returns whether {@code adn init} has initialized this directory. */
  public boolean exists() {
    return FileStatus.exists(config());
  }

  public Path lockFile() {
    return root.resolve("lock");
  }

  /** Returns the directory of the node's built-in signer, if it has one. */
  public Path builtInSigner() {
    return root.resolve("signer");
  }

  /** Returns the file that only a signer's directory has. */
  public Path signerSettings() {
    return root.resolve("signer.conf");
  }

  /** Returns the file that exists if the last node in this home ran on LevelDB's Java engine. */
  public Path javaEngineMarker() {
    return root.resolve("engine");
  }

  /** Returns the file that lists the home's mount points. Only a home that has had any has it. */
  public Path mountList() {
    return root.resolve("volumes");
  }

  public Path formatFile() {
    return root.resolve("format");
  }

  public Path configDirectory() {
    return root.resolve("config");
  }

  public Path config() {
    return configDirectory().resolve("adn.conf");
  }

  public Path pins() {
    return configDirectory().resolve("pins.json");
  }

  public Path keys() {
    return root.resolve("keys");
  }

  public Path passphrase() {
    return keys().resolve("passphrase");
  }

  public Path nodeKey() {
    return keys().resolve("node.key");
  }

  public Path validatorKey() {
    return keys().resolve("validator.key");
  }

  /** Returns the files of the validator's first key and of its later ones. */
  public ValidatorKeyFiles validatorKeyFiles() {
    return new ValidatorKeyFiles(validatorKey());
  }

  /** Reads the identity of this home's validator from its key files. Empty if there are none. */
  public Optional<ValidatorId> validatorId() {
    return validatorKeyFiles().readIdentity();
  }

  public Path chains() {
    return root.resolve("chains");
  }

  /**
   * Returns the path of {@code chains/current}. This file names the pair of Alpha and Delta chains
   * that the node currently runs.
   */
  public Path currentPairFile() {
    return chains().resolve("current");
  }

  /** Returns the sorted names in {@link #chains}. */
  public List<String> pairNames(Disk disk) {
    return disk.list(chains());
  }

  /** Like {@link #pairNames}, without the pairs whose blocks were dropped. */
  public List<String> pairNamesWithBlocks(Disk disk) {
    return pairNames(disk).stream().filter(name -> !disk.exists(droppedMarker(name))).toList();
  }

  public Path pair(GenesisPairId pair) {
    return chains().resolve(pair.directory());
  }

  /** Returns the file that says that the operator has dropped a chain pair's blocks and state. */
  public Path droppedMarker(GenesisPairId pair) {
    return droppedMarker(pair.directory());
  }

  /** Like {@link #droppedMarker(GenesisPairId)}, given the name of the chain pair's directory. */
  public Path droppedMarker(String pairDirectory) {
    return chains().resolve(pairDirectory).resolve("dropped");
  }

  public Path chain(GenesisPairId pair, ChainKind kind) {
    return pair(pair).resolve(kind.label());
  }

  /** Returns the directory of one chain's block store. */
  public Path blocks(GenesisPairId pair, ChainKind kind) {
    return blocks(pair.directory(), kind);
  }

  /**
   * Like {@link #blocks(GenesisPairId, ChainKind)}, given the name of the chain pair's directory.
   */
  public Path blocks(String pairDirectory, ChainKind kind) {
    return chains().resolve(pairDirectory).resolve(kind.label()).resolve("blocks");
  }

  /** Returns the mainnet node's copy of an archived chain's store. Each start replaces it. */
  public Path archivedStoreCopy(GenesisPairId pair, ChainKind kind) {
    return root.resolve("reader").resolve(pair.directory() + "-" + kind.label());
  }

  public Path consensusLog(GenesisPairId pair, ChainKind kind) {
    return chain(pair, kind).resolve("consensus.log");
  }

  public Path mempools() {
    return root.resolve("mempool");
  }

  /** Returns the log of the transactions that clients submitted to this node for one chain. */
  public Path mempool(ChainId chain) {
    return mempools().resolve(chain.genesis().hex() + ".transactions");
  }

  /** Returns the file that holds the Alpha and Delta genesis blocks of a chain pair. */
  public Path genesis(GenesisPairId pair) {
    return pair(pair).resolve(genesisFileName());
  }

  /** Returns the file with the committee changes that this node knows of all generations. */
  public Path committeeHistoriesFile() {
    return state().resolve("known.histories");
  }

  /** Returns the file with the signed addresses of the validators that this node knows. */
  public Path endpoints() {
    return state().resolve("known.endpoints");
  }

  /** Returns the directory of the upgrade certificates that are only evidence. */
  public Path rivalCertificates() {
    return quarantine().resolve("certificates");
  }

  /** Returns the file with the first two contradicting histories of a chain that peers proved. */
  public Path forkProof(ChainId chain) {
    return quarantine().resolve(chain.kind().label() + "-" + chain.genesis().brief() + ".fork");
  }

  public String genesisFileName() {
    return "genesis.pair";
  }

  /**
   * Returns the file of attestations collected from peers for a chain pair. An attestation is a
   * signature over the pair's two genesis hashes by a governor.
   */
  public Path attestations(GenesisPairId pair) {
    return pair(pair).resolve("attestations");
  }

  /**
   * Returns the directory {@code signing}, which holds the files that prevent double signing and
   * the accepted upgrade certificates. It is kept outside the chain directories and must never be
   * deleted.
   */
  public Path signing() {
    return root.resolve("signing");
  }

  /**
   * Returns the file with all that a signer must not forget, apart from each {@link #signState}.
   */
  public Path validatorState() {
    return signing().resolve("validator");
  }

  /** Returns the file that tells {@link #signing} from its copies. */
  public Path signingClaim() {
    return signing().resolve("claim");
  }

  /**
   * Returns the file that says whether {@link #signing} knows all of the validator's signatures,
   * until there is a {@link #validatorState}.
   */
  public Path signingOriginFile() {
    return signing().resolve("origin");
  }

  public Path signState(ChainId chain, ValidatorId validator) {
    return signing().resolve(chain.genesis().hex() + "-" + validator.hex() + ".state");
  }

  /** Returns the log of the transactions that the validator has signed on one chain. */
  public Path outbox(ChainId chain) {
    return signing().resolve(chain.genesis().hex() + ".outbox");
  }

  /** Returns the log of the idempotent orders that the node keeps until they are paid. */
  public Path orders() {
    return signing().resolve("orders.outbox");
  }

  /**
   * Returns the file that holds a governor's signature over the genesis hashes of one network and
   * generation. A key may sign only one such attestation.
   */
  public Path attestation(int network, int generation, PublicKey key) {
    return signing()
        .resolve("attestation-n" + network + "-g" + generation + "-" + key.hex() + ".slot");
  }

  public Path certificates() {
    return signing().resolve("certificates");
  }

  public Path journal() {
    return root.resolve("journal");
  }

  /**
   * Returns the path of the journal anchor, a file outside the journal that holds the newest record
   * hash of each stream.
   */
  public Path journalAnchor() {
    return signing().resolve("journal.anchor");
  }

  /** Returns the file with the events that commands have left for the journal. */
  public Path pendingEvents() {
    return signing().resolve("journal.pending");
  }

  public Path genesisCache() {
    return root.resolve("genesis.cache");
  }

  public Path quarantine() {
    return root.resolve("quarantine");
  }

  public Path parameters() {
    return root.resolve("params");
  }

  public Path parameters(Cid cid) {
    return parameters().resolve(cid.toString());
  }

  /** Returns the directory for the chunks of genesis accounts and state snapshots. */
  public Path state() {
    return root.resolve("state");
  }

  /** Returns the file with the running node's admin port, token and process id (mode 0600). */
  public Path adminFile() {
    return root.resolve("run").resolve("admin.json");
  }

  /** A copy of the log's newest lines, for {@code adn debug dump}. */
  public Path recentLog() {
    return root.resolve("run").resolve("recent.log");
  }

  /** The settings of the node's last start, without secrets, for {@code adn debug dump}. */
  public Path startSettings() {
    return root.resolve("run").resolve("settings.txt");
  }

  /** Outside {@code keys/} and {@code config/}, whose copies would bring revoked tokens back. */
  public Path adminTokens() {
    return root.resolve("admin-tokens.json");
  }

  public Path temporary() {
    return root.resolve("run").resolve("tmp");
  }

  public Path upgradeInfo() {
    return root.resolve("upgrade-info.json");
  }

  /**
   * Returns the layout of the subdirectory {@code archive}. After an upgrade to mainnet, the chains
   * and the journal of the earlier networks are moved there. The archive is laid out like a home,
   * but has no keys.
   */
  public HomeLayout archive() {
    return new HomeLayout(root.resolve("archive"));
  }

  /**
   * Returns the home whose {@link #archive} this is, if any. An archive has no keys, so a home with
   * a node key only shares the name.
   */
  public Optional<HomeLayout> findHomeOfArchive() {
    Path absolute = root.toAbsolutePath().normalize();
    return absolute.endsWith("archive") && !FileStatus.exists(nodeKey())
        ? Optional.ofNullable(absolute.getParent()).map(HomeLayout::new).filter(HomeLayout::exists)
        : Optional.empty();
  }

  @Override
  public String toString() {
    return root.toString();
  }

  /** Names a file or folder of this home in public, which means without the home's own path. */
  public PublicText relativePathForDisplay(Path path) {
    PublicText name =
        path.startsWith(root) && !path.equals(root)
            ? PublicText.vouchFor(root.relativize(path).toString())
            : PublicText.of("the home");
    return name.withDetails(path.toString());
  }
}
