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

/** Result of the bootstrap: a home for each validator, and both genesis pairs by their hashes. */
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

  /** Validators that leave with the upgrade. */
  List<Participant> leavers() {
    return of(validators.leavers());
  }

  /** Validators that keep the old chains; empty when all leave. */
  List<Participant> stayers() {
    return of(validators.stayers());
  }

  Participant joiner() {
    return of(validators.joiner());
  }

  /** The addresses of the first (0) or the proposed (1) committee, as its network writes them. */
  Set<String> committee(int pair) {
    List<Validator> members =
        validators.all().stream().filter(v -> v.role(pair).isPresent()).toList();
    return addresses(of(members), (pair == 0 ? first : second).generation().network());
  }

  /** The committee that keeps the old chains. */
  Set<String> staying() {
    return addresses(stayers(), first.generation().network());
  }

  private static Set<String> addresses(List<Participant> members, NetworkId network) {
    return members.stream()
        .map(member -> member.address(network))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
