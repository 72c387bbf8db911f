package org.alphadelta.node.cluster.machine;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * An HTTP request of the admin port, on its way to the holder. It carries no token, because each
 * machine has its own.
 *
 * @param segments the decoded path, split at slashes
 * @param caller the name of the token, which {@code machine} has checked
 */
@Encoded(maxBytes = AdminRequest.MAX_BYTES)
public record AdminRequest(
    @Field(1) String method,
    @Field(value = 2, max = 16) List<String> segments,
    @Field(value = 3, max = 16) List<QueryParameter> query,
    @Field(4) String contentType,
    @Field(5) Bytes body,
    @Field(6) String caller,
    @Field(7) String machine)
    implements Canonical {
  /** More than the largest body of an admin route, with the request's head. */
  public static final int MAX_BYTES = UpgradeCertificate.MAX_BYTES + 128 * 1024;

  @Encoded(maxBytes = MAX_BYTES)
  public record QueryParameter(@Field(1) String name, @Field(2) String value) {}
}
