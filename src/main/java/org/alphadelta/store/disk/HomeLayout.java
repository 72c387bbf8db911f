package org.alphadelta.store.disk;

import java.nio.file.Path;
import org.alphadelta.core.Cid;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * Paths of the node's files in an operator's home.
 *
 * @param records directory of what belongs to this validator alone: its key, what it signed, its
 *     logs of agreement and its journal
 */
public record HomeLayout(Path home, Path records) {
  public HomeLayout {
    home = home.toAbsolutePath().normalize();
    records = records.toAbsolutePath().normalize();
  }

  public HomeLayout(Path home) {
    this(home, home);
  }

  /**
   * The same home for a node without validator key, while another machine signs for the validator:
   * it has the same chains and a journal of its own.
   */
  public HomeLayout follower() {
    return new HomeLayout(home, home.resolve("follower"));
  }

  public Path lock() {
    return home.resolve("lock");
  }

  public Path config() {
    return home.resolve("config").resolve("adn.conf");
  }

  public Path pins() {
    return home.resolve("config").resolve("pins.json");
  }

  public Path nodeKey() {
    return home.resolve("keys").resolve("node.key");
  }

  public Path validatorKey() {
    return records.resolve("keys").resolve("validator.key");
  }

  public Path chains() {
    return home.resolve("chains");
  }

  /** The pointer to the pair that this home runs. */
  public Path current() {
    return chains().resolve("current");
  }

  public Path pair(GenesisPairId pair) {
    return chains().resolve(pair.directory());
  }

  /** One chain's directory; nothing in it is ever deleted. */
  public Path chain(GenesisPairId pair, ChainKind kind) {
    return pair(pair).resolve(kind.label());
  }

  /** One chain's LevelDB directory. */
  public Path blocks(GenesisPairId pair, ChainKind kind) {
    return blocks(pair.directory(), kind);
  }

  /** As {@link #blocks(GenesisPairId, ChainKind)}, by the name of the pair's directory. */
  public Path blocks(String pairDirectory, ChainKind kind) {
    return chains().resolve(pairDirectory).resolve(kind.label()).resolve("blocks");
  }

  /** One chain's write-ahead log of agreement. */
  public Path consensusLog(GenesisPairId pair, ChainKind kind) {
    return records
        .resolve("chains")
        .resolve(pair.directory())
        .resolve(kind.label())
        .resolve("consensus.log");
  }

  /** The pair's canonical genesis blocks, stored beside its chains. */
  public Path genesis(GenesisPairId pair) {
    return pair(pair).resolve(genesisName());
  }

  /** File name of the genesis in every pair's directory. */
  public String genesisName() {
    return "genesis.pair";
  }

  /** Attestations of the pair, as collected from peers; each verifies by itself. */
  public Path attestations(GenesisPairId pair) {
    return pair(pair).resolve("attestations");
  }

  /** Sign-states and accepted certificates: never inside a chain directory, never deleted. */
  public Path signing() {
    return records.resolve("signing");
  }

  public Path signState(ChainId chain, PublicKey key) {
    return signing().resolve(chain.genesis().hex() + "-" + key.hex() + ".state");
  }

  /** The slot of a key's one attestation per network and generation. */
  public Path attestation(int network, int generation, PublicKey key) {
    return signing()
        .resolve("attestation-n" + network + "-g" + generation + "-" + key.hex() + ".slot");
  }

  public Path certificates() {
    return signing().resolve("certificates");
  }

  public Path journal() {
    return records.resolve("journal");
  }

  /** A journal that is written anew without the records that an operator deletes. */
  public Path prunedJournal() {
    return records.resolve("journal.pruned");
  }

  /** The journal that a pruned one replaces, until that has its place. */
  public Path replacedJournal() {
    return records.resolve("journal.replaced");
  }

  /** The journal's newest links, kept outside of it. */
  public Path journalAnchor() {
    return signing().resolve("journal.anchor");
  }

  public Path snapshots() {
    return records.resolve("snapshots");
  }

  public Path genesisCache() {
    return home.resolve("genesis.cache");
  }

  /**
   * Where a later genesis is cached: the same file, except for a machine that follows. Its
   * validator goes on by its own upgrades, and needs the first one.
   */
  public Path laterGenesisCache() {
    return records.resolve("genesis.cache");
  }

  /** Chunks of a genesis whose download is not complete. */
  public Path genesisChunks() {
    return home.resolve("genesis.chunks");
  }

  public Path quarantine() {
    return home.resolve("quarantine");
  }

  public Path parameters() {
    return home.resolve("params");
  }

  public Path parameters(Cid cid) {
    return parameters().resolve(cid.toString());
  }

  /** Accounts of genesis blocks and snapshots of states, in chunks. */
  public Path state() {
    return home.resolve("state");
  }

  public Path admin() {
    return home.resolve("run").resolve("admin.json");
  }

  /** Temporary files, deleted at start. */
  public Path temporary() {
    return home.resolve("run").resolve("tmp");
  }

  public Path upgradeInfo() {
    return home.resolve("upgrade-info.json");
  }

  /**
   * What a home has put aside when it went on as mainnet: a home of its own, with the earlier
   * networks' chains and journal and without keys.
   */
  public HomeLayout archive() {
    return new HomeLayout(home.resolve("archive"));
  }
}
