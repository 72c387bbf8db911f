package org.alphadelta.testnet;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Ballot;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Participant;

/**
 * A local test network that is ready to start. It has a home directory for each validator, and the
 * genesis of the chains before ({@code first}) and after ({@code second}) the upgrade.
 */
record BootstrappedNetwork(
    Validators validators,
    Map<Validator, Participant> participants,
    CreatedGenesis first,
    CreatedGenesis second) {
  BootstrappedNetwork {
    participants = new LinkedHashMap<>(participants);
  }

  Participant of(Validator validator) {
    Participant found = participants.get(validator);
    if (found == null) {
      throw new IllegalStateException(validator + " has no home");
    }
    return found;
  }

  List<Participant> of(Collection<Validator> some) {
    return some.stream().map(this::of).toList();
  }

  List<Participant> founders() {
    return of(validators.founders());
  }

  /** Returns the validators that move to the new chains in the upgrade. */
  List<Participant> leavers() {
    return of(validators.leavers());
  }

  /** Returns the validators that remain on the old chains after the upgrade, possibly none. */
  List<Participant> stayers() {
    return of(validators.stayers());
  }

  /** Returns a Yes voter that no scenario stops or spreads over several machines. */
  Participant witness() {
    return of(validators.voting(Ballot.YES).getLast());
  }

  /** Returns whether a node ends up on the target chains of an approved upgrade. */
  boolean moves(Participant node) {
    return of(validators.all().stream().filter(v -> v.second().isPresent()).toList())
        .contains(node);
  }

  Participant joiner() {
    return of(validators.joiner());
  }

  /**
   * Returns the addresses of a committee's members, with the address prefix of that committee's
   * network.
   *
   * @param pair 0 for the committee before the upgrade, 1 for the committee of the new chains
   */
  Set<String> committee(int pair) {
    List<Validator> members =
        validators.all().stream().filter(v -> v.role(pair).isPresent()).toList();
    return addresses(of(members), (pair == 0 ? first : second).generation().network());
  }

  /** Returns the addresses of the validators that remain on the old chains after the upgrade. */
  Set<String> staying() {
    return addresses(stayers(), first.generation().network());
  }

  private static Set<String> addresses(List<Participant> members, NetworkId network) {
    return members.stream()
        .map(member -> member.address(network))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
