package org.alphadelta.node.config;

import com.google.common.collect.ImmutableMap;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.LogFormat;

/**
 * The configuration keys that all builds share. A build passes any additional keys to {@link
 * ConfigLoader}.
 */
public final class ConfigKeys {
  static final SettingList KEYS = new SettingList();

  private static final Duration STEP = Duration.ofMillis(1);

  public static final Setting<NetworkId> NETWORK =
      KEYS.add(
          Setting.required(
              "adn.network",
              ValueFormat.labelled(NetworkId.values(), NetworkId::label),
              "The network that a new home joins. It has no default, so that a node never "
                  + "joins a network by accident. Once the home has chains, the file "
                  + "chains/current names its network, and this key is ignored."));
  public static final Setting<NodeConfig.NodeRole> ROLE =
      KEYS.add(
          "adn.role",
          "validator",
          ValueFormat.labelled(NodeConfig.NodeRole.values(), NodeConfig.NodeRole::label),
          "A validator signs with keys/validator.key while it is in a committee. An "
              + "observer has no validator key and never signs.");
  public static final Setting<String> PASSPHRASE_FILE =
      KEYS.add(
          "adn.keys.passphrase-file",
          "keys/passphrase",
          ValueFormat.fileName(),
          "File whose first line is the passphrase of the key files. A relative path is "
              + "resolved against the home directory.");

  public static final Setting<String> NODE_KEY_FILE =
      KEYS.add(
          "adn.keys.node-key-file",
          "keys/node.key",
          ValueFormat.fileName(),
          "File of the key that identifies the node to its peers. Set it if several machines share "
              + "one keys directory. A relative path is resolved against the home directory.");
  public static final Setting<String> P2P_HOST =
      KEYS.add(
          "adn.p2p.host",
          "0.0.0.0",
          ValueFormat.host(),
          "Address on which the node listens for peers.");
  public static final Setting<Integer> P2P_PORT =
      KEYS.add(
          "adn.p2p.port",
          "4130",
          ValueFormat.port(),
          "TCP port on which the node listens for peers. 0 picks any free port.");
  public static final Setting<Optional<String>> P2P_ADVERTISED_HOST =
      KEYS.add(
          "adn.p2p.advertised-host",
          "\"\"",
          ValueFormat.optionalHost(),
          "Host that the node advertises to peers. If empty, adn.p2p.host is "
              + "advertised, unless it is a wildcard address.");
  public static final Setting<Integer> P2P_ADVERTISED_PORT =
      KEYS.add(
          "adn.p2p.advertised-port",
          "0",
          ValueFormat.port(),
          "Port that the node advertises to peers, if it is forwarded to adn.p2p.port. 0 "
              + "means adn.p2p.port.");
  public static final Setting<List<PeerAddress>> P2P_PEERS =
      KEYS.add(
          "adn.p2p.peers",
          "[]",
          ValueFormat.peers(),
          "Peers to dial at start-up, each as "
              + PeerAddress.EXPECTED
              + ". If a node key is given, the peer at that address must have that key.");
  public static final Setting<List<PeerAddress>> P2P_SENTRIES =
      KEYS.add(
          "adn.p2p.sentries",
          "[]",
          ValueFormat.sentries(),
          "Sentries behind which this validator stands, each as <node key>@host:port. The node then "
              + "advertises no address of its own, and connects only to these and to adn.p2p.peers.");

  public static final Setting<List<PublicKey>> P2P_GUARDED_PEERS =
      KEYS.add(
          "adn.p2p.guarded-peers",
          "[]",
          ValueFormat.nodeKeys(),
          "Node keys of the validator machines for which this node is a sentry. It relays their "
              + "connections to the committee.");

  public static final Setting<Integer> P2P_MAX_PEERS =
      KEYS.add(
          "adn.p2p.max-peers",
          "64",
          ValueFormat.integer(1, 1024),
          "Maximum number of peer connections. Committee members and the peers in "
              + "adn.p2p.peers always get a slot. If they need more than three quarters of the "
              + "slots, the node exceeds this number, and keeps a quarter for other peers.");
  public static final Setting<Integer> P2P_MEMORY =
      KEYS.add(
          "adn.p2p.memory-percent",
          "40",
          ValueFormat.integer(10, 50),
          "Percentage of the heap reserved for peer messages. The node refuses to start "
              + "if the largest messages do not fit in this share.");
  public static final Setting<Integer> P2P_SERVED_BLOCKS =
      KEYS.add(
          "adn.p2p.serve-blocks-mib",
          "5",
          ValueFormat.integer(1, 100_000),
          "Blocks, in MiB a second, that the node sends to all untrusted peers together, whose subnets share them equally. "
              + "Committee members and configured peers have no such limit.");

