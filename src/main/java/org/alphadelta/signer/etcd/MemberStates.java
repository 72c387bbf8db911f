package org.alphadelta.signer.etcd;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Labeled;

/**
 * What the members of a register have just shown.
 *
 * @param list the list of a member that has done the work and was admitted, if one has
 * @param usedBytes the size of the database of the fullest member
 * @param quotaBytes the size at which that member takes no more writes, or 0 if it is unknown
 */
public record MemberStates(
    List<Member> each, Optional<MemberList> list, long usedBytes, long quotaBytes) {
  /** How a member has answered a signer's read. */
  public enum State implements Labeled {
    WORKS("works"),
    SLOW("is slow"),
    SILENT("does not answer"),
    FOREIGN("belongs to another etcd"),
    LEARNER("has no vote yet");

    private final String phrase;

    State(String phrase) {
      this.phrase = phrase;
    }

    /** Returns the rest of a sentence that begins with the member's name. */
    public String phrase() {
      return phrase;
    }
  }

  /** {@code name} is no address, so it may be shown in public. */
  public record Member(String name, State state, boolean isLeader) {
    public boolean hasAnswered() {
      return state == State.WORKS || state == State.SLOW;
    }
  }

  public MemberStates {
    each = List.copyOf(each);
  }

  public int total() {
    return each.size();
  }

  /** Returns how many members have done the work, in whatever time. */
  public int healthy() {
    return (int) each.stream().filter(Member::hasAnswered).count();
  }

  public Optional<String> leader() {
    return each.stream().filter(Member::isLeader).map(Member::name).findFirst();
  }
}
