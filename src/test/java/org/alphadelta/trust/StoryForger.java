package org.alphadelta.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Composes false stories that leave the truth in one generation. The genesis, the attestations,
 * each chain and the upgrade are independently true, outdated or forged.
 */
final class StoryForger {
  private final NetworkStory truth;
  private final Keyring keys;
  private final int index;
  private final NamedRandom dice;
  private final BlockForger forger;

  StoryForger(NetworkStory truth, Keyring keys, int index, NamedRandom dice) {
    this.truth = truth;
    this.keys = keys;
    this.index = index;
    this.dice = dice;
    this.forger = new BlockForger(keys, index, dice);
  }

  /** Returns a forgery of any kind. */
  NetworkStory forge() {
    PairVersion base =
        dice.chance(12) ? founded(otherGenesis(truth.get(index).pair())) : truth.get(index);
    return switch (dice.between(0, 9)) {
      case 0 -> relabeled(base);
      case 1 -> besideTrueAlpha(base, forger.anyStart(base.alpha()));
      case 2, 3 -> besideTrueAlpha(base, base.alpha());
      case 4, 5, 6 -> forked(base, true);
      default -> forked(base, false);
    };
  }

  /** Returns a forgery of the generation's upgrade, on Alpha or on Delta alone. */
  NetworkStory forgeUpgrade() {
    PairVersion base = truth.get(index);
    return dice.chance(50) ? forked(base, true) : besideTrueAlpha(base, base.alpha());
  }

  /** Returns a forgery that continues an earlier version of the generation. */
  NetworkStory forgeSequel(PairVersion past) {
    ChainVersion alpha = forger.blocks(past.alpha(), Optional.empty());
    ChainVersion delta = forger.blocks(past.delta(), Optional.of(past.alpha().tip()));
    return truth.continued(
        index,
        List.of(
            new PairVersion(past.pair(), past.attestations(), alpha, delta, past.certificate())));
  }

  /** Returns a forgery whose snapshot beats every true one, and needs no forged change. */
  NetworkStory forgeSnapshot() {
    PairVersion base = truth.get(index);
    ChainVersion start =
        dice.chance(50)
            ? forger.startIn(base.alpha(), base.alpha().changes().size())
            : forger.anyStart(base.alpha());
    ChainVersion alpha =
        dice.chance(40)
            ? base.alpha()
            : forger.block(
                start,
                base.alpha().height() + dice.between(1, 5_000),
                start.committee(),
                Optional.empty(),
                Optional.empty());
    ChainVersion delta =
        forger.blocks(
            forger.startIn(base.delta(), start.epochEnds().size()), Optional.of(alpha.tip()));
    return truth.continued(
        index,
        List.of(
            new PairVersion(base.pair(), base.attestations(), alpha, delta, base.certificate())));
  }

  /** Returns the true upgrade with another closing block on Delta, which no certificate names. */
  NetworkStory forgeClosing() {
    PairVersion base = truth.get(index);
    ChainVersion delta =
        forger.follow(forger.startIn(base.delta(), base.delta().changes().size()), base.alpha());
    return truth.continued(
        index,
        List.of(
            new PairVersion(
                base.pair(), base.attestations(), base.alpha(), delta, base.certificate()),
            truth.get(index + 1).upTo(0, 0)));
  }

  /** Puts the attestations of another genesis into a true certificate. */
  private NetworkStory relabeled(PairVersion base) {
    Optional<UpgradeCertificate> certificate =
        base.certificate()
            .map(
                real ->
                    Records.with(
                        real,
                        "attestations",
                        attest(otherGenesis(base.pair()), UnaryOperator.identity())));
    return besideTrueAlpha(
        new PairVersion(base.pair(), base.attestations(), base.alpha(), base.delta(), certificate),
        base.alpha());
  }

  private NetworkStory besideTrueAlpha(PairVersion base, ChainVersion alpha) {
    List<PairVersion> rest =
        new ArrayList<>(List.of(completed(base, alpha, alpha, base.certificate())));
    if (base.certificate().isPresent()) {
      rest.add(truth.get(index + 1).upTo(0, 0));
    }
    return truth.continued(index, rest);
  }

