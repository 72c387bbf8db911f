package org.alphadelta.chaos.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.governance.Application;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ChangeProposal;
import org.alphadelta.governance.ChangeRules;
import org.alphadelta.governance.GovernanceContext;
import org.alphadelta.governance.GovernanceOutcome;
import org.alphadelta.governance.ValidatorChange;
import org.alphadelta.governance.ValidatorChanges;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.Payload;

/**
 * Says what the operators must do next for the changes of a scenario. It follows Alpha's blocks,
 * and records when the chain has decided a change. Both engines carry out its steps.
 *
 * <p>The operators propose a change again if it lapses, or if it expires although it could pass.
 */
public final class ChangePlan {
  /** A transaction that a node must get into the next Alpha block, signed with {@code key}. */
  public record Step(String node, KeyPair key, Payload payload) {}

  /** One change of the scenario on its way. */
  private static final class Task {
    final int number;
    final Change change;
    Optional<Hash> proposal = Optional.empty();
    boolean decided;

    Task(int number, Change change) {
      this.number = number;
      this.change = change;
    }
  }

  private final Roster roster;
  private final RunHistory history;
  private final List<Task> tasks = new ArrayList<>();
  private final Map<PublicKey, KeyPair> keys = new HashMap<>();
  private ChainHead head;
  private List<Step> steps = List.of();

  /** Creates the plan for an Alpha chain that has only its genesis. */
  public ChangePlan(Scenario scenario, Roster roster, ChainOrigin alpha, RunHistory history) {
    this.roster = roster;
    this.history = history;
    this.head = ChainHead.genesis(alpha);
    scenario.changes().forEach(change -> tasks.add(new Task(tasks.size() + 1, change)));
    for (String name : scenario.validators()) {
      Roster.keysOf(name, scenario).forEach(key -> keys.put(key.publicKey(), key));
    }
  }

  public ChainHead head() {
    return head;
  }

  /** Returns the steps that are due in the block after {@link #head}. */
  public List<Step> steps() {
    return steps;
  }

  /** Returns whether all changes below a height are decided. */
  public boolean isDecidedBelow(long height) {
    return tasks.stream().allMatch(task -> task.decided || task.change.height() >= height);
  }

  /** Returns the key with which a validator signs in the next block. */
  public KeyPair keyOf(String node) {
    return pair(node(node).keyIn(head.committee()));
  }

  /** Follows the next Alpha block. */
  public void advance(ChainHead next) {
    ValidatorChanges before = changes();
    head = next;
    changes().changedSince(before).forEach(this::follow);
    List<Step> due = new ArrayList<>();
    for (Task task : tasks) {
      if (!task.decided
          && head.nextHeight() >= task.change.height()
          && isDecidedBelow(task.change.height())) {
        task.proposal
            .flatMap(changes()::get)
            .ifPresentOrElse(
                open -> due.addAll(support(task.change, open)), () -> propose(task, due));
      }
    }
    steps = List.copyOf(due);
  }

  private void follow(ChangeProposal proposal) {
    Optional<Task> owner =
        tasks.stream()
            .filter(task -> task.proposal.equals(Optional.of(proposal.id())))
            .findFirst()
            .or(() -> tasks.stream().filter(task -> awaits(task, proposal)).findFirst());
    owner.filter(task -> !task.decided).ifPresent(task -> follow(task, proposal));
  }

  private void follow(Task task, ChangeProposal proposal) {
    task.proposal = Optional.of(proposal.id());
    switch (proposal.status()) {
      case OPEN -> {}
      case SCHEDULED, EFFECTIVE ->
          decide(task, OptionalLong.of(proposal.effectiveHeight().orElseThrow()));
      case REJECTED, WITHDRAWN -> decide(task, OptionalLong.empty());
      case LAPSED -> task.proposal = Optional.empty();
      case EXPIRED -> {
        task.proposal = Optional.empty();
        if (!task.change.passes(governors())) {
          decide(task, OptionalLong.empty());
        }
      }
    }
  }

  private boolean awaits(Task task, ChangeProposal proposal) {
    if (task.decided || task.proposal.isPresent() || proposal.createdAtHeight() != head.height()) {
      return false;
    }
    Change change = task.change;
    ValidatorChange asked = proposal.change();
    PublicKey subject = asked.member().orElseGet(() -> asked.incoming().orElseThrow().key());
    return proposal.createdAtHeight() >= change.height()
        && asked.kind().equals(change.kind().label())
        && roster.nameOf(subject).equals(change.node());
  }

