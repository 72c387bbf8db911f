package org.alphadelta.operator.cluster;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.MacKey;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.FileStatus;

/**
 * Chooses the node keys of machines with built-in signers, so that any of them can create a lost
 * one again. Siblings and sentries then accept it without a restart. A thief gains nothing by that,
 * because each such machine has the validator's key.
 *
 * <p>The signer keeps a copy of the first machine's node key, which every new signer inherits. The
 * other keys are derived from it.
 */
record SiblingKeys(SignerHome signer, SecureRandom random) {
  /** Returns the same key for the same name and address. */
  KeyPair chooseKey(NodeConfig creator, String name, ListenAddress listen) throws KeyFileException {
    Path file = signer.root().resolve("keys").resolve("first-node.key");
    Passphrase passphrase = Passphrase.read(signer.root().resolve(SignerHome.PASSPHRASE));
    if (!FileStatus.exists(file)) {
      KeyFile.write(file, HomeFiles.readNodeKey(creator), passphrase, random);
    }
    KeyPair first = KeyFile.read(file, passphrase);
    return creator.siblings().contains(new MachineAddress(name, first.publicKey(), listen))
        ? first
        : KeyPair.ofSeed(
            MacKey.derive(first, "adn node key")
                .computeMac(List.of(Bytes.utf8(name + "@" + listen))));
  }
}
