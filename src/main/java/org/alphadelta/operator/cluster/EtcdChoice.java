package org.alphadelta.operator.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.signer.etcd.EtcdAccess;

/** The etcd into which a signing state moves: a new one on this host, or one that runs. */
public interface EtcdChoice {
  /** Runs both tasks while that etcd is up. */
  void use(ClusterHost host, EtcdFounding.Task moveState, EtcdFounding.Task then)
      throws IOException, KeyFileException, InterruptedException;

  /** Reads the options {@code --member} and {@code --etcd}. Fails with exit code 2 for both. */
  static Optional<EtcdChoice> of(Optional<String> member, Optional<Path> folder) {
    if (member.isPresent() && folder.isPresent()) {
      throw OperatorError.usage("Give --member for a new etcd, or --etcd for one that runs.");
    }
    if (member.isPresent()) {
      EtcdSetup.Member first = EtcdSetup.Member.parse(member.get());
      return Optional.of(
          (host, moveState, then) -> new EtcdFounding(host, first).foundFirst(moveState, then));
    }
    return folder
        .map(EtcdAccess::read)
        .map(
            etcd ->
                (host, moveState, then) -> {
                  moveState.run(etcd);
                  then.run(etcd);
                });
  }
}
