package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.operator.proposal.SourcePair;
import picocli.CommandLine.Option;

/** A picocli mixin for the committee of a genesis. */
final class MemberOptions {
  @Option(
      names = "--governor",
      paramLabel = "[NAME=]ADDRESS",
      description =
          "Address of a governor (a validator whose vote decides on upgrades). In an upgrade, "
              + "adds the member or changes its role or name; a member's name can stand for its address. Can be repeated.")
  private List<String> governors = new ArrayList<>();

  @Option(
      names = "--public",
      paramLabel = "[NAME=]ADDRESS",
      description =
          "Address of a public validator (a validator that takes part in consensus but, "
              + "unlike a governor, does not vouch for a genesis). In an upgrade, adds the member "
              + "or changes its role or name; a member's name can stand for its address. Can be repeated.")
  private List<String> publics = new ArrayList<>();

  @Option(
      names = "--remove",
      paramLabel = "VALIDATOR",
      description = "In an upgrade, a member that the new chains do not have. Can be repeated.")
  private List<String> removed = new ArrayList<>();

  /**
   * Returns the members of {@code source}, if there is one, as the options change them. An address
   * may be written for the source's network too. Fails with exit code 2 for an impossible option.
   */
  Committee buildCommittee(NetworkId network, Optional<SourcePair> source) {
    if (source.isEmpty() && (governors.isEmpty() || !removed.isEmpty())) {
      throw OperatorError.usage(
          governors.isEmpty()
              ? "Give --governor, or start from a running network with --from."
              : "--remove needs --from.");
    }
    List<NetworkId> networks =
        List.of(network, source.map(from -> from.pair().id().network()).orElse(network));
    Committee before = source.map(SourcePair::members).orElse(Committee.EMPTY);
    List<Member> members = new ArrayList<>();
    governors.forEach(
        text -> members.add(parseMember("--governor", text, Role.GOVERNOR, networks, before)));
    publics.forEach(
        text -> members.add(parseMember("--public", text, Role.PUBLIC, networks, before)));
    SortedSet<PublicKey> named = new TreeSet<>(members.stream().map(Member::key).toList());
    for (String address : removed) {
      PublicKey key = resolveKey("--remove", address, networks, before);
      if (!before.contains(key)) {
        throw OperatorError.usage("--remove: " + address + " is not a member of the chains.");
      }
      if (!named.add(key)) {
        throw OperatorError.usage("--remove: " + address + " is named twice. Name it once.");
      }
    }

    members.addAll(before.without(named).members());
    try {
      return Committee.of(members);
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("committee: " + e.getMessage());
    }
  }

  /**
   * Reads {@code [NAME=]VALIDATOR}. A member keeps its identity, and its name unless it gets
   * another.
   */
  private static Member parseMember(
      String option, String text, Role role, List<NetworkId> networks, Committee before) {
    int equals = text.indexOf('=');
    PublicKey key = resolveKey(option, text.substring(equals + 1), networks, before);
    try {
      return new Member(
          key,
          role,
          before.id(key),
          equals < 0 ? before.name(key) : Optional.of(new DisplayName(text.substring(0, equals))));
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(option + ": " + e.getMessage() + ".");
    }
  }

  private static PublicKey resolveKey(
      String option, String text, List<NetworkId> networks, Committee before) {
    return Address.ofAnyNetwork(text)
        .map(address -> currentKeyOf(requireValidKey(option, address, networks), before))
        .or(() -> before.findByName(text).map(Member::key))
        .orElseThrow(
            () ->
                OperatorError.usage(
                    option
                        + ": '"
                        + text
                        + "' is neither a valid address nor the name of a member."));
  }

  /** An option may name a member by its identity. That must not bring the first key back. */
  private static PublicKey currentKeyOf(PublicKey named, Committee members) {
    return members.key(new ValidatorId(named)).orElse(named);
  }

  private static PublicKey requireValidKey(
      String option, Address address, List<NetworkId> networks) {
    if (!networks.contains(address.network())) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the address is for %s, but the genesis is for %s.",
              option, address.network(), networks.getFirst()));
    }
    if (!Ed25519.isValid(address.key())) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: %s does not contain a valid Ed25519 key. Use the address that 'adn keys list'"
                  + " shows.",
              option, address));
    }
    return address.key();
  }
}