  public static final Setting<String> REST_HOST =
      KEYS.add(
          "adn.rest.host",
          "127.0.0.1",
          ValueFormat.host(),
          "Address on which the public REST API listens.");
  public static final Setting<Integer> REST_PORT =
      KEYS.add(
          "adn.rest.port",
          "4180",
          ValueFormat.port(),
          "TCP port of the public REST API. 0 picks any free port.");
  public static final Setting<Integer> ADMIN_PORT =
      KEYS.add(
          "adn.admin.port",
          "0",
          ValueFormat.port(),
          "TCP port of the admin API, which listens only on loopback. 0 picks any free "
              + "port. The node writes the port to run/admin.json.");

  public static final Setting<NodeConfig.Follow> GENESIS_FOLLOW =
      KEYS.add(
          "adn.genesis.follow",
          "succession",
          ValueFormat.labelled(NodeConfig.Follow.values(), NodeConfig.Follow::label),
          "Which generation of the chains a joining node runs. With succession, it "
              + "follows upgrade certificates from the generation in the pin file to the "
              + "newest. With chain, it stays on the pinned generation.");
  public static final Setting<Duration> PROPOSE_TIMEOUT =
      declareConsensusTimeout(
          "propose-timeout",
          "1s",
          "How long to wait for a proposal in round 0, in addition to the block interval.");
  public static final Setting<Duration> PREVOTE_TIMEOUT =
      declareConsensusTimeout(
          "prevote-timeout",
          "500ms",
          "How long to wait for more prevotes in round 0 when over two thirds have "
              + "prevoted but do not agree.");
  public static final Setting<Duration> PRECOMMIT_TIMEOUT =
      declareConsensusTimeout(
          "precommit-timeout",
          "500ms",
          "How long to wait for more precommits in round 0 when over two thirds have "
              + "precommitted but do not agree.");
  public static final Setting<Duration> REPAIR_TIMEOUT =
      declareConsensusTimeout(
          "repair-timeout",
          "2s",
          "How long round 0 may be stalled before the node resends its votes.");
  public static final Setting<Duration> TIMEOUT_GROWTH =
      declareConsensusTimeout(
          "timeout-growth",
          "500ms",
          "How much each consensus timeout grows with every further round.");
  public static final Setting<Integer> MEMPOOL_MAX =
      KEYS.add(
          "adn.mempool.max-transactions",
          "5000",
          ValueFormat.integer(1, 1_000_000),
          "Number of pending transfers that all peers share on each chain. Remote clients share half as many, and clients on the same machine twice as many."
              + " Each peer and each subnet also has a small reserve.");
  public static final Setting<Duration> MEMPOOL_LIFETIME =
      KEYS.add(
          "adn.mempool.expire-after",
          "30m",
          ValueFormat.longDuration(),
          "How long a transaction may wait for a block. It is then dropped, together with the later transactions of its sender.");
  public static final Setting<Integer> KEPT_STATES =
      KEYS.add(
          "adn.state.keep-heights",
          "1000",
          ValueFormat.integer(100, Integer.MAX_VALUE),
          "Number of recent heights at which a chain's state can be queried.");
  public static final Setting<Integer> KEPT_BLOCKS =
      KEYS.add(
          "adn.ledger.keep-blocks",
          "0",
          ValueFormat.integer(0, Integer.MAX_VALUE),
          "Number of recent blocks that each chain keeps. 0 keeps all. The "
              + "blocks that prove an upgrade are never pruned. Peers cannot sync pruned "
              + "blocks from this node. A joining node that prunes starts from a peer's "
              + "snapshot.");
  public static final Setting<Boolean> ALL_HISTORY =
      KEYS.add(
          "adn.ledger.all-history",
          "false",
          ValueFormat.bool(),
          "Whether a joining node executes every block since the genesis. Otherwise it starts from a peer's snapshot "
              + "if that skips at least 10,000 blocks, or if its peers have pruned the first blocks.");
  public static final Setting<Duration> KEPT_CERTIFICATES =
      KEYS.add(
          "adn.ledger.keep-certificates",
          "2d",
          ValueFormat.longDuration(),
          "How long the node keeps every commit certificate, so that the proof of a fork can name who signed twice. "
              + "Older blocks keep about one in 50, which proves the others too. A pruned block keeps none.");
  public static final Setting<Boolean> ALL_CERTIFICATES =
      KEYS.add(
          "adn.ledger.all-certificates",
          "false",
          ValueFormat.bool(),
          "Whether the node keeps every commit certificate for as long as its block, for audits of who signed. "
              + "It overrides adn.ledger.keep-certificates.");
  public static final Setting<Optional<Boolean>> ACCOUNT_INDEX =
      KEYS.add(
          "adn.ledger.account-index",
          "auto",
          ValueFormat.oneOf(
              ImmutableMap.of(
                  "auto",
                  Optional.empty(),
                  "true",
                  Optional.of(true),
                  "false",
                  Optional.of(false))),
          "Whether to index transfers by account, which 'adn account history' needs. With auto, "
              + "only nodes that are not validators do. If it is switched on later, the node "
              + "indexes its stored blocks in the background.");
  public static final Setting<Integer> SNAPSHOT_HEIGHTS =
      KEYS.add(
          "adn.state.snapshot-heights",
          "10000",
          ValueFormat.integer(0, Integer.MAX_VALUE),
          "Number of Alpha blocks between two snapshots of both chains, which joining "
              + "nodes can download. 0 disables snapshots. If keep-blocks is too small to "
              + "cover two snapshots, they are written more often.");
  public static final Setting<Integer> DISK_WARN =
      KEYS.add(
          "adn.disk.warn-below-mib",
          "1024",
          ValueFormat.integer(32, 100_000_000),
          "Free disk space, in MiB, below which the node has the condition "
              + "disk-low. The node stops below 32 MiB.");
  public static final int STANDARD_PROPOSAL_MIB = 256;
  public static final Setting<Integer> PROPOSAL_MIB =
      KEYS.add(
          "adn.governance.proposal-mib",
          Integer.toString(STANDARD_PROPOSAL_MIB),
          ValueFormat.integer(4, 100_000_000),
          "Disk space, in MiB, for the files of one open upgrade proposal. Each account "
              + "counts as 128 bytes. The node does not download the accounts of a larger "
              + "proposal, and cannot vote Yes on it.");
  public static final Setting<Integer> UPGRADE_FREE_SPACE =
      KEYS.add(
          "adn.upgrade.free-space-mib",
          "512",
          ValueFormat.integer(1, 1_000_000),
          "Free disk space, in MiB, that the preflight of an upgrade requires for the new chains. It has no effect on mainnet.");
  public static final Setting<Boolean> JOURNAL_NATIVE =
      KEYS.add(
          "adn.journal.native",
          "true",
          ValueFormat.bool(),
          "Has no effect, and may be removed. A node always uses LevelDB's native library where one exists.");

  public static final Setting<LogFormat> LOG_FORMAT =
      KEYS.add(
          "adn.log.format",
          "text",
          ValueFormat.labelled(LogFormat.values(), LogFormat::label),
          "Form of the log on standard error: lines of text, or one JSON object per line.");

  /** All keys, by section, in the order of the reference configuration file. */
  public static final List<Setting<?>> ALL =
      Stream.of(KEYS, RestKeys.KEYS, IpfsKeys.KEYS, RemoteSignerKeys.KEYS, ClusterKeys.KEYS)
          .flatMap(keys -> keys.all().stream())
          .collect(Collectors.groupingBy(Setting::section, LinkedHashMap::new, Collectors.toList()))
          .values()
          .stream()
          .flatMap(List::stream)
          .toList();

  private ConfigKeys() {}

  private static Setting<Duration> declareConsensusTimeout(
      String name, String standard, String meaning) {
    return KEYS.add(
        "adn.consensus." + name,
        standard,
        ValueFormat.duration(STEP),
        meaning + " Include the unit (ms or s).");
  }
}
