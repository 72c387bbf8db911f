package org.alphadelta.chaos.nodes;

import static org.alphadelta.chaos.nodes.NodeAudit.expect;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import org.alphadelta.api.json.GovernanceApi.ElectorateJson;
import org.alphadelta.api.json.GovernanceApi.RuleJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.chaos.attack.KeyFiles;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ChangeStatus;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;

/**
 * Visits honest nodes while the votes of a simulated life go on. It compares their tallies with the
 * blocks, and sends them {@link ForbiddenRequests}. Each answer names its height, so it must be
 * exact during faults too. A node that does not answer is not judged.
 */
final class GovernanceAudit implements AutoCloseable {
  /** A visit follows each block with a vote or a change, and each block at this distance. */
  private static final int VISIT_BLOCKS = 12;

  private final RunContext run;
  private final RunFacts facts;
  private final Map<PublicKey, Signer> signers = new TreeMap<>();
  private final BlockingQueue<Event.BlockStored> due = new ArrayBlockingQueue<>(1);
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
  private final Map<ChainName, ForbiddenRequests> forbidden = new EnumMap<>(ChainName.class);

  /** The proposals and changes whose last state a node has shown. */
  private final SetMultimap<String, Hash> settled = HashMultimap.create();

  private final Thread thread;

  GovernanceAudit(RunContext run, RunFacts facts) {
    this.run = run;
    this.facts = facts;

    if (Simulation.isActive() && run.scenario().isLife()) {
      run.subscribe(this::follow);
    }
    this.thread = run.loop().inBackground("governance audit", this::visitAll);
  }

  private void follow(Event event) {
    if (event instanceof Event.BlockStored stored
        && stored.chain().kind() == ChainKind.ALPHA
        && facts.isHonest(stored.node())) {
      Block block = stored.block().block();
      if (block.height() > heights.getOrDefault(stored.chain(), 0L)
          && (block.height() % VISIT_BLOCKS == 0
              || block.header().endsEpoch()
              || !block.transactions().stream().allMatch(SignedTransaction::isTransfer))
          && due.offer(stored)) {
        heights.put(stored.chain(), block.height());
      }
    }
  }

  private void visitAll() {
    try {
      while (true) {
        Event.BlockStored stored = due.take();
        visit(stored.node(), run.loop().ask(() -> facts.chain(stored.chain())));
      }
    } catch (InterruptedException | CancellationException over) {
      // The life has ended.
    }
  }

  private void visit(String node, ObservedChain alpha) {
    LiveMember member = run.homes().node(node).member();
    String pair = "?network=" + alpha.id().network() + "&generation=" + alpha.id().generation();
    Minutes minutes = run.loop().ask(() -> Minutes.of(alpha, alpha.height()));
    for (Hash id : Sets.difference(minutes.proposals().keySet(), settled.get(node))) {
      member
          .ask("/v1/proposals/" + id.hex() + "/tally" + pair, TallyJson.class)
          .filter(json -> judge(node, alpha, json.height(), () -> tally(json, alpha)))
          .filter(json -> json.status() != ProposalStatus.OPEN)
          .ifPresent(json -> settled.put(node, id));
    }
    for (Hash id : Sets.difference(minutes.changes().keySet(), settled.get(node))) {
      member
          .ask("/v1/validators/changes/" + id.hex() + pair, ChangeDetailJson.class)
          .filter(json -> judge(node, alpha, json.height(), () -> change(json, alpha)))
          .filter(json -> !json.change().status().isPending())
          .ifPresent(json -> settled.put(node, id));
    }
    for (PublicKey key : run.loop().ask(() -> alpha.committee(alpha.height() + 1).keys())) {
      run.homes()
          .roster()
          .find(key)
          .filter(any -> !signers.containsKey(key))
          .flatMap(owner -> KeyFiles.find(run.homes().node(owner.name()).path(), key))
          .ifPresent(signer -> signers.put(key, signer));
    }
    ForbiddenRequests requests =
        forbidden.computeIfAbsent(alpha.name(), any -> new ForbiddenRequests(alpha));
    run.loop()
        .ask(
            () ->
                alpha.split().isEmpty() && alpha.height() <= alpha.stored(node)
                    ? requests.next(List.copyOf(signers.values()))
                    : Map.<String, SignedTransaction>of())
        .forEach(
            (what, request) ->
                new ClientPort(run, run.homes().node(node), alpha.name())
                    .expectRefusal("governance.refuses", what, request.canonical()));
  }

  /** Returns false if the blocks up to a height are unknown, or come after a split. */
  private boolean judge(String node, ObservedChain alpha, long height, Runnable check) {
    return run.loop()
        .ask(
            () -> {
              boolean isKnown = height <= alpha.split().orElse(alpha.height());
              if (isKnown) {
                Optional<String> flaw =
                    NodeAudit.flaw(check).map(why -> "at height " + height + ", " + why);
                run.record(
                    new Event.Inspected(node, "tally.true", flaw.isEmpty(), flaw.orElse("")));
              }
              return isKnown;
            });
  }

