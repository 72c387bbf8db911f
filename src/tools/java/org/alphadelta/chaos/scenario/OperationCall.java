package org.alphadelta.chaos.scenario;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.NetworkId;

/**
 * One thing that the operators do in a scenario. It begins when the one before it is over.
 *
 * @param arguments the values that the scenario gives to the type's parameters
 * @param expected the outcomes with which the scenario may pass, or empty if the scenario does not
 *     say
 */
public record OperationCall(
    OperationType type, Arguments arguments, Set<OperationOutcome> expected) {
  /** The operations that go on in the background until a later {@code settle}. */
  public static final Set<String> UNTIL_SETTLE = Set.of("lag", "pay", "exchange");

  /** The shrinker also meets operations that are never drawn. It expects them to succeed. */
  private static final Drawable UNDRAWN = new Drawable() {};

  public OperationCall {
    expected = Sets.immutableEnumSet(expected);
  }

  public OperationCall(OperationType type, Arguments arguments) {
    this(type, arguments, Set.of());
  }

  /** Returns a call of a built-in operation. */
  public static OperationCall of(String name, Arguments arguments) {
    return new OperationCall(OperationList.named(name).getFirst(), arguments);
  }

  public static OperationCall of(String name, String node) {
    return of(name, Arguments.ofNode(node));
  }

  /** Returns the name that scenarios use. */
  public String name() {
    return type.entry().name();
  }

  /**
   * Returns whether this is one of these built-in operations.
   *
   * @throws java.util.NoSuchElementException if a name is mistyped
   */
  public boolean is(String... names) {
    return OperationList.named(names).contains(type);
  }

  public boolean runsUntilSettle() {
    return UNTIL_SETTLE.contains(name());
  }

  public boolean isBuiltIn() {
    return OperationList.builtIn().stream().anyMatch(one -> one.type().equals(type));
  }

  /** Returns the node that the operation is about, or "" if it is about the whole network. */
  public String node() {
    return arguments.node();
  }

  /** Returns a phrase such as "rotate v1" or "upgrade to mainnet". */
  public String describe() {
    return (name() + " " + node()).strip()
        + target().map(network -> " to " + network).orElse("")
        + arguments.text("fault").map(fault -> " with " + fault).orElse("");
  }

  public Optional<Request> request() {
    return type.request(arguments);
  }

  /** Returns the operation's request if it is of this kind. */
  public <T extends Request> Optional<T> request(Class<T> kind) {
    return request().filter(kind::isInstance).map(kind::cast);
  }

  public boolean hasRequest(Class<? extends Request> kind) {
    return request(kind).isPresent();
  }

  /** Returns the change of the committee that this operation asks for, if it is one. */
  public Optional<Change> change() {
    return request(Request.CommitteeChange.class).map(Request.CommitteeChange::change);
  }

  /** Returns whether a change of the committee races a vote on new parameters. */
  public boolean racesParameterVote() {
    return request(Request.CommitteeChange.class)
        .filter(Request.CommitteeChange::races)
        .isPresent();
  }

  /** Returns the upgrade that this operation proposes, if it does. */
  public Optional<Request.Upgrade> upgrade() {
    return request(Request.Upgrade.class);
  }

  public Optional<NetworkId> target() {
    return upgrade().flatMap(Request.Upgrade::target);
  }

  /** Returns the new nodes that this operation brings into a committee. */
  public List<String> newcomers() {
    return change()
        .flatMap(Change::newcomer)
        .map(List::of)
        .or(() -> upgrade().map(Request.Upgrade::newcomers))
        .or(() -> request(Request.Restart.class).map(Request.Restart::founders))
        .orElse(List.of());
  }

  /** Returns the nodes that this operation starts for the first time. */
  public List<String> newlyStartedNodes() {
    if (hasRequest(Request.Join.class)) {
      return List.of(node());
    }
    return upgrade().isPresent() ? List.of() : newcomers();
  }

  /** Returns why the operators have no command to type, if that is so. */
  public Optional<String> findObstacle(Stage now) {
    return type.findObstacle(arguments, now);
  }

  /** Returns whether the nodes are in a state in which an operator would try this. */
  public boolean applies(Stage now) {
    return !now.isDead(node())
        && (!now.forecast().lagging().contains(node()) || runsUntilSettle())
        && drawable().applies(arguments, now);
  }

  /** Returns whether the operation must end as expected, whatever the faulty nodes do. */
  public boolean isSafe(SafetyMargin margin) {
    return !(type instanceof Drawable own) || own.isSafe(arguments, margin);
  }

  /** Returns how the operation will probably end. No verdict may depend on it. */
  public OperationOutcome expectedOutcome(Stage now) {
    return drawable().expectedOutcome(arguments, now);
  }

  public boolean willSucceed(Stage now) {
    return expectedOutcome(now) == OperationOutcome.DONE;
  }

  /** Returns whether the operation will probably leave the network as it is. */
  public boolean willBeRefusedOrStall(Stage now) {
    OperationOutcome outcome = expectedOutcome(now);
    return outcome == OperationOutcome.REFUSED || outcome == OperationOutcome.STALLED;
  }

  /** Returns the probable stage after the operation. No verdict may depend on it. */
  public Stage expectedAfter(Stage now) {
    if (willBeRefusedOrStall(now)) {
      return now;
    }
    Stage next = drawable().expectedAfter(arguments, type.begin(arguments, now));
    return willSucceed(now) ? next.withForecast(next.forecast().withPast(this)) : next;
  }

  private Drawable drawable() {
    return type instanceof Drawable own ? own : UNDRAWN;
  }
}
