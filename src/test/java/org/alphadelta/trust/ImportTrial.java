package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * A new member imports the genesis of an upgrade before its activation. While the proposal can
 * still lapse, it must not attest. Afterwards it must attest, and find the true accounts without
 * block 1.
 */
final class ImportTrial {
  private final NetworkStory activated;
  private final int index;
  private final PublicKey member;
  private final NamedRandom dice;
  private final Coverage coverage;
  private final DurableNode victim;

  /** What the honest members know. */
  private NetworkStory present;

  private ImportTrial(
      NetworkStory truth, int index, PublicKey member, NamedRandom dice, Coverage coverage) {
    PairVersion target = truth.get(index).upTo(0, 0);
    PairVersion source = truth.get(index - 1);
    this.activated =
        truth.continued(
            index,
            List.of(
                new PairVersion(
                    target.pair(), List.of(), target.alpha(), target.delta(), Optional.empty())));
    this.present =
        truth.continued(
            index - 1,
            List.of(source.upTo(source.certificate().orElseThrow().activation().height() - 1, 0)));
    this.index = index;
    this.member = member;
    this.dice = dice;
    this.coverage = coverage;
    this.victim = new DurableNode(activated, dice);
  }

  /** Runs the trial for each key that an upgrade adds. */
  static void runAll(KeyHolder adversary) {
    NetworkStory truth = adversary.truth();
    for (int index = 1; index <= truth.lastIndex(); index++) {
      Committee old = truth.get(index - 1).certificate().orElseThrow().committee();
      for (PublicKey member :
          truth.get(index).pair().committee().without(Set.copyOf(old.keys())).keys()) {
        new ImportTrial(truth, index, member, adversary.dice(), adversary.coverage()).run();
      }
    }
  }

  private void run() {
    PairVersion target = activated.get(index);
    Pin pin = dice.chance(50) ? Pin.ofGovernors(activated, index) : Pin.ofGenesis(activated, index);
    DurableNode.Settings settings =
        new DurableNode.Settings(pin.pins(), true, dice.chance(30), Optional.of(member));
    List<Remote> peers = peers();
    victim.importGenesis(target.pair());
    NodeRun node = victim.start(settings, peers);
    node.runFor(dice.between(20, 100));
    assertThat(hasAttested()).as("attested before the activation").isFalse();

    // Delta closes later than Alpha, so the Byzantine nodes are again the only ones with a proof.
    present =
        activated.continued(
            index - 1, List.of(activated.get(index - 1).upTo(Long.MAX_VALUE, 0), target));
    node = dice.chance(50) ? node : victim.start(settings, peers);
    assertThat(node.runUntil(this::hasAttested, JoinTrial.PATIENCE_TICKS))
        .as("%s has attested", node)
        .isTrue();
    node.runFor(dice.between(0, 100));

    present = activated;
    node = dice.chance(70) ? node : victim.start(settings, peers);
    assertThat(node.runUntil(() -> victim.hasReached(target), JoinTrial.PATIENCE_TICKS))
        .as("%s has its accounts", node)
        .isTrue();
    assertThat(node.asksForPin()).as("a dispute despite a recent pin").isFalse();
    node.environment()
        .trust()
        .get()
        .undisputedCertificates()
        .forEach(one -> victim.assertTrue(one.activation(), "passes on a certificate of"));
    coverage.saw(target.inherits() ? "inherited before block 1" : "attested before block 1");
  }

  private List<Remote> peers() {
    KeyHolder adversary =
        new KeyHolder(activated, new Keyring(activated, dice, Set.of(member)), dice, coverage);
    List<Remote> peers = new ArrayList<>(adversary.peers(index - 1, index));
    peers.add(
        adversary.peer(
            new Remote.Identity("former member", PeerClass.UNTRUSTED, List.of()),
            3,
            () ->
                dice.chance(60)
                    ? adversary.forger(index - 1).forgeClosing()
                    : adversary.forger(index - 1).forgeUpgrade()));
    List<PublicKey> others = activated.get(index).pair().committee().without(Set.of(member)).keys();
    for (PublicKey key : others) {
      Remote.Identity identity = new Remote.Identity(key.brief(), PeerClass.PINNED, List.of(key));
      peers.add(
          adversary.keys().held(others, index).contains(key)
              ? adversary.peer(identity, 4, () -> adversary.forger(index - 1).forgeUpgrade())
              : HonestPeer.telling(() -> present, identity, dice));
    }
    return peers;
  }

  private boolean hasAttested() {
    GenesisPairId id = activated.get(index).id();
    return victim
        .disk()
        .exists(DurableNode.HOME.attestation(id.network().number(), id.generation(), member));
  }
}
