package org.alphadelta.chaos.flood;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.played.PlayedCommittee;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * A network that is built for floods, with the keys and funded accounts of its attackers. A
 * committee of four has real validators: three are attacked, and the attacker has the key of the
 * fourth. A larger committee has one real validator, the attacker, and {@linkplain PlayedCommittee
 * played members}.
 */
final class FloodNetwork implements AutoCloseable {
  static final int REAL_COMMITTEE = 4;
  static final int REAL_VICTIMS = REAL_COMMITTEE - 1;

  private static final int PARAMETERS_BYTES = 1 << 20;

  private final LiveNetwork nodes;
  private final Optional<PlayedCommittee> played;
  private final FloodTarget target;
  private final FloodSupplies.Prepared prepared;

  /** Creates the homes, and stores a 1 MiB file in each for the attackers to request. */
  FloodNetwork(
      Path directory, int committee, long blockIntervalMillis, long seed, int attacksPerKind)
      throws IOException {
    List<KeyPair> accounts =
        FloodTransactions.deriveKeys(seed, FloodTransactions.countAccountsNeeded(attacksPerKind));
    // No pause between blocks or proposals slows the attacker down.
    List<String> timing = new ArrayList<>(LiveNetwork.withoutPause(blockIntervalMillis));
    timing.addAll(List.of("--resubmission-pause", "0"));
    KeyPair attacker;
    if (committee == REAL_COMMITTEE) {
      nodes =
          LiveNetwork.found(
              directory, committee, Lists.transform(accounts, KeyPair::publicKey), timing);
      attacker = nodes.members().getLast().validatorKeys();
      played = Optional.empty();
    } else {
      List<KeyPair> others = FloodTransactions.deriveKeys(~seed, committee - 1);
      attacker = others.getFirst();
      List<KeyPair> funded = Stream.concat(accounts.stream(), Stream.of(attacker)).toList();
      nodes = PlayedCommittee.found(directory, funded, others, timing);
      played = Optional.of(new PlayedCommittee(nodes, others.subList(1, others.size()), funded));
    }
    Bytes content = Bytes.of(new byte[PARAMETERS_BYTES]);
    for (LiveMember member : nodes.members()) {
      new ParameterStore(new FileDisk(), new HomeLayout(member.home())).write(content);
    }
    target =
        new FloodTarget(
            nodes.genesis(),
            attacker,
            victims().getFirst().key(),
            () -> readNextSequence(attacker),
            seed);
    prepared =
        new FloodSupplies.Prepared(
            accounts, Cid.ofContent(content), victims().getLast().validatorKeys());
  }

  /** Starts the validators, and returns the one whose heights show the block rate. */
  LiveMember startAndPickMonitoredNode(FloodKind.Network kind) {
    List<LiveMember> running = kind == FloodKind.Network.WHOLE ? nodes.members() : victims();
    nodes.createClassDataArchive();
    running.forEach(nodes::start);
    played.ifPresent(PlayedCommittee::start);
    return running.getLast();
  }

  LiveNetwork nodes() {
    return nodes;
  }

  List<LiveMember> victims() {
    return nodes.members().stream().limit(REAL_VICTIMS).toList();
  }

  /** Returns a sentence for each node that has exited. Throws if a played member has failed. */
  List<String> describeExitedNodes() {
    played.ifPresent(PlayedCommittee::requireSound);
    return nodes.members().stream()
        .filter(node -> nodes.exitCode(node).isPresent())
        .map(nodes::describeExit)
        .toList();
  }

  /** Starts one period of a flood against the victims. */
  FloodBurst startBurst(FloodKind kind, FloodAttack attack) {
    return new FloodBurst(target, victims().stream().map(Victim::of).toList(), kind, attack);
  }

  FloodSupplies createSupplies(ToLongFunction<ChainKind> working) {
    return new FloodSupplies(target, Optional.of(prepared), working);
  }

  private long readNextSequence(KeyPair attacker) {
    String accounts = "/network/program/credits.alpha/mapping/" + Mappings.ACCOUNT;
    return victims()
        .getFirst()
        .ask(accounts + "/" + new Address(NetworkId.DEVNET, attacker.publicKey()))
        .flatMap(json -> Json.readEntry(json.toString(), StateApi.AccountJson.class).value())
        .map(StateApi.AccountJson::nextSequence)
        .orElse(0L);
  }

  @Override
  public void close() {
    played.ifPresent(PlayedCommittee::close);
    nodes.close();
  }
}
