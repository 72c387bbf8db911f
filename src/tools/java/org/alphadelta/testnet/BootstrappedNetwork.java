package org.alphadelta.testnet;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Participant;

/**
 * The result of the bootstrap: a home for each validator, and the source and target genesis pairs.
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

  /** Returns the validators that move to the target chains. */
  List<Participant> leavers() {
    return of(validators.leavers());
  }

  /** Returns the validators that remain on the source chains, possibly none. */
  List<Participant> stayers() {
    return of(validators.stayers());
  }

  Participant joiner() {
    return of(validators.joiner());
  }

  /** Returns the addresses of the source (0) or target (1) committee, in that network's format. */
  Set<String> committee(int pair) {
    List<Validator> members =
        validators.all().stream().filter(v -> v.role(pair).isPresent()).toList();
    return addresses(of(members), (pair == 0 ? first : second).generation().network());
  }

  /** Returns the addresses of the validators that remain on the source chains. */
  Set<String> staying() {
    return addresses(stayers(), first.generation().network());
  }

  private static Set<String> addresses(List<Participant> members, NetworkId network) {
    return members.stream()
        .map(member -> member.address(network))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