  private void decide(Task task, OptionalLong effectiveHeight) {
    task.decided = true;
    history.record(new Event.ChangeDecided(task.number, effectiveHeight));
  }

  /** Adds the step of the first node whose proposal the chain would accept now. */
  private void propose(Task task, List<Step> due) {
    Change change = task.change;
    Optional<ValidatorChange> asked = onChain(change);
    if (asked.isEmpty()
        || ChangeRules.check(asked.get(), head.committee(), changes()).isPresent()) {
      if (changes().scheduled().isEmpty()) {
        decide(task, OptionalLong.empty());
      }
      return;
    }
    List<String> proposers =
        change.kind().isRequest()
            ? List.of(change.node())
            : governors().stream()
                .filter(name -> change.ballot(name).equals(Optional.of(Ballot.YES)))
                .toList();
    GovernanceContext context = head.next(Optional.empty()).governance();
    for (String name : proposers) {
      KeyPair key = keyOf(name);
      boolean busy =
          due.stream()
              .filter(step -> step.payload() instanceof Payload.ProposeChange)
              .anyMatch(step -> step.node().equals(name));
      if (!busy
          && ChangeRules.propose(
                  context, head.state().governance(), key.publicKey(), 0, asked.get())
              instanceof GovernanceOutcome.Accepted) {
        due.add(new Step(name, key, new Payload.ProposeChange(asked.get())));
        return;
      }
    }
  }

  /** Returns a change in the chain's terms, or empty if its node has no key left to rotate to. */
  private Optional<ValidatorChange> onChain(Change change) {
    List<PublicKey> own = node(change.node()).keys();
    PublicKey key = keyOf(change.node()).publicKey();
    return switch (change.kind()) {
      case ADD ->
          Optional.of(
              new ValidatorChange.Add(
                  application(key, Optional.empty()), change.role(), Optional.empty()));
      case REMOVE -> Optional.of(new ValidatorChange.Remove(key, Optional.empty()));
      case REPLACE ->
          change
              .successor()
              .map(
                  name ->
                      new ValidatorChange.Replace(
                          key, application(node(name).key(), Optional.empty()), Optional.empty()));
      case ROLE -> Optional.of(new ValidatorChange.SetRole(key, change.role(), Optional.empty()));
      case ROTATE ->
          own.stream()
              .skip(own.indexOf(key) + 1L)
              .findFirst()
              .map(next -> new ValidatorChange.Rotate(key, application(next, Optional.of(key))));
      case LEAVE -> Optional.of(new ValidatorChange.Leave(key));
    };
  }

  private Application application(PublicKey key, Optional<PublicKey> rotates) {
    return Application.sign(head.chain(), pair(key), rotates);
  }

  /** Returns the votes and the confirmation that an open proposal still lacks. */
  private List<Step> support(Change change, ChangeProposal open) {
    List<Step> due = new ArrayList<>();
    for (String name : change.kind().isRequest() ? List.<String>of() : governors()) {
      KeyPair key = keyOf(name);
      change
          .ballot(name)
          .filter(ballot -> open.vote(key.publicKey()).isEmpty())
          .ifPresent(
              ballot -> due.add(new Step(name, key, new Payload.VoteOnChange(open.id(), ballot))));
    }
    if (open.awaitsConfirmation() && !open.challenges().isEmpty()) {
      String name = change.newcomer().orElseThrow();
      due.add(
          new Step(
              name, keyOf(name), new Payload.ConfirmSync(open.id(), open.challenges().getLast())));
    }
    return due;
  }

  /** Returns the names of the governors, the honest ones first. */
  private List<String> governors() {
    return head.committee().keys(Role.GOVERNOR).stream()
        .map(roster::nameOf)
        .sorted(
            Comparator.comparing((String name) -> !roster.isHonest(name))
                .thenComparing(name -> name))
        .toList();
  }

  private ValidatorChanges changes() {
    return head.state().governance().changes();
  }

  private Roster.Node node(String name) {
    return roster.find(name).orElseThrow();
  }

  private KeyPair pair(PublicKey key) {
    return Objects.requireNonNull(keys.get(key));
  }
}
