package org.alphadelta.protocol.genesis;

import static org.alphadelta.protocol.governance.Actors.v;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * An upgrade of chains that no founder runs any more. Validator 1 founds them alone and adds the
 * governors 2, 3 and 4. Validator 2 rotates to key 6, which lapses a first upgrade proposal, and
 * the founder leaves. All three then approve an upgrade that inherits the accounts. Delta has no
 * block until then, so it is five changes behind.
 */
public final class ChangedUpgrade {
  public static final GenesisPair SOURCE = Pairs.testnet(1);
  public static final Committee VOTERS =
      Actors.named(Actors.rotated(Actors.committee(List.of(2, 3, 4), List.of()), 2, 6), 6, "bob");
  public static final GenesisPair TARGET = target(VOTERS);
  public static final TestChains CHAINS = Pairs.chains(SOURCE);

  /** The proposal on which the founder voted Yes and validator 2 voted No. */
  public static final Hash LAPSED;

  public static final UpgradeCertificate CERTIFICATE;

  /** What the founder can sign alone, by pretending that it never passed the chain on. */
  public static final UpgradeCertificate FORGED =
      Pairs.certificate(SOURCE, Pairs.successor(SOURCE, 1, 5), 40, List.of(1));

  static {
    IntStream.rangeClosed(2, 4).forEach(ChangedUpgrade::add);
    LAPSED = overtaken();
    request(2, new ValidatorChange.Rotate(v(2), application(6, Optional.of(v(2)))));
    request(1, new ValidatorChange.Leave(v(1)));
    ProposalTerms terms =
        Records.with(
            Records.with(
                Pairs.terms(SOURCE, TARGET, CHAINS.alpha.height() + 30),
                "rationale",
                Optional.of(new Rationale("Go on", "Without the founder."))),
            "readinessRequired",
            false);
    Hash id = Pairs.propose(CHAINS, 6, terms);
    List.of(3, 4, 6).forEach(i -> Pairs.include(CHAINS, i, new Payload.CastVote(id, Ballot.YES)));
    CHAINS.alphaTo(terms.activationHeight());
    SimStore alpha = new SimStore();
    CHAINS.storeAlpha(alpha);

    while (CHAINS.delta.split().isEmpty()) {
      CHAINS.deltaBlock();
    }
    CERTIFICATE =
        UpgradeCertificates.assembleFromChain(
                CHAINS.alpha, alpha, id, Pairs.attestations(SOURCE, 1, 1))
            .orElseThrow();
  }

  private ChangedUpgrade() {}

  /** Each list lacks a change, repeats one, or has one that nobody signed. */
  public static Stream<List<CommitteeChange>> brokenChanges() {
    List<CommitteeChange> real = CERTIFICATE.changes();
    List<CommitteeChange> unsigned = new ArrayList<>(real);
    Header first = real.getFirst().header();
    unsigned.set(
        0,
        Records.with(
            real.getFirst(),
            "certificate",
            TestChains.commit(first.chain(), first.height(), 0, first.hash(), List.of(v(2)))));
    return Stream.of(
        List.of(),
        real.subList(1, 5),
        real.subList(0, 4),
        Stream.concat(real.stream(), Stream.of(real.getLast())).toList(),
        unsigned);
  }

  private static GenesisPair target(Committee committee) {
    GenesisPair listed = Pairs.pair(1, committee, 1, Optional.of(SOURCE.alpha().hash()));
    return GenesisGenerator.generatePair(
        listed.alpha().parameters().withInheritedAccounts(),
        listed.delta().parameters().withInheritedAccounts(),
        listed.alpha().header().predecessor());
  }

  private static Application application(int key, Optional<PublicKey> rotates) {
    return Application.sign(
        CHAINS.alpha.chain(),
        Actors.pair(key),
        rotates,
        key == 2 ? DisplayName.parse("bob") : Optional.empty());
  }

  private static void add(int newcomer) {
    ValidatorChange add =
        new ValidatorChange.Add(
            application(newcomer, Optional.empty()), Role.GOVERNOR, Optional.empty());
    Pairs.include(CHAINS, 1, new Payload.ProposeChange(add));
    Hash id = changes().openChanges().getFirst().id();
    IntStream.range(1, newcomer)
        .forEach(i -> Pairs.include(CHAINS, i, new Payload.VoteOnChange(id, Ballot.YES)));
    BlockId challenge = changes().openChanges().getFirst().challenges().getLast();
    Pairs.include(CHAINS, newcomer, new Payload.ConfirmSync(id, challenge));
    settle(id);
  }

  private static void request(int sender, ValidatorChange change) {
    Pairs.include(CHAINS, sender, new Payload.ProposeChange(change));
    settle(changes().openChanges().getFirst().id());
  }

  /** Opens an upgrade proposal, and returns its id. */
  private static Hash overtaken() {
    GenesisPair target = target(CHAINS.alpha.committee());
    Hash id = Pairs.propose(CHAINS, 1, Pairs.terms(SOURCE, target, CHAINS.alpha.height() + 60));
    Pairs.include(CHAINS, 1, new Payload.CastVote(id, Ballot.YES));
    Pairs.include(CHAINS, 2, new Payload.CastVote(id, Ballot.NO));
    return id;
  }

  private static void settle(Hash change) {
    for (int i = 0;
        i < 100 && changes().get(change).orElseThrow().status() != ChangeStatus.EFFECTIVE;
        i++) {
      CHAINS.alphaBlock();
    }
  }

  private static ValidatorChanges changes() {
    return CHAINS.alpha.state().governance().changes();
  }
}
