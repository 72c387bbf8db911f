package org.alphadelta.journal;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * Says which proposal, upgrade or joining of a network a journal record is about, so that related
 * records in different streams can be found. For a proposal or an upgrade, {@code id} is the
 * proposal id. For a validator change, it is the change's id. For joining a network, it is the
 * Alpha genesis hash.
 */
public record Correlation(@Field(1) Subject subject, @Field(2) Hash id) implements Canonical {
  /**
   * What a group of related journal records is about: a governance proposal, an upgrade, a
   * validator change, or this node joining a network. {@code adn journal explain} shows the records
   * of one such group.
   */
  public enum Subject implements Numbered, Labeled {
    PROPOSAL,
    UPGRADE,
    JOIN,
    CHANGE;

    /** Lets a codec encode this enum as a numeric field. */
    public static final FieldType<Subject> TYPE = Numbered.type("subject", Subject.class);

    @Override
    public String toString() {
      return label();
    }
  }

  public static Optional<Correlation> proposal(Hash id) {
    return Optional.of(new Correlation(Subject.PROPOSAL, id));
  }

  public static Optional<Correlation> upgrade(Hash proposal) {
    return Optional.of(new Correlation(Subject.UPGRADE, proposal));
  }

  public static Optional<Correlation> change(Hash id) {
    return Optional.of(new Correlation(Subject.CHANGE, id));
  }

  public static Optional<Correlation> join(Hash alphaGenesis) {
    return Optional.of(new Correlation(Subject.JOIN, alphaGenesis));
  }

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  public static Correlation parse(String text) {
    int space = text.indexOf(' ');
    return new Correlation(
        Labeled.of(Subject.class, text.substring(0, Math.max(0, space)))
            .orElseThrow(
                () -> new IllegalArgumentException("'" + text + "' is not a valid correlation")),
        Hash.ofHex(text.substring(space + 1)));
  }

  /** Returns whether {@code id} is that of an upgrade proposal. */
  public boolean isAboutAProposal() {
    return subject == Subject.PROPOSAL || subject == Subject.UPGRADE;
  }

  @Override
  public String toString() {
    return subject + " " + id;
  }
}
