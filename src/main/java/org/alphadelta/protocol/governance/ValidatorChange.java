package org.alphadelta.protocol.governance;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;

/**
 * A change of one member of the committee, or of its parameters. Governors vote on {@link Add},
 * {@link Remove}, {@link Replace}, {@link SetRole} and {@link SetParameters}. A validator requests
 * its own {@link Rotate} or {@link Leave}, which needs no votes.
 */
public sealed interface ValidatorChange extends Canonical {
  Codec<ValidatorChange> CODEC =
      Codec.oneOf(
          "validator change",
          Codec.SMALL_BYTES,
          Family.of(ValidatorChange.class)
              .with(1, Add.class)
              .with(2, Remove.class)
              .with(3, Replace.class)
              .with(4, SetRole.class)
              .with(5, Rotate.class)
              .with(6, Leave.class)
              .with(7, SetParameters.class)
              .build());

  @Encoded(name = "add validator")
  record Add(
      @Field(1) Application application,
      @Field(2) Role role,
      @Field(3) Optional<Rationale> rationale)
      implements ValidatorChange {}

  @Encoded(name = "remove validator")
  record Remove(@Field(1) PublicKey validator, @Field(2) Optional<Rationale> rationale)
      implements ValidatorChange {}

  /** Gives a validator a new key without the consent of its old key. It keeps its role and name. */
  @Encoded(name = "replace validator key")
  record Replace(
      @Field(1) PublicKey validator,
      @Field(2) Application application,
      @Field(3) Optional<Rationale> rationale)
      implements ValidatorChange {}

  @Encoded(name = "set validator role")
  record SetRole(
      @Field(1) PublicKey validator, @Field(2) Role role, @Field(3) Optional<Rationale> rationale)
      implements ValidatorChange {}

  /** Gives the sender a new key. */
  @Encoded(name = "rotate validator key")
  record Rotate(@Field(1) PublicKey validator, @Field(2) Application application)
      implements ValidatorChange {}

  /** Removes the sender. */
  @Encoded(name = "leave committee")
  record Leave(@Field(1) PublicKey validator) implements ValidatorChange {}

  /**
   * Replaces the parameters of both chains, the version of the rules among them.
   *
   * @param before the parameters that Alpha must have. A voter therefore sees the old values
   *     without asking a node, and an outdated draft cannot undo another change.
   */
  record SetParameters(
      @Field(1) ChainParameters before,
      @Field(2) ChainParameters after,
      @Field(3) Optional<Rationale> rationale)
      implements ValidatorChange {}

  /** Returns the proposer's title and reason. A request has none. */
  default Optional<Rationale> rationale() {
    return Optional.empty();
  }

  /** Returns the name with which this change admits a new validator. */
  default Optional<DisplayName> newName() {
    return this instanceof Add add ? add.application().name() : Optional.empty();
  }

  /** Returns the word for this kind of change in commands, JSON and the journal. */
  default String kind() {
    return switch (this) {
      case Add add -> "add";
      case Remove remove -> "remove";
      case Replace replace -> "replace";
      case SetRole role -> "role";
      case Rotate rotate -> "rotate";
      case Leave leave -> "leave";
      case SetParameters set -> "parameters";
    };
  }

  /** Describes this change in a few words, such as "remove alice". {@code name} shows a key. */
  default String summary(Function<PublicKey, String> name) {
    return switch (this) {
      case Add add ->
          "add "
              + name.apply(add.application().key())
              + " as "
              + describeRole(add.role())
              + newName().map(one -> " named " + one).orElse("");
      case Remove remove -> "remove " + name.apply(remove.validator());
      case Replace replace ->
          "replace the key of "
              + name.apply(replace.validator())
              + " with "
              + name.apply(replace.application().key());
      case SetRole set -> "make " + name.apply(set.validator()) + " " + describeRole(set.role());
      case Rotate rotate ->
          "rotate the key of "
              + name.apply(rotate.validator())
              + " to "
              + name.apply(rotate.application().key());
      case Leave leave -> "let " + name.apply(leave.validator()) + " leave";
      case SetParameters set ->
          Parameter.differing(set.before(), set.after()).stream()
              .map(
                  one ->
                      lenientFormat(
                          "%s from %s to %s",
                          one.key(), one.format(set.before()), one.format(set.after())))
              .collect(Collectors.joining("; ", "change ", ""));
    };
  }

