package org.alphadelta.signer.etcd;

import java.util.List;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The members of an etcd, as one of them lists them. Ids are decimal, as in etcd's JSON.
 *
 * @param cluster the id that the etcd got when it was founded
 */
@Encoded(name = "etcd member list", maxBytes = MemberList.MAX_BYTES)
public record MemberList(
    @Field(1) String cluster, @Field(value = 2, max = MAX_MEMBERS) List<Member> members)
    implements Canonical {
  public static final int MAX_BYTES = 256 * 1024;
  static final int MAX_MEMBERS = 16;
  static final int MAX_URLS = 4;

  /** A member that has never started has no name and no client URL. */
  @Encoded(name = "etcd member", maxBytes = MAX_BYTES / MAX_MEMBERS)
  public record Member(
      @Field(1) String id,
      @Field(2) String name,
      @Field(value = 3, max = MAX_URLS) List<String> clientUrls,
      @Field(value = 4, max = MAX_URLS) List<String> peerUrls,
      @Field(5) boolean isLearner)
      implements Canonical {}

  public MemberList {
    members = List.copyOf(members);
  }

  public List<Member> voters() {
    return members.stream().filter(member -> !member.isLearner()).toList();
  }

  /**
   * Returns whether a list belongs to the same etcd. {@code force-new-cluster} keeps the cluster's
   * id but drops the other voters, and a member that is added afterwards has a new id.
   */
  public boolean admits(MemberList found) {
    List<String> ids = found.voters().stream().map(Member::id).toList();
    long kept = voters().stream().map(Member::id).filter(ids::contains).count();
    return cluster.equals(found.cluster) && 2 * kept > voters().size();
  }
}
