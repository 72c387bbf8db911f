package org.alphadelta.core.crypto;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;

/**
 * Accepts a chain of exactly one currently valid, self-signed Ed25519 certificate. It does not
 * decide whether the key is trusted.
 */
final class SelfSignedTrustManager extends ChainTrustManager {
  private static final String ED25519 = "1.3.101.112";

  @Override
  void check(X509Certificate[] chain) throws CertificateException {
    if (chain.length != 1) {
      throw new CertificateException(
          "found " + chain.length + " certificates, expected a single self-signed one");
    }
    X509Certificate certificate = chain[0];
    PublicKey key =
        NodeCertificate.keyOf(certificate)
            .filter(Ed25519::isValid)
            .orElseThrow(
                () ->
                    new CertificateException(
                        "found a key of "
                            + certificate.getPublicKey().getAlgorithm()
                            + ", expected a valid Ed25519 key"));
    if (!certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      throw new CertificateException(
          "found issuer " + certificate.getIssuerX500Principal() + ", expected a self-signed one");
    }
    certificate.checkValidity();
    if (!isSignedBy(key, certificate)) {
      throw new CertificateException(
          "the certificate's signature does not verify with its own key");
    }
  }

  private static boolean isSignedBy(PublicKey key, X509Certificate certificate)
      throws CertificateException {
    byte[] signature = certificate.getSignature();
    return certificate.getSigAlgOID().equals(ED25519)
        && signature.length == Signature.LENGTH
        && Ed25519.verifier()
            .verify(key, Bytes.of(certificate.getTBSCertificate()), Signature.of(signature));
  }
}