  private static String describeRole(Role role) {
    return role == Role.GOVERNOR ? "a governor" : "a public validator";
  }

  default Optional<Role> newRole() {
    if (this instanceof Add add) {
      return Optional.of(add.role());
    }
    return this instanceof SetRole set ? Optional.of(set.role()) : Optional.empty();
  }

  /** Returns the version of the rules that this change starts, if it starts one. */
  default Optional<Integer> newRulesVersion() {
    return this instanceof SetParameters set
            && set.after().rulesVersion() > set.before().rulesVersion()
        ? Optional.of(set.after().rulesVersion())
        : Optional.empty();
  }

  /** Returns whether the validator asks for this change itself, so that nobody votes on it. */
  default boolean needsNoVotes() {
    return this instanceof Rotate || this instanceof Leave;
  }

  /** Returns whether the incoming key must show on chain that its node is in sync. */
  default boolean needsNewcomerSyncProof() {
    return this instanceof Add || this instanceof Replace;
  }

  /** Returns the key of the member that this change concerns, or empty if it concerns none. */
  default Optional<PublicKey> member() {
    return switch (this) {
      case Add add -> Optional.empty();
      case Remove remove -> Optional.of(remove.validator());
      case Replace replace -> Optional.of(replace.validator());
      case SetRole role -> Optional.of(role.validator());
      case Rotate rotate -> Optional.of(rotate.validator());
      case Leave leave -> Optional.of(leave.validator());
      case SetParameters set -> Optional.empty();
    };
  }

  /** Returns the application of the key that this change brings into the committee, if any. */
  default Optional<Application> incomingApplication() {
    return switch (this) {
      case Add add -> Optional.of(add.application());
      case Replace replace -> Optional.of(replace.application());
      case Rotate rotate -> Optional.of(rotate.application());
      case Remove remove -> Optional.empty();
      case SetRole role -> Optional.empty();
      case Leave leave -> Optional.empty();
      case SetParameters set -> Optional.empty();
    };
  }

  /** Returns the same change with the key of its {@link #member} mapped by {@code lookUp}. */
  default ValidatorChange mapMemberKey(UnaryOperator<PublicKey> lookUp) {
    return switch (this) {
      case Remove remove -> new Remove(lookUp.apply(remove.validator()), rationale());
      case Replace replace ->
          new Replace(lookUp.apply(replace.validator()), replace.application(), rationale());
      case SetRole role -> new SetRole(lookUp.apply(role.validator()), role.role(), rationale());
      case Add add -> this;
      case Rotate rotate -> this;
      case Leave leave -> this;
      case SetParameters set -> this;
    };
  }

  /**
   * Returns the committee after this change, which {@link ChangeRules#checkApplicable} must accept.
   */
  default Committee applyTo(Committee committee) {
    List<Member> members = new ArrayList<>(committee.members());
    Optional<Member> before = member().flatMap(committee::member);
    before.ifPresent(members::remove);
    switch (this) {
      case Add add -> members.add(add.application().toMember(add.role()));
      case SetRole role -> members.add(before.orElseThrow().with(role.role()));
      case Replace replace -> members.add(before.orElseThrow().with(replace.application().key()));
      case Rotate rotate -> members.add(before.orElseThrow().with(rotate.application().key()));
      case Remove remove -> {}
      case Leave leave -> {}
      case SetParameters set -> {
        return committee.with(set.after());
      }
    }
    return new Committee(Ascending.sorted(members, Member::key), committee.parameters());
  }

  /**
   * Returns the id that this change gets in the proposer's transaction with this sequence number.
   */
  default Hash id(ChainId chain, PublicKey proposer, long sequence) {
    Bytes by = new CanonicalWriter().bytes(1, proposer.bytes()).uint(2, sequence).toBytes();
    return Sha256.tagged("adn/validator-change", chain.canonical(), canonical(), by);
  }

  @Override
  default Bytes canonical() {
    return CODEC.encode(this);
  }
}