  private static void tally(TallyJson json, ObservedChain alpha) {
    Hash id = json.proposalId();
    Minutes minutes = Minutes.of(alpha, json.height());
    expect("whether a block has the proposal", minutes.proposals().containsKey(id), true);
    var made = Objects.requireNonNull(minutes.proposals().get(id));
    ProposalTerms terms = made.payload().terms();
    Committee voters = alpha.committee(made.height());
    ChainParameters periods = alpha.parameters(made.height());
    Set<PublicKey> yes = minutes.voters(id, Ballot.YES);
    Set<PublicKey> ready =
        minutes.senders(
            new Payload.AttestReadiness(id, terms.alphaExpectedHash(), terms.deltaExpectedHash())
                ::equals);
    Set<PublicKey> committed =
        Sets.filter(terms.readinessRequired() ? ready : yes, terms.successor()::contains);
    expect(
        "the deadlines",
        List.of(json.votingEndsHeight(), json.freezeHeight()),
        List.of(
            made.height() + periods.votingPeriod(), terms.activationHeight() - periods.freeze()));
    expect(
        "the governors' votes", json.governors(), count(minutes, id, voters.keys(Role.GOVERNOR)));
    expect("the public votes", json.publics(), count(minutes, id, voters.keys(Role.PUBLIC)));
    expect(
        "the missing votes", json.missing(), Math.max(0, needed(voters) - json.governors().yes()));
    expect("the committed validators", keys(json.committed()), committed);
    expect(
        "the divergent validators",
        keys(json.divergent()),
        Sets.difference(minutes.reporters(id), ready));
    expect(
        "the stayers",
        json.stayers().stream().map(one -> one.key()).toList(),
        voters.keys().stream().filter(key -> !yes.contains(key)).toList());
    expect(
        "the rules of approval",
        json.rules(),
        List.of(
            rule("governors_yes", needed(voters), yes, voters.keys(Role.GOVERNOR)),
            rule(
                "committed_governors",
                terms.minGovernorValidators(),
                committed,
                voters.keys(Role.GOVERNOR)),
            rule(
                "committed_public",
                terms.minPublicValidators(),
                committed,
                voters.keys(Role.PUBLIC)),
            rule(
                "committed_of_new_committee",
                2L * terms.successor().size() / 3 + 1,
                committed,
                committed),
            rule(
                "committed_governors_of_new_committee",
                needed(terms.successor()),
                committed,
                terms.successor().keys(Role.GOVERNOR))));
    if (json.status() != ProposalStatus.OPEN) {
      expect("whether it can pass", json.canStillPass(), json.status() == ProposalStatus.APPROVED);
    } else if (minutes.proposals().size() == 1
        && json.divergent().isEmpty()
        && (ready.equals(yes) || json.height() < json.votingEndsHeight())) {
      expect(
          "whether it can pass",
          json.canStillPass(),
          json.height() < json.votingEndsHeight() || json.rules().stream().allMatch(RuleJson::ok));
    }
  }

  private static void change(ChangeDetailJson json, ObservedChain alpha) {
    ChangeJson change = json.change();
    Hash id = change.changeId();
    Minutes minutes = Minutes.of(alpha, json.height());
    Committee voters = alpha.committee(json.height() + 1);
    expect(
        "the height of the change",
        Optional.of(change.createdAtHeight()),
        Optional.ofNullable(minutes.changes().get(id)).map(Minutes.Item::height));
    if (change.status() == ChangeStatus.OPEN && !change.kind().matches("rotate|leave")) {
      ElectorateJson cast = count(minutes, id, voters.keys(Role.GOVERNOR));
      expect(
          "the needed, Yes, No and silent governors",
          json.tally()
              .map(one -> List.of(one.needed(), one.yes(), one.no(), (long) one.silent().size())),
          Optional.of(
              List.of(needed(voters), (long) cast.yes(), (long) cast.no(), (long) cast.silent())));
      expect("whether the change has an outlook", json.outlook().isPresent(), true);
    }
    json.outlook()
        .ifPresent(
            outlook -> {
              long needed = 2L * outlook.members() / 3 + 1;
              int seen = outlook.members() - outlook.unseen().size();
              expect("the next quorum", outlook.needed(), needed);
              expect("the validators seen", outlook.seen(), seen);
              expect("whether it sees a quorum", outlook.quorum(), seen >= needed);
              expect(
                  "whether the change lapses itself", outlook.lapsingChanges().contains(id), false);
            });
  }

  private static ElectorateJson count(Minutes minutes, Hash id, Set<PublicKey> group) {
    Multiset<Ballot> cast =
        HashMultiset.create(Maps.filterKeys(minutes.ballots(id), group::contains).values());
    return new ElectorateJson(
        cast.count(Ballot.YES),
        cast.count(Ballot.NO),
        cast.count(Ballot.ABSTAIN),
        group.size() - cast.size(),
        group.size());
  }

  private static RuleJson rule(String name, long need, Set<PublicKey> keys, Set<PublicKey> group) {
    int have = Sets.intersection(keys, group).size();
    return new RuleJson(name, need, have, have >= need);
  }

  /** Returns 67 % of the governors. */
  static long needed(Committee committee) {
    return Math.ceilDiv(67L * committee.keys(Role.GOVERNOR).size(), 100);
  }

  private static Set<PublicKey> keys(List<Address> addresses) {
    return new TreeSet<>(addresses.stream().map(Address::key).toList());
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