  private NetworkStory forked(PairVersion base, boolean upgrades) {
    ChainVersion start = forger.anyStart(base.alpha());
    ChainVersion alpha = dice.chance(30) ? forger.blocks(start, Optional.empty()) : start;
    while (dice.chance(25)) {
      alpha = forger.change(alpha, truth.get(truth.lastIndex()).pair().committee());
    }
    boolean canVote = !keys.held(alpha.committee().keys(Role.GOVERNOR), index).isEmpty();
    return truth.continued(
        index,
        upgrades && canVote
            ? upgraded(base, start, alpha)
            : List.of(
                completed(
                    base,
                    start,
                    forger.blocks(alpha, Optional.empty()),
                    base.certificate().filter(any -> dice.chance(50)))));
  }

  /** Adds a Delta chain and attestations to an Alpha chain that is true up to {@code start}. */
  private PairVersion completed(
      PairVersion base,
      ChainVersion start,
      ChainVersion alpha,
      Optional<UpgradeCertificate> certificate) {
    ChainVersion delta = base.delta();
    if (delta.height() == 0 || dice.chance(90)) {
      boolean fits = dice.chance(start.tip().equals(alpha.tip()) ? 50 : 80);
      int epoch =
          Math.max(
              0, start.epochEnds().size() - (start.split().isPresent() || dice.chance(15) ? 1 : 0));
      delta = fits ? forger.follow(forger.startIn(delta, epoch), alpha) : forger.anyStart(delta);
      ChainVersion anchored = dice.chance(85) ? alpha : alpha.upTo(dice.between(0, alpha.height()));
      delta = forger.blocks(delta, Optional.of(anchored.tip()));
    }
    return new PairVersion(base.pair(), attestations(base), alpha, delta, certificate);
  }

  private PairVersion founded(GenesisPair pair) {
    Function<Genesis, ChainVersion> empty =
        genesis ->
            new ChainVersion(
                TruthGenerator.origin(
                    genesis, () -> forger.enriched(truth.get(0).alpha().state())));
    return new PairVersion(
        pair,
        attest(pair, UnaryOperator.identity()),
        empty.apply(pair.alpha()),
        empty.apply(pair.delta()),
        Optional.empty());
  }

  private GenesisPair otherGenesis(GenesisPair pair) {
    GenesisPair other =
        TruthGenerator.genesis(
            pair.id().network(),
            pair.id().generation(),
            pair.committee(),
            pair.alpha().header().predecessor(),
            dice.between(2_000, 9_000));
    return pair.alpha().header().inheritsAccounts() || dice.chance(50)
        ? other
        : GenesisGenerator.generatePair(
            pair.alpha().parameters(),
            other.delta().parameters(),
            pair.alpha().header().predecessor());
  }

  private List<SignedAttestation> attestations(PairVersion base) {
    List<SignedAttestation> all = new ArrayList<>();
    while (dice.chance(50)) {
      Hash wrong = dice.hash();
      String chain = dice.pick(List.of("alpha", "delta"));
      all.addAll(
          dice.chance(50)
              ? attest(
                  base.pair(),
                  right -> Records.with(right, "pair", Records.with(right.pair(), chain, wrong)))
              : attest(otherGenesis(base.pair()), UnaryOperator.identity()));
    }
    if (dice.chance(50)) {
      all.removeIf(any -> dice.chance(50));
    }
    if (dice.chance(70)) {
      all.addAll(base.attestations());
    }
    return dice.chance(30) ? dice.shuffled(all) : all;
  }

  /**
   * Signs for the governors that the adversary holds, and sometimes pretends to sign for the
   * others.
   */
  private List<SignedAttestation> attest(GenesisPair pair, UnaryOperator<Attestation> edit) {
    Set<PublicKey> governors = pair.committee().keys(Role.GOVERNOR);
    List<PublicKey> held = keys.held(governors, index);
    return (dice.chance(15) ? governors : held)
        .stream()
            .map(key -> edit.apply(new Attestation(pair.id(), key)))
            .map(
                one ->
                    new SignedAttestation(
                        one,
                        Actors.pair(
                                held.contains(one.governor())
                                    ? one.governor()
                                    : Keyring.BENEFICIARY)
                            .sign(one.signingBytes())))
            .toList();
  }

