package org.alphadelta.protocol.genesis;

/** A key at a remote signer, which attests only a genesis that it has seen. */
public interface RemoteAttester {
  /**
   * Starts to send the genesis to the signer, with the certificates that lead to it. Blocks until
   * they have arrived, but for at most two seconds.
   */
  void sendGenesis(GenesisPair genesis);
}
