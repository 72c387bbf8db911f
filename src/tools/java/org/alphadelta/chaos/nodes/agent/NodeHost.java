package org.alphadelta.chaos.nodes.agent;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.KeyFiles;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/** What a real process provides to the behaviours inside it. */
final class NodeHost implements ProcessHost {
  /** The node's configuration and key. {@code signer} is the key with which behaviours sign. */
  record Identity(NodeConfig config, Signer signer) {}

  private final Signal.Setup setup;
  private final Identity identity;
  private final Scheduler scheduler;
  private final Consumer<Event> history;
  private final Connections connections = new Connections(this::nameOf, this::pairOf);
  private final Map<PairName, GenesisPair> pairs = new EnumMap<>(PairName.class);
  private final Map<ChainName, CommitteeHistory> committees = new EnumMap<>(ChainName.class);
  private final List<ValidatorChange> proposed = new ArrayList<>();
  private final SetMultimap<Hash, PublicKey> yes = LinkedHashMultimap.create();
  private final ValidatorKeys keys;
  private Consumer<Transmission> watcher = sent -> {};
  private Roster roster = new Roster(List.of());

  NodeHost(Signal.Setup setup, Identity identity, Scheduler scheduler, Consumer<Event> history) {
    this.setup = setup;
    this.identity = identity;
    this.keys = ValidatorKeys.of(identity.signer());
    this.scheduler = scheduler;
    this.history = history;
  }

  void onEvent(Event event) {
    roster = roster.afterEvent(event);
    if (event instanceof Event.GenesisCreated(PairName name, GenesisPair genesis)) {
      pairs.put(name, genesis);
    } else if (event instanceof Event.KeyAdded(String node, PublicKey key) && node.equals(name())) {
      KeyFiles.findAndDecryptKey(home(), key).ifPresent(keys::add);
    } else if (event instanceof Event.BlockStored stored) {
      proposed.addAll(changesIn(stored.block().block()));
      yes.putAll(yesVotersIn(stored.block().block()));
      inferNextCommitteeFromHeader(stored.chain(), stored.block().block().header());
    }
  }

  /** Finds the committee that a header names, among the results of all proposals. */
  private void inferNextCommitteeFromHeader(ChainName chain, Header header) {
    CommitteeHistory known = committees(chain).orElseThrow();
    Committee now = known.current();
    Stream.concat(
            header.upgrade().map(id -> now.without(yes.get(id))).stream(),
            proposed.stream()
                .filter(change -> change.member().stream().allMatch(now::contains))
                .filter(
                    change ->
                        change.incomingApplication().stream()
                            .noneMatch(one -> now.contains(one.key())))
                .flatMap(change -> tryApply(change, now).stream()))
        .filter(next -> header.changesCommittee() && next.hash().equals(header.nextCommittee()))
        .findFirst()
        .ifPresent(
            next -> {
              committees.put(chain, known.withChange(header.height(), next));
              keys.updateCurrentKey(next);
            });
  }

  /**
   * Returns empty if a change no longer fits, such as the addition of a member that has since
   * rotated its key.
   */
  private static Optional<Committee> tryApply(ValidatorChange change, Committee committee) {
    try {
      return Optional.of(change.applyTo(committee));
    } catch (IllegalArgumentException outdated) {
      return Optional.empty();
    }
  }

  static List<ValidatorChange> changesIn(Block block) {
    return block.transactions().stream()
        .flatMap(
            signed ->
                signed.transaction().payload() instanceof Payload.ProposeChange(var change)
                    ? Stream.of(change)
                    : Stream.empty())
        .toList();
  }

  /** Reads the target genesis from the home if the node has upgraded before the run noticed. */
  void loadTargetGenesisIfMissing(PeerConnection connection) {
    if (pairOf(connection) == PairName.TARGET && !pairs.containsKey(PairName.TARGET)) {
      new ChainDirectory(new FileDisk(), new HomeLayout(home()), connection.pair().orElseThrow())
          .readGenesis()
          .ifPresent(genesis -> pairs.put(PairName.TARGET, genesis));
    }
  }

  /** Sets the receiver of every message that is put on the wire. */
  void setSendListener(Consumer<Transmission> sent) {
    watcher = sent;
  }

  Connections connections() {
    return connections;
  }

  String nameOf(PeerConnection connection) {
    return setup.contacts().stream()
        .filter(contact -> contact.nodeKey().equals(connection.nodeKey()))
        .map(Contact::name)
        .findFirst()
        .or(() -> connection.firstMemberKey().map(roster::nameOf))
        .orElseGet(connection.nodeKey()::brief);
  }

  PairName pairOf(PeerConnection connection) {
    return pairs.entrySet().stream()
        .filter(known -> connection.pair().stream().allMatch(known.getValue().id()::equals))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(PairName.TARGET);
  }

  @Override
  public String name() {
    return setup.name();
  }

  @Override
  public Roster roster() {
    return roster;
  }

  @Override
  public Signer signer() {
    return keys.current();
  }

  @Override
  public List<Signer> keys() {
    return keys.all();
  }

  @Override
  public Optional<CommitteeHistory> committees(ChainName chain) {
    return genesis(chain.pair())
        .map(pair -> committees.getOrDefault(chain, CommitteeHistory.of(pair.committee())));
  }

  @Override
  public Optional<BlockTree> findBlockTree(ChainName chain, long height) {
    return genesis(chain.pair())
        .flatMap(
            pair ->
                StoredBlocks.readBlockTree(
                    new HomeLayout(home()).blocks(pair.id(), chain.kind()), height));
  }

  @Override
  public Scheduler scheduler() {
    return scheduler;
  }

  @Override
  public Optional<GenesisPair> genesis(PairName pair) {
    return Optional.ofNullable(pairs.get(pair));
  }

  @Override
  public Timeouts timeouts(ChainName chain) {
    Timeouts configured = identity.config().timeouts();
    return genesis(chain.pair())
        .map(pair -> pair.of(chain.kind()).parameters().chain())
        .map(parameters -> ChainSettings.timeouts(configured, chain.kind(), parameters))
        .orElse(configured);
  }

  @Override
  public List<String> peers(PairName pair) {
    return connections.peers(pair);
  }

  @Override
  public void transmit(Transmission outgoing) {
    if (connections.transmit(outgoing)) {
      watcher.accept(outgoing);
    }
  }

  @Override
  public void deliver(Transmission incoming) {
    connections.deliver(incoming);
  }

  @Override
  public void record(Event event) {
    history.accept(event);
  }

  @Override
  public Path home() {
    return identity.config().home().root();
  }

  @Override
  public List<Contact> contacts() {
    return setup.contacts().stream().filter(contact -> !contact.name().equals(name())).toList();
  }

  @Override
  public void disconnect(String peer) {
    roster.requirePeerName(peer);
    connections.disconnect(peer);
  }

  @Override
  public void execute(Runnable action) {
    scheduler.schedule(0, action);
  }

  /** Returns the Yes voters in a block, by their proposal. */
  static SetMultimap<Hash, PublicKey> yesVotersIn(Block block) {
    SetMultimap<Hash, PublicKey> voters = LinkedHashMultimap.create();
    for (SignedTransaction signed : block.transactions()) {
      if (signed.transaction().payload() instanceof Payload.CastVote vote
          && vote.ballot() == Ballot.YES) {
        voters.put(vote.proposal(), signed.transaction().sender());
      }
    }
    return voters;
  }
}
