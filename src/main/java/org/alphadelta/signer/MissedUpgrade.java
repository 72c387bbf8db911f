package org.alphadelta.signer;

import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * An upgrade that the validator has followed through another machine, with the files from its
 * signer. The node must verify the certificate from its own pin file.
 *
 * @param target the genesis that the certificate names
 * @param isSourceClosed whether the source Delta is known to need no further vote of this validator
 */
public record MissedUpgrade(
    UpgradeCertificate certificate, GenesisPair target, boolean isSourceClosed) {}
