package org.alphadelta.node.cluster.machine;

import java.util.Optional;
import org.alphadelta.core.codec.Field;

/**
 * The status that each machine of a clustered validator sends to all others.
 *
 * @param server identifies the database server that the machine is connected to; empty if none
 *     responds
 * @param epoch a counter on that server, which increases whenever the seat is taken or released
 * @param holds whether the machine holds the seat (the right to sign)
 * @param polls rises with each answer of the server, and so shows that the server still runs
 */
public record MachineView(
    @Field(1) String name,
    @Field(2) Optional<String> server,
    @Field(3) long epoch,
    @Field(4) boolean holds,
    @Field(5) long polls)
    implements MachineMessage.Content {
  public MachineView {
    server = server.filter(id -> !id.isEmpty());
  }

  /** Returns whether the two machines write to different database servers (a split brain). */
  public boolean usesOtherServerThan(MachineView other) {
    return !name.equals(other.name)
        && server.isPresent()
        && other.server.isPresent()
        && !server.equals(other.server);
  }
}