  /** Ends a chain with an upgrade to the true successor or to a false one. */
  private List<PairVersion> upgraded(PairVersion base, ChainVersion start, ChainVersion before) {
    Committee committee = before.committee();
    GenesisPair target =
        base.certificate().isPresent() && dice.chance(50)
            ? truth.get(index + 1).pair()
            : falseTarget(base.id(), committee);
    Transaction proposal = proposal(base, before, target);
    ProposalTerms terms = ((Payload.SubmitProposal) proposal.payload()).terms();
    Hash id = terms.id(before.id(), proposal.sender(), proposal.sequence());
    SortedMap<PublicKey, SignedTransaction> votes =
        votes(base, committee, new Payload.CastVote(id, Ballot.YES));
    Committee remaining = committee.without(votes.keySet());
    ChainVersion alpha =
        forger.block(
            before, terms.activationHeight(), remaining, Optional.of(id), Optional.empty());
    ChainVersion.Step activation = alpha.last().orElseThrow();
    UpgradeCertificate certificate =
        new UpgradeCertificate(
            base.pair().alpha().header(),
            base.pair().committee(),
            base.attestations(),
            id,
            terms,
            proposal.sender(),
            proposal.sequence(),
            List.copyOf(votes.values()),
            remaining,
            activation.header(),
            activation.block().certificate(),
            alpha.changes());
    return List.of(
        completed(
            base,
            start,
            dice.chance(50) ? alpha : forger.blocks(alpha, Optional.empty()),
            Optional.of(certificate)),
        new StoryForger(
                truth,
                keys,
                target.id().network() == NetworkId.MAINNET ? truth.lastIndex() : index + 1,
                dice)
            .successor(target));
  }

  private PairVersion successor(GenesisPair target) {
    PairVersion base =
        truth.find(target.id()).map(real -> real.upTo(0, 0)).orElseGet(() -> founded(target));
    return dice.chance(50)
        ? base
        : completed(
            base, base.alpha(), forger.blocks(base.alpha(), Optional.empty()), Optional.empty());
  }

  private GenesisPair falseTarget(GenesisPairId source, Committee committee) {
    List<PublicKey> usable = keys.held(committee.keys(), index + 1);
    List<Member> members =
        (usable.isEmpty() ? keys.held(committee.keys(), index) : usable)
            .stream().map(key -> new Member(key, Role.GOVERNOR)).toList();
    boolean handover = source.network() != NetworkId.MAINNET && dice.chance(25);
    return TruthGenerator.genesis(
        handover ? NetworkId.MAINNET : source.network(),
        handover ? 0 : source.generation() + 1,
        Committee.of(members),
        Optional.of(source.alpha()),
        dice.pick(List.of(0, 5_000)));
  }

  /** Returns a true proposal, which may have lapsed, or a new one. */
  private Transaction proposal(PairVersion base, ChainVersion before, GenesisPair target) {
    List<Transaction> real =
        transactions(base)
            .map(SignedTransaction::transaction)
            .filter(
                one ->
                    one.payload() instanceof Payload.SubmitProposal submit
                        && submit.terms().activationHeight() > before.height())
            .toList();
    return !real.isEmpty() && dice.chance(35)
        ? dice.pick(real)
        : new Transaction(
            before.id(),
            dice.pick(before.committee().keys()),
            0,
            new Payload.SubmitProposal(
                TruthGenerator.terms(base.pair(), target, forger.anyHeightAfter(before))));
  }

  private SortedMap<PublicKey, SignedTransaction> votes(
      PairVersion base, Committee committee, Payload yes) {
    SortedMap<PublicKey, SignedTransaction> votes = new TreeMap<>();
    keys.held(committee.keys(), index).stream()
        .filter(key -> !Keyring.OWN.contains(key) || dice.chance(70))
        .forEach(
            key -> votes.put(key, TestChains.sign(base.alpha().id(), Actors.pair(key), 0, yes)));
    transactions(base)
        .filter(
            one ->
                one.transaction().payload().equals(yes)
                    && committee.contains(one.transaction().sender()))
        .forEach(one -> votes.put(one.transaction().sender(), one));
    return votes;
  }

  private static Stream<SignedTransaction> transactions(PairVersion base) {
    return base.alpha().steps().values().stream()
        .flatMap(step -> step.block().block().transactions().stream());
  }
}
